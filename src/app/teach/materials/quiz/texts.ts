// The texts in exported quiz questions, and of the section that exports them.
import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  title: 'Quiz questions',
  help: 'Each prediction becomes a Moodle question, which stands alone and explains every answer. A plan’s practice adds generated questions to the same file.',
  wholeChapter: 'The file covers the whole chapter, including the stories and practice that are not in this class.',
  save: 'Save as Moodle XML',
  preparing: 'Preparing the questions…',
  contents: (questions: number, bytes: number) =>
    `${questions} ${enFormat.plural(questions, 'question', 'questions')}, ${enFormat.unit(Math.ceil(bytes / 1000), 'kB')}`,
  saved: (file: string, contents: string) =>
    `Saved ${file} (${contents}). Import this file into your Moodle question bank, in the “Moodle XML format”.`,
  split: (files: number) => `If your site refuses uploads over 2 MB, import these ${files} smaller files instead.`,
  noQuestions: 'There is no story or practice to export.',
  categoryHelp:
    'These questions follow one story, and a later one may reveal the answer to an earlier one. Pick one at random, or ask them in order with sequential navigation.',
  openInstructions: 'Choose one of these options and explain your choice. There is no single correct answer.',
  watch: 'Watch this step in the simulation',
}

const fr: typeof en = {
  title: 'Questions de test',
  help: 'Chaque prédiction devient une question Moodle, qui se suffit à elle-même et dont chaque réponse est expliquée. Les entraînements d’un plan ajoutent des questions générées au même fichier.',
  wholeChapter:
    'Le fichier couvre tout le chapitre, y compris les histoires et les entraînements absents de cette séance.',
  save: 'Enregistrer en XML Moodle',
  preparing: 'Préparation des questions…',
  contents: (questions, bytes) =>
    `${questions} ${frFormat.plural(questions, 'question', 'questions')}, ${frFormat.unit(Math.ceil(bytes / 1000), 'ko')}`,
  saved: (file, contents) =>
    `Le fichier ${file} est enregistré (${contents}). Importez-le dans votre banque de questions Moodle, au « Format XML Moodle ».`,
  split: (files) =>
    `Si votre site refuse les dépôts de plus de 2 Mo, importez plutôt ces ${files} fichiers plus petits.`,
  noQuestions: 'Il n’y a ni histoire ni entraînement à exporter.',
  categoryHelp:
    'Ces questions suivent une même histoire, et l’une peut révéler la réponse à une précédente. Tirez-en une au hasard, ou posez-les dans l’ordre avec la navigation séquentielle.',
  openInstructions: 'Choisissez l’une de ces options et justifiez votre choix. Plusieurs réponses se défendent.',
  watch: 'Voir cette étape dans la simulation',
}

export const quizTexts = { en, fr }
