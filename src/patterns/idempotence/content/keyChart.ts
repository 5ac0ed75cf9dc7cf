// The words of an idempotency key's statechart.
import { decidedGuard, type Instances } from '../../../pattern-api/role.ts'
import { formatEuros } from '../../../text/numbers.ts'
import { type KeyValues, keyMachine } from '../protocol/keyMachine.ts'

const MISMATCH = { en: 'same key, different request: error 422', fr: 'même clé, autre requête : erreur 422' }
const NO_KEY = { en: 'The requests have no key.', fr: 'Les requêtes n’ont pas de clé.' }

export const keyInstances: Instances = {
  title: { en: 'Key', fr: 'Clé' },
  machine: keyMachine,
  name: (id) => ({ en: `Key ${id}`, fr: `Clé ${id}` }),
  describeValues: ({ answer }: KeyValues) => {
    if (answer === null) return [{ en: 'no stored response', fr: 'aucune réponse enregistrée' }]
    const { en, fr } =
      typeof answer === 'number'
        ? { en: `balance ${formatEuros(answer, 'en')}`, fr: `solde de ${formatEuros(answer, 'fr')}` }
        : { en: answer, fr: answer }
    return [{ en: `stored response: ${en}`, fr: `réponse enregistrée : ${fr}` }]
  },
  whyNone: ({ key }) => (key ? undefined : NO_KEY),
  causes: { request: ['add', 'set'] },
  states: {
    unknown: { title: { en: 'unknown', fr: 'inconnue' }, tone: 'neutral' },
    inProgress: { title: { en: 'in progress', fr: 'en cours' }, tone: 'trying' },
    done: { title: { en: 'done', fr: 'terminée' }, tone: 'good' },
  },
  possible: (_, variant) => ({
    ...decidedGuard('reservesKeys', variant !== 'keyLast'),
    'unknown: applied': variant === 'keyLast',
    'done: applied': variant === 'keyLast',
  }),
  arrows: (_, variant) => ({
    'unknown -> inProgress':
      variant === 'keyFirst'
        ? { en: 'reserved on disk: a crash leaves it so', fr: 'réservée sur disque : un crash la laisse ainsi' }
        : { en: 'reserved in memory: a crash erases it', fr: 'réservée en mémoire : un crash l’efface' },
    'inProgress -> inProgress: request': { en: 'a repeat: 409 Conflict', fr: 'doublon : 409 Conflict' },
    'inProgress -> inProgress: [differentRequest]': MISMATCH,
    'inProgress -> done':
      variant === 'keyFirst'
        ? { en: 'stores the effect, and then the response', fr: 'enregistre l’effet, puis la réponse' }
        : {
            en: 'stores effect and response in one transaction',
            fr: 'enregistre effet et réponse en une transaction',
          },
    'unknown -> unknown: request': {
      en: 'starts a request, without reserving the key',
      fr: 'lance la requête, sans réserver la clé',
    },
    'unknown -> done': {
      en: 'stores the effect, then the key: a crash can come between',
      fr: 'enregistre l’effet, puis la clé : un crash peut les séparer',
    },
    'done -> done: request': {
      en: 'a repeat: gets the stored response',
      fr: 'doublon : reçoit la réponse enregistrée',
    },
    'done -> done: [differentRequest]': MISMATCH,
    'done -> done: applied': {
      en: 'a copy that had started is applied too',
      fr: 'une copie déjà lancée est appliquée aussi',
    },
  }),
}
