import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'transient-error',
    name: { en: 'transient error', fr: 'erreur transitoire' },
    forms: ['transient', 'transient failure', 'transitoire', 'panne transitoire'],
    definition: {
      en: 'A failure that clears up on its own, such as a lost message, so that trying again may succeed.',
      fr: 'Échec qui disparaît de lui-même, par exemple un message perdu, si bien qu’une nouvelle tentative peut aboutir.',
    },
    example: { pattern: 'retry', situation: 'one-answer-lost' },
  },
  {
    id: 'permanent-error',
    name: { en: 'permanent error', fr: 'erreur permanente' },
    forms: ['non-retryable error', 'erreur définitive'],
    definition: {
      en: 'A failure that will recur on every attempt, such as “not found” or “access denied”, and that should not be retried.',
      fr: 'Échec qui se reproduira à chaque tentative, comme « introuvable » ou « accès refusé », et après lequel il est inutile de réessayer.',
    },
    example: { pattern: 'retry', situation: 'fails-for-good' },
  },
  {
    id: 'exponential-backoff',
    name: { en: 'exponential backoff', fr: 'backoff exponentiel' },
    forms: ['backoff'],
    definition: {
      en: 'Multiplying the delay before the next retry, usually by two, after each failed attempt.',
      fr: 'Multiplication du délai avant le prochain retry, généralement par deux, après chaque tentative infructueuse.',
    },
    example: { pattern: 'retry', situation: 'rush-and-patience' },
  },
  {
    id: 'jitter',
    name: { en: 'jitter', fr: 'jitter (gigue)' },
    forms: ['gigue'],
    definition: {
      en: 'Randomness added to a delay, so that clients that failed together do not all retry together.',
      fr: 'Variation aléatoire ajoutée à un délai, pour que des clients qui ont échoué ensemble ne réessaient pas tous en même temps.',
    },
    example: { pattern: 'retry', situation: 'hours-after-a-hiccup' },
  },
  {
    id: 'retry-storm',
    name: { en: 'retry storm', fr: 'tempête de retries' },
    forms: ['tempête de nouvelles tentatives'],
    definition: {
      en: 'An overload that is sustained by the retries it causes.',
      fr: 'Surcharge entretenue par les retries qu’elle provoque.',
    },
    example: { pattern: 'retry', situation: 'rush-without-budget' },
  },
  {
    id: 'metastable-failure',
    name: { en: 'metastable failure', fr: 'défaillance métastable' },
    forms: ['panne métastable'],
    definition: {
      en: 'An outage that sustains itself through a feedback loop after its trigger has gone.',
      fr: 'Panne qui s’entretient d’elle-même, par un cercle vicieux, alors que sa cause initiale a disparu.',
    },
    example: { pattern: 'retry', situation: 'hours-after-a-hiccup' },
  },
  {
    id: 'retry-budget',
    name: { en: 'retry budget', fr: 'budget de retries' },
    forms: ['budget de nouvelles tentatives'],
    definition: {
      en: 'A limit on retries relative to traffic, such as one retry for every ten requests.',
      fr: 'Limite du nombre de retries en proportion du trafic, par exemple un retry pour dix requêtes.',
    },
    example: { pattern: 'retry', situation: 'rush-with-budget' },
  },
  {
    id: 'load-shedding',
    name: { en: 'load shedding', fr: 'délestage' },
    forms: ['shed load'],
    definition: {
      en: 'Refusing or dropping some work during an overload, so that the rest can succeed.',
      fr: 'Refus ou abandon d’une partie du travail en cas de surcharge, pour que le reste puisse aboutir.',
    },
    example: { pattern: 'retry', situation: 'rush-and-dropping' },
  },
]
