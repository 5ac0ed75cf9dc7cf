// What the start page says, in both languages: apart from the page's other texts, for a run's link opens without it.
import type { Family } from '../../patterns/definePattern.ts'
import type { Language } from '../i18n/format.ts'
import { useMessages } from '../i18n/messages.ts'

export interface StartWords {
  readonly title: string
  readonly about: string
  readonly minutes: (count: number) => string
  readonly begin: string
  /** Opens the primer's story from its lesson. */
  readonly watch: string
  readonly plans: string
  readonly planHelp: string
  /** Said of a step that is no story. */
  readonly byHand: string
  readonly steps: (count: number) => string
  readonly patterns: string
  /** What the patterns of a family answer. */
  readonly asks: Readonly<Record<Family, string>>
}

const en: StartWords = {
  title: 'Break distributed systems',
  about: 'They run for real: see why they break.',
  minutes: (count) => `${count} min`,
  begin: 'Start',
  watch: 'Watch the story',
  plans: 'Course plans',
  planHelp: 'Let people say what will happen, then press play. Back leads to this page.',
  byHand: 'to try by hand',
  steps: (count) => (count === 1 ? '1 pattern' : `${count} patterns`),
  patterns: 'All patterns',
  asks: {
    coordination: 'Who decides?',
    resilience: 'What if a call fails?',
    messaging: 'Who gets it, and when?',
    transactions: 'All or nothing?',
    data: 'Where is it kept?',
    replication: 'Which copy is right?',
    edge: 'Who calls whom?',
  },
}

const fr: StartWords = {
  title: 'Cassez des systèmes distribués',
  about: 'Ils tournent pour de vrai\u202f: voyez pourquoi ils cassent.',
  minutes: (count) => `${count}\u202fmin`,
  begin: 'Commencer',
  watch: 'Voir l’histoire',
  plans: 'Plans de cours',
  planHelp: 'Demandez ce qui va se passer, puis lancez la lecture. Le bouton Retour ramène à cette page.',
  byHand: 'à essayer soi-même',
  steps: (count) => (count === 1 ? '1 pattern' : `${count} patterns`),
  patterns: 'Tous les patterns',
  asks: {
    coordination: 'Qui décide\u202f?',
    resilience: 'Et si un appel échoue\u202f?',
    messaging: 'Qui le reçoit, et quand\u202f?',
    transactions: 'Tout ou rien\u202f?',
    data: 'Où est-ce rangé\u202f?',
    replication: 'Quelle copie dit vrai\u202f?',
    edge: 'Qui appelle qui\u202f?',
  },
}

const startWords: Readonly<Record<Language, StartWords>> = { en, fr }

export function useStartWords(): StartWords {
  return startWords[useMessages().language]
}
