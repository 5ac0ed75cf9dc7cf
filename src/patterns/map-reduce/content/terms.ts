import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'map-reduce', situation })

export const terms: readonly Term[] = [
  {
    id: 'map-reduce',
    name: { en: 'MapReduce', fr: 'MapReduce' },
    definition: {
      en: 'A way to process a large input on many machines, as independent map tasks followed by reduce tasks, any of which can be run again.',
      fr: 'Modèle de traitement d’un grand volume de données sur de nombreuses machines, en tâches map indépendantes suivies de tâches reduce, toutes réexécutables.',
    },
    example: example('word-count'),
  },
  {
    id: 'input-split',
    name: { en: 'split (MapReduce)', fr: 'fragment (split MapReduce)' },
    definition: {
      en: 'The piece of a job’s input that one map task reads.',
      fr: 'Partie des données d’entrée d’un job que lit une tâche map.',
    },
    example: example('word-count'),
  },
  {
    id: 'map-task',
    name: { en: 'map task', fr: 'tâche map' },
    forms: ['tâches map'],
    definition: {
      en: 'A task that turns one split into key-value pairs, and groups them by the reduce task that will need them.',
      fr: 'Tâche qui transforme un fragment en paires clé-valeur, et les regroupe selon la tâche reduce qui en aura besoin.',
    },
    example: example('word-count'),
  },
  {
    id: 'shuffle',
    name: { en: 'shuffle', fr: 'shuffle' },
    definition: {
      en: 'The transfer of the map tasks’ output over the network, so that all the values of a key reach the same reduce task.',
      fr: 'Transfert des résultats des tâches map sur le réseau, pour que toutes les valeurs d’une clé parviennent à la même tâche reduce.',
    },
    example: example('word-count'),
  },
  {
    id: 'reduce-task',
    name: { en: 'reduce task', fr: 'tâche reduce' },
    forms: ['tâches reduce'],
    definition: {
      en: 'A task that combines all the values of each key in its partition, and writes one output file.',
      fr: 'Tâche qui combine toutes les valeurs de chaque clé de sa partition, et écrit un fichier de sortie.',
    },
    example: example('word-count'),
  },
  {
    id: 'backup-task',
    name: { en: 'backup task (speculative execution)', fr: 'tâche de secours (exécution spéculative)' },
    forms: ['speculative execution', 'exécution spéculative'],
    definition: {
      en: 'A second attempt of a task that is still running, started in case it finishes sooner than the first.',
      fr: 'Seconde tentative d’une tâche encore en cours, lancée au cas où elle aboutirait avant la première.',
    },
    example: example('straggler'),
  },
  {
    id: 'output-commit',
    name: { en: 'output commit', fr: 'validation de la sortie (output commit)' },
    definition: {
      en: 'Publishing a task’s result in one atomic step, such as a rename, so that the output holds the work of exactly one attempt.',
      fr: 'Publication du résultat d’une tâche en une seule opération atomique, comme un renommage, pour que la sortie ne contienne le travail que d’une tentative.',
    },
    example: example('duplicate-lines'),
  },
]
