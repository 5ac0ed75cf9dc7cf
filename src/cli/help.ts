// The text of `--help`, in English and French.
import { DEFAULT_BUDGET } from '../search/search.ts'
import type { Language } from '../text/localizedText.ts'
import { COMMAND_PREFIX } from './commandPrefix.ts'
import { DEFAULT_RUNS } from './commands/check.ts'
import { DESIGN_SEARCH_S } from './commands/explore.ts'
import { DEFAULT_PORT } from './commands/serve.ts'

const INTRODUCTION = {
  en: `Faultline simulates distributed systems and injects faults into them.

Usage: ${COMMAND_PREFIX} <command> [options]
`,
  fr: `Faultline simule des systèmes distribués et y injecte des pannes.

Utilisation : ${COMMAND_PREFIX} <commande> [options]
`,
}

const SERVE = {
  en: `Without a command, Faultline serves the web app.
    --port N                   Port to listen on (default: ${DEFAULT_PORT})
    --host                     Let other machines on the network connect
    --zip FILE.zip             Write the web app to a ZIP archive instead, for Moodle or a web space
`,
  fr: `Sans commande, Faultline sert l’application web.
    --port N                   Port d’écoute (${DEFAULT_PORT} par défaut)
    --host                     Accepter les connexions des autres machines du réseau
    --zip FICHIER.zip          Écrire plutôt l’application dans une archive ZIP, pour Moodle ou un espace web
`,
}

