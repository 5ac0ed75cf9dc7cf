import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  nothingOpen: 'No story is open in the main window. Open one there to see your notes here.',
  onScreen: 'On screen',
  fullText: 'Full text',
  notes: 'Notes',
  nextSlide: 'Next slide',
  nextPart: 'Next in the course plan',
  correct: '✓ Correct',
  phases: { playing: 'Playing', explaining: 'Explanation', asking: 'Question', ended: 'Summary' },
  timeRemaining: (minutes: number) => `${enFormat.number(minutes)} min left`,
}

const fr: typeof en = {
  nothingOpen: 'Aucune histoire n’est ouverte dans la fenêtre principale. Ouvrez-en une pour afficher vos notes ici.',
  onScreen: 'À l’écran',
  fullText: 'Texte complet',
  notes: 'Notes',
  nextSlide: 'Diapositive suivante',
  nextPart: 'Suite du plan de cours',
  correct: '✓ Bonne réponse',
  phases: { playing: 'Animation en cours', explaining: 'Explication', asking: 'Question', ended: 'Bilan' },
  timeRemaining: (minutes) => `encore ${frFormat.number(minutes)}\u202fmin`,
}

export const speakerTexts = { en, fr }
