// The texts in exported quiz questions, and of the section that exports them.
import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  title: 'Quiz questions',
  help: 'Each prediction question becomes a Moodle question, with its context, its picture and an explanation for every answer.',
  save: 'Save as Moodle XML',
  preparing: 'Preparing the questions…',
  contents: (questions: number, bytes: number) =>
    `${questions} ${enFormat.plural(questions, 'question', 'questions')}, ${enFormat.unit(Math.ceil(bytes / 1000), 'kB')}`,
  saved: (file: string, contents: string) =>
    `Saved ${file} (${contents}). Import this file into your Moodle question bank, in the “Moodle XML format”.`,
  split: (files: number) =>
    `The questions are split into ${files} files, because many Moodle sites refuse uploads over 2 MB. Save each file, and import it into your question bank in the “Moodle XML format”.`,
  noQuestions: 'There is no story to export. Practice has its own Moodle bank: open the part, then “For teachers”.',
  categoryHelp:
    'These questions follow one story, and each reveals the answers to the earlier ones. Pick one at random, or ask them in order with sequential navigation.',
  earlierQuestion: 'Earlier question:',
  openInstructions: 'Choose one of these options and explain your choice. There is no single correct answer.',
  watch: 'Watch this step in the simulation',
}

const fr: typeof en = {
  title: 'Questions de test',
  help: 'Chaque question de prédiction devient une question Moodle, avec son contexte, son schéma et une explication pour chaque réponse.',
  save: 'Enregistrer en XML Moodle',
  preparing: 'Préparation des questions…',
  contents: (questions, bytes) =>
    `${questions} ${frFormat.plural(questions, 'question', 'questions')}, ${frFormat.unit(Math.ceil(bytes / 1000), 'ko')}`,
  saved: (file, contents) =>
    `Le fichier ${file} est enregistré (${contents}). Importez-le dans votre banque de questions Moodle, au « Format XML Moodle ».`,
  split: (files) =>
    `Les questions sont réparties en ${files} fichiers, car beaucoup de sites Moodle refusent les dépôts de plus de 2 Mo. Enregistrez chaque fichier, puis importez-le dans votre banque de questions, au « Format XML Moodle ».`,
  noQuestions:
    'Il n’y a aucune histoire à exporter. Un entraînement a sa propre banque Moodle : ouvrez cette partie, puis « Pour les enseignants ».',
  categoryHelp:
    'Ces questions suivent une même histoire, et chacune révèle la réponse aux précédentes. Tirez-en une au hasard, ou posez-les dans l’ordre avec la navigation séquentielle.',
  earlierQuestion: 'Question précédente :',
  openInstructions: 'Choisissez l’une de ces options et justifiez votre choix. Plusieurs réponses se défendent.',
  watch: 'Voir cette étape dans la simulation',
}

export const quizTexts = { en, fr }
