import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const countEn = (count: number, singular: string, plural: string) =>
  `${enFormat.number(count)} ${enFormat.plural(count, singular, plural)}`
const countFr = (count: number, singular: string, plural: string) =>
  `${frFormat.number(count)} ${frFormat.plural(count, singular, plural)}`

const en = {
  title: 'My progress',
  start: 'Start',
  continue: 'Continue',
  review: (count: number) => `Retry ${countEn(count, 'missed question', 'missed questions')}`,
  toReview: (count: number) => countEn(count, 'missed question', 'missed questions'),
  casesToRedo: (count: number) => `${countEn(count, 'practice case', 'practice cases')} to redo`,
  question: (rank: number, total: number) => `Question ${rank} of ${total}`,
  nextQuestion: 'Next question',
  finishReview: 'Finish the review',
  lesson: 'Lesson',
  stories: (count: number) => countEn(count, 'story', 'stories'),
  challenges: (count: number) => countEn(count, 'challenge', 'challenges'),
  exercises: (count: number) => countEn(count, 'exercise', 'exercises'),
  partsDone: (done: number, total: number) => `${done} of ${total} done`,
}

const fr: typeof en = {
  title: 'Ma progression',
  start: 'Commencer',
  continue: 'Continuer',
  review: (count) => `Refaire ${countFr(count, 'question manquée', 'questions manquées')}`,
  toReview: (count) => countFr(count, 'question manquée', 'questions manquées'),
  casesToRedo: (count) => `${frFormat.number(count)} cas d’entraînement à reprendre`,
  question: (rank, total) => `Question ${rank} sur ${total}`,
  nextQuestion: 'Question suivante',
  finishReview: 'Terminer la révision',
  lesson: 'Leçon',
  stories: (count) => countFr(count, 'histoire', 'histoires'),
  challenges: (count) => countFr(count, 'défi', 'défis'),
  exercises: (count) => countFr(count, 'exercice', 'exercices'),
  partsDone: (done, total) => `${done} sur ${total} ${frFormat.plural(done, 'terminée', 'terminées')}`,
}

export const progressTexts = { en, fr }
