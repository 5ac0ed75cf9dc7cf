// User-facing strings of the start page. They are separate from the main texts, so that opening a link to a run does
// not download them.
import type { Family } from '../../../pattern-api/definePattern.ts'
import type { Language } from '../../../text/localizedText.ts'
import { useMessages } from '../../ui/i18n/messages.ts'

export interface StartTexts {
  readonly title: string
  readonly about: string
  readonly learners: string
  readonly teachers: string
  readonly engineers: string
  readonly teach: string
  readonly textbook: string
  readonly textbooks: string
  readonly designSystem: string
  readonly plainLessons: string
  readonly statement: string
  readonly patterns: string
  /** The question that each family of patterns answers. */
  readonly familyQuestions: Readonly<Record<Family, string>>
}

const en: StartTexts = {
  title: 'Break distributed systems',
  about: 'Crash a server, cut the network, and see what happens.',
  learners: 'Learners',
  teachers: 'Teachers',
  engineers: 'Engineers',
  teach: 'Courses and homework',
  textbook: 'Your textbook',
  textbooks: 'Textbooks',
  designSystem: 'Design a system and test it',
  plainLessons: 'Lessons as plain HTML pages',
  statement: 'Accessibility and privacy',
  patterns: 'All patterns',
  familyQuestions: {
    coordination: 'How do nodes agree?',
    resilience: 'What happens when a call fails?',
    messaging: 'How are messages delivered?',
    transactions: 'Can several services commit together?',
    data: 'Where is the data stored?',
    replication: 'Which copy is up to date?',
    edge: 'How do requests reach services?',
  },
}

const fr: StartTexts = {
  title: 'Mettez les systèmes distribués à l’épreuve',
  about: 'Faites planter un serveur, coupez le réseau et observez les conséquences.',
  learners: 'Étudiants',
  teachers: 'Enseignants',
  engineers: 'Ingénieurs',
  teach: 'Cours et devoirs',
  textbook: 'Votre manuel',
  textbooks: 'Manuels',
  designSystem: 'Concevoir et tester un système',
  plainLessons: 'Les leçons en HTML simple',
  statement: 'Accessibilité et confidentialité',
  patterns: 'Tous les patterns',
  familyQuestions: {
    coordination: 'Comment se mettre d’accord\u202f?',
    resilience: 'Que faire quand un appel échoue\u202f?',
    messaging: 'Comment livrer les messages\u202f?',
    transactions: 'Comment valider entre services\u202f?',
    data: 'Où stocker les données\u202f?',
    replication: 'Quelle copie est à jour\u202f?',
    edge: 'Comment acheminer les requêtes\u202f?',
  },
}

const startTexts: Readonly<Record<Language, StartTexts>> = { en, fr }

export function useStartTexts(): StartTexts {
  return startTexts[useMessages().language]
}
