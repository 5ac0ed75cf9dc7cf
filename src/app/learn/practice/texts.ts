// The texts of the practice screen. Those of the questions are in src/practice/.

export const PRACTICE_TITLE = { en: 'Exam practice', fr: 'Entraînement à l’examen' }

const en = {
  aboutList: 'Work out by hand what a protocol does. Each answer is then explained, and replayed in a run.',
  caseNumber: (number: number, count: number) => `Case ${number} of ${count}`,
  failed: 'The question could not be prepared.',
  unknown: 'This link names no practice question.',
  check: 'Check',
  right: 'Correct.',
  wrong: 'Not quite.',
  rightField: 'correct',
  wrongField: 'wrong',
  expected: (value: string) => `Answer: ${value}`,
  listHint: 'Numbers, or “none”',
  tupleHint: (length: number) => `${length} numbers`,
  another: 'Try another like this',
  next: 'Next case',
  allRight: 'You have answered every case correctly.',
  backToLesson: 'Back to the lesson',
}

const fr: typeof en = {
  aboutList: 'Déroulez un protocole à la main. Chaque réponse est ensuite expliquée, puis rejouée dans une exécution.',
  caseNumber: (number, count) => `Cas ${number} sur ${count}`,
  failed: 'La question n’a pas pu être préparée.',
  unknown: 'Ce lien ne désigne aucune question d’entraînement.',
  check: 'Vérifier',
  right: 'C’est juste.',
  wrong: 'Ce n’est pas ça.',
  rightField: 'juste',
  wrongField: 'faux',
  expected: (value) => `Réponse : ${value}`,
  listHint: 'Numéros ou « aucun »',
  tupleHint: (length) => `${length} nombres`,
  another: 'Une autre du même cas',
  next: 'Cas suivant',
  allRight: 'Vous avez réussi tous les cas.',
  backToLesson: 'Retour à la leçon',
}

export const practiceTexts = { en, fr }
