// The texts of the quiz's page.

const en = {
  failed: 'The questions could not be prepared.',
  noQuestions: 'This plan has no story and no practice, so it has no quiz.',
  unknown: 'This browser has no course plan with this address. Ask for the link that “Copy quiz link” gives.',
  question: (number: number, count: number) => `Question ${number} of ${count}`,
  chooseFirst: 'Choose an answer first.',
  whatHappens: 'What happens',
  skip: 'Skip this question',
  next: 'Next question',
  finish: 'See my score',
  score: (right: number, count: number) => `Your score: ${right} out of ${count}`,
  retryScore: (right: number, count: number) => `This retry: ${right} out of ${count}`,
  firstScore: (right: number, count: number) => `Your first score was ${right} out of ${count}.`,
  noMisses: 'You have no misses left to retry.',
  allRight: 'Every answer was correct.',
  toReview: 'To review',
  openStory: 'See it in the story',
  openPractice: 'Practise this case',
  openLesson: 'Read the lesson',
  retry: 'Retry my misses',
  restart: 'Start a new quiz',
  noMark: 'This quiz gives no mark, and nobody else sees your score.',
  aboutLink:
    'Each student who opens the link gets a random draw of the questions. The answers are in the page, so for a marked test, open the plan and export its questions to Moodle.',
  copyLink: 'Copy quiz link',
  openPlan: 'Open the plan',
}

const fr: typeof en = {
  failed: 'Les questions n’ont pas pu être préparées.',
  noQuestions: 'Ce plan ne contient ni histoire ni entraînement : il n’a donc pas de quiz.',
  unknown:
    'Ce navigateur ne contient aucun plan de cours à cette adresse. Demandez le lien que donne « Copier le lien du quiz ».',
  question: (number, count) => `Question ${number} sur ${count}`,
  chooseFirst: 'Choisissez d’abord une réponse.',
  whatHappens: 'Ce qui se passe',
  skip: 'Passer cette question',
  next: 'Question suivante',
  finish: 'Voir mon score',
  score: (right, count) => `Votre score : ${right} sur ${count}`,
  retryScore: (right, count) => `Nouvel essai : ${right} sur ${count}`,
  firstScore: (right, count) => `Votre premier score était de ${right} sur ${count}.`,
  noMisses: 'Il ne vous reste aucune erreur à reprendre.',
  allRight: 'Toutes vos réponses sont justes.',
  toReview: 'À revoir',
  openStory: 'Revoir dans l’histoire',
  openPractice: 'S’entraîner sur ce cas',
  openLesson: 'Lire la leçon',
  retry: 'Reprendre mes erreurs',
  restart: 'Commencer un nouveau quiz',
  noMark: 'Ce quiz n’est pas noté, et personne d’autre ne voit votre score.',
  aboutLink:
    'Les questions sont tirées au sort pour chaque étudiant qui ouvre le lien. Les réponses sont dans la page : pour un test noté, ouvrez le plan et exportez ses questions vers Moodle.',
  copyLink: 'Copier le lien du quiz',
  openPlan: 'Ouvrir le plan',
}

export const selfTestTexts = { en, fr }
