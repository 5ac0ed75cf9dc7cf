const en = {
  allLessons: 'All lessons',
  contents: 'Contents',
  copyLink: 'Copy link',
  failed: 'The lesson could not be loaded.',
  answer: 'Answer',
  printQuestions: 'Print the questions',
  printAnswers: 'Print with the answers',
  source: 'Source code',
  aboutSource: 'This is the code that runs in the simulation.',
  file: 'File',
  sourceFailed: 'The source code could not be loaded.',
  next: 'What next?',
  openLab: 'Experiment in the lab',
  nextLesson: 'Next lesson',
  compare: 'Compare:',
}

const fr: typeof en = {
  allLessons: 'Toutes les leçons',
  contents: 'Sommaire',
  copyLink: 'Copier le lien',
  failed: 'Impossible de charger la leçon.',
  answer: 'Réponse',
  printQuestions: 'Imprimer les questions',
  printAnswers: 'Imprimer avec le corrigé',
  source: 'Code source',
  aboutSource: 'Voici le code qu’exécute la simulation. Ses commentaires sont en anglais.',
  file: 'Fichier',
  sourceFailed: 'Impossible de charger le code source.',
  next: 'Et ensuite\u202f?',
  openLab: 'Expérimenter dans le labo',
  nextLesson: 'Leçon suivante',
  compare: 'Comparatif\u202f:',
}

export const lessonTexts = { en, fr }
