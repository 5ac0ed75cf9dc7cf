// The texts of the links to lessons and exercises.

const en = {
  learn: {
    exercises: 'Programming exercises',
    readLesson: 'Read the lesson',
  },
}

const fr: typeof en = {
  learn: {
    exercises: 'Exercices de programmation',
    readLesson: 'Lire la leçon',
  },
}

export const learnTexts = { en, fr }
