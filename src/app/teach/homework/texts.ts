import { frFormat } from '../../../text/interfaceFormats.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'

export const HOMEWORK_PLAN_TITLE: LocalizedText = { en: 'Homework', fr: 'Devoir' }

const en = {
  section: 'Section',
  list: 'Choose the work',
  guide: 'Guide',
  help: 'Students change settings in a task, add faults in a challenge, or write the code in an exercise. They then hand in a link. Exam practice has nothing to hand in.',
  individual: 'To give each student different questions, on paper or from a Moodle bank:',
  kind: 'Kind of work',
  allKinds: 'Any kind of work',
  difficulty: 'Difficulty',
  anyDifficulty: 'Any difficulty',
  copyLink: (title: string) => `Copy link: ${title}`,
  select: (title: string) => `Select: ${title}`,
  selected: (count: number) => (count === 0 ? 'Tick several to hand them out together.' : `${count} selected`),
  copySelection: 'Copy titles and links',
  makePlan: 'Make a course plan',
  hosting: 'Hosting and offline use',
  onlyInEnglish: 'This page is only available in English.',
}

const fr: typeof en = {
  section: 'Section',
  list: 'Choisir le travail',
  guide: 'Guide',
  help: 'Les étudiants modifient des réglages dans une tâche, ajoutent des pannes dans un défi, ou écrivent le code dans un exercice. Ils rendent ensuite un lien. Pour un entraînement, il n’y a rien à rendre.',
  individual: 'Pour donner à chacun des questions différentes, sur papier ou dans une banque Moodle\u202f:',
  kind: 'Type de travail',
  allKinds: 'Tous les types',
  difficulty: 'Difficulté',
  anyDifficulty: 'Tous les niveaux',
  copyLink: (title) => `Copier le lien\u202f: ${title}`,
  select: (title) => `Sélectionner\u202f: ${title}`,
  selected: (count) =>
    count === 0
      ? 'Cochez-en plusieurs pour les distribuer ensemble.'
      : `${count} ${frFormat.plural(count, 'sélectionné', 'sélectionnés')}`,
  copySelection: 'Copier les titres et les liens',
  makePlan: 'Créer un plan de cours',
  hosting: 'Hébergement et utilisation hors ligne',
  onlyInEnglish: 'Cette page n’existe qu’en anglais.',
}

export const homeworkTexts = { en, fr }