const COMMANDS = {
  en: `list
  List the patterns, with their variants, parameters, claims, challenges and tasks.

run <pattern | design.json | run.json | link>
  Simulate one run and report whether each claim holds.
    --variant ID               Variant of the pattern
    --set NAME=VALUE           Set a parameter (repeatable)
    --seed N                   Random seed
    --until 30s                Length of the run
    --do "crash n1 at 5s"      Add a fault or a request (repeatable)
    --script FILE              Read faults and requests from a file, one per line
    --program FILE             Run your own code, on “blank-page” or in an exercise
    --trace FILE               Write the trace to a file, or to standard output with "-"
    --expect ID=violated|held  Fail unless the claim has this verdict (repeatable)

why <pattern | design.json | run.json | link>
  Print the impact of a run’s faults, and explain each violation: what went wrong, which faults it needs, what prevents it.
  Accepts --variant, --set, --seed, --until, --do, --script and --program, as for run.

check [pattern…]
  Test every claim in runs with random faults.
    --runs N                   Minimum number of runs per claim (default: ${DEFAULT_RUNS})
    --seed N, --until 30s      As for run
    --shard 1/4                Split the work into four shards and run the first

explore <pattern | design.json | run.json | link> --claim ID
  Search for faults that violate a claim, and reduce them to a small counterexample.
  Also accepts --variant, --set, --seed, --until, --do, --script and --program, as for run.
    --budget N                 Maximum number of runs to try (default: ${DEFAULT_BUDGET})
    --time 2min                Stop after this much real time (default for a design: ${DESIGN_SEARCH_S}s)
    --all-faults               Also try faults that break the claim’s assumptions
    --shard 1/4                Split the work into four shards and run the first

weak-points <design.json | link>
  Kill, silence, slow down and cut off each component of a design. Rank what breaks, with causes, remedies and traffic headroom.
    --seed N                   Random seed
    --markdown                 Print a Markdown report, with links that replay each run
    --site URL                 Address of Faultline for those links (default: http://localhost:${DEFAULT_PORT}/)

draw <design.json | link>
  Draw a design in normal operation, and print the image as SVG.
    --output FILE              Write it to a .svg or .png file instead
    --seed N                   Random seed

import <compose.yml | flowchart.mmd | README.md>
  Print the design of a Compose file or a Mermaid flowchart as JSON. Say what each component calls, and what was skipped.
  Save it to a file, or pipe it to “weak-points -”.
    --keep NAME                Keep a service that would be skipped (repeatable)
    --flowchart N              Which flowchart of a Markdown file to read (default: 1)
    --scale-down               Divide the traffic and capacities of a design file whose traffic is above the limit

verify <links.txt | table.csv | workbook.xlsx | submissions.zip | folder> [worksheet.csv]
  Mark homework: replay the students’ links and report which challenges and exercises each one solves.
    --challenge PATTERN[/ID]   Count only this challenge or pattern (repeatable)
    --exercise ID              Count only this exercise (repeatable)
    --name COLUMN              Column that holds the names (repeatable)
    --link COLUMN              Column that holds the links (repeatable)
    --id COLUMN                Column whose value says which rows are one student’s (repeatable)
    --sheet NAME               Sheet of the workbook to read
    --missing-as-zero          Give 0 for a missing answer, instead of leaving its mark empty
    --no-attachments           With Moodle’s worksheet alone, say that no file was attached (implies --missing-as-zero)
    --points ID=N              Points for an assigned challenge or exercise (default 1; repeatable)
    --csv FILE                 Write the full results to a CSV file
    --marks FILE               Write only the names and their points to a CSV file
    --moodle FILE              Write Moodle’s grading worksheet with the grades filled in
    --replace-grades           Also replace the different grades that the worksheet already has
    --feedback FILE            Write a second worksheet that tells students why they lost points

exercises [ID]
  List the programming exercises, or print the task and template of one.
    --hints                    Print the hints too
    --variant ID               For “blank-page”: the workload

grade <exercise> <file | folder | submissions.zip>
  Run an exercise’s checks on each answer, and print its mark, first failed check and unmet requirements.
    --csv FILE                 Write the marks to a CSV file

General options
    --json                     Print a command’s result as JSON
    --version, --help          Print the version, or this help

Example
  ${COMMAND_PREFIX} run leader-election --do "crash n1 at 5s"

Exit codes
  0  Success
  1  A guaranteed claim or a design’s objective was violated, an --expect was not met, or check found a problem
  2  Invalid input, a run that reached a simulation limit, a claim expected to hold that was not tested or decided,
     or an objective that weak-points could not test
`,
  fr: `list
  Liste les patterns avec leurs variantes, paramètres, propriétés, défis et tâches.

run <pattern | design.json | run.json | lien>
  Simule une exécution et indique si chaque propriété est respectée.
    --variant ID               Variante du pattern
    --set NOM=VALEUR           Régler un paramètre (répétable)
    --seed N                   Graine aléatoire
    --until 30s                Durée de l’exécution
    --do "planter n1 à 5 s"    Ajouter une panne ou une requête (répétable)
    --script FICHIER           Ajouter les pannes et requêtes d’un fichier, une par ligne
    --program FICHIER          Exécuter votre code, sur « blank-page » ou dans un exercice
    --trace FICHIER            Écrire la trace dans un fichier, ou sur la sortie standard avec "-"
    --expect ID=violated|held  Échouer si la propriété n’a pas ce verdict (répétable)

why <pattern | design.json | run.json | lien>
  Affiche l’impact des pannes, puis explique chaque violation : ce qui s’est passé, les pannes nécessaires et les remèdes.
  Accepte --variant, --set, --seed, --until, --do, --script et --program, comme run.

check [pattern…]
  Teste chaque propriété sur des exécutions soumises à des pannes aléatoires.
    --runs N                   Nombre minimal d’exécutions par propriété (${DEFAULT_RUNS} par défaut)
    --seed N, --until 30s      Comme pour run
    --shard 1/4                Diviser le travail en quatre lots et traiter le premier

explore <pattern | design.json | run.json | lien> --claim ID
  Cherche des pannes qui violent une propriété, puis les réduit à un petit contre-exemple.
  Accepte aussi --variant, --set, --seed, --until, --do, --script et --program, comme run.
    --budget N                 Nombre maximal d’exécutions à essayer (${DEFAULT_BUDGET} par défaut)
    --time 2min                Durée réelle maximale (${DESIGN_SEARCH_S}s par défaut pour une architecture)
    --all-faults               Essayer aussi les pannes exclues par les hypothèses de la propriété
    --shard 1/4                Diviser le travail en quatre lots et traiter le premier

weak-points <design.json | lien>
  Met en panne chaque composant d’une architecture. Classe les points faibles, avec leurs causes, les remèdes et la marge de trafic.
    --seed N                   Graine aléatoire
    --markdown                 Afficher un rapport en Markdown, avec des liens qui rejouent chaque exécution
    --site URL                 Adresse de Faultline pour ces liens (http://localhost:${DEFAULT_PORT}/ par défaut)

draw <design.json | lien>
  Dessine une architecture en fonctionnement normal, et affiche l’image en SVG.
    --output FICHIER           L’écrire plutôt dans un fichier .svg ou .png
    --seed N                   Graine aléatoire

import <compose.yml | diagramme.mmd | README.md>
  Affiche en JSON l’architecture d’un fichier Compose ou d’un diagramme Mermaid. Indique les appels et ce qui est ignoré.
  Enregistrez-la dans un fichier, ou redirigez-la vers « weak-points - ».
    --keep NOM                 Conserver un service qui serait ignoré (répétable)
    --flowchart N              Numéro du diagramme à lire dans un fichier Markdown (1 par défaut)
    --scale-down               Diviser le trafic et les capacités d’une architecture dont le trafic dépasse la limite

verify <liens.txt | tableau.csv | classeur.xlsx | travaux.zip | dossier> [formulaire.csv]
  Corrige un devoir : rejoue les liens des étudiants et indique les défis et exercices que chacun résout.
    --challenge PATTERN[/ID]   Ne compter que ce défi, ou ceux de ce pattern (répétable)
    --exercise ID              Ne compter que cet exercice (répétable)
    --name COLONNE             Colonne des noms (répétable)
    --link COLONNE             Colonne des liens (répétable)
    --id COLONNE               Colonne dont la valeur désigne les lignes d’un même étudiant (répétable)
    --sheet NOM                Feuille du classeur à lire
    --missing-as-zero          Compter 0 pour une réponse manquante, au lieu de laisser sa note vide
    --no-attachments           Avec le seul formulaire de Moodle, exclure tout fichier joint (active --missing-as-zero)
    --points ID=N              Points d’un défi ou d’un exercice du devoir (1 par défaut, répétable)
    --csv FICHIER              Écrire les résultats complets dans un fichier CSV
    --marks FICHIER            N’écrire que les noms et leurs points dans un fichier CSV
    --moodle FICHIER           Écrire le formulaire d’évaluation de Moodle avec les notes remplies
    --replace-grades           Remplacer aussi les notes différentes qui figurent déjà dans le formulaire
    --feedback FICHIER         Écrire un second formulaire, qui explique aux étudiants les points perdus

exercises [ID]
  Liste les exercices de programmation, ou affiche l’énoncé et le code de départ de l’un d’eux.
    --hints                    Afficher aussi les indices
    --variant ID               Pour « blank-page » : la charge de travail

grade <exercice> <fichier | dossier | travaux.zip>
  Soumet chaque réponse aux vérifications de l’exercice, puis affiche sa note et les exigences non satisfaites.
    --csv FICHIER              Écrire les notes dans un fichier CSV

Options générales
    --json                     Afficher le résultat d’une commande en JSON
    --version, --help          Afficher la version, ou cette aide

Exemple
  ${COMMAND_PREFIX} run leader-election --do "planter n1 à 5 s"

Codes de sortie
  0  Succès
  1  Propriété garantie violée, objectif d’une architecture manqué, --expect non satisfait, ou problème détecté par check
  2  Entrée non valide, limite de la simulation atteinte, propriété attendue « held » mais non testée ou sans verdict,
     ou objectif que weak-points n’a pas pu tester
`,
}

/** `canServe` is true in the installed package, where running no command serves the web app. */
export function formatHelp(language: Language, { canServe }: { readonly canServe: boolean }): string {
  return [INTRODUCTION, ...(canServe ? [SERVE] : []), COMMANDS].map((section) => section[language]).join('\n')
}
