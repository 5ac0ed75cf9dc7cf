import type { RetryTrace } from '../../patterns/retry/protocol/trace.ts'
import type { Display, Field, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const call: Field = {
  type: 'integer',
  help: {
    en: 'The request’s `id`, from its `invoke` event.',
    fr: 'L’identifiant `id` de la requête, reçu avec son événement `invoke`.',
  },
}

const attempt: Field = {
  type: 'integer',
  help: { en: 'The number of the attempt, counting from 1.', fr: 'Le numéro de la tentative, à partir de 1.' },
}

function display({ openOperations }: StepSummary): Display {
  return { state: openOperations > 0 ? 'waiting' : 'idle', fields: { open: openOperations } }
}

export const contract = defineContract<RetryTrace>()({
  role: 'client',
  others: ['service'],
  settings: {
    callTimeout: {
      type: 'integer',
      help: { en: 'The timeout of each attempt, in ms.', fr: 'Le timeout de chaque tentative, en ms.' },
    },
    maxAttempts: {
      type: 'integer',
      help: {
        en: 'The maximum number of attempts per request, including the first.',
        fr: 'Le nombre maximal de tentatives par requête, première tentative comprise.',
      },
    },
    backoffBase: {
      type: 'integer',
      help: { en: 'The backoff before the first retry, in ms.', fr: 'Le backoff avant le premier retry, en ms.' },
    },
    backoffCap: { type: 'integer', help: { en: 'The maximum backoff, in ms.', fr: 'Le backoff maximal, en ms.' } },
    retryReserve: {
      type: 'integer',
      help: {
        en: 'The number of tokens in the retry budget at the start.',
        fr: 'Le nombre de jetons du budget de retries au départ.',
      },
    },
    retryRatio: {
      type: 'number',
      help: {
        en: 'The fraction of a token that each new request adds to the budget, such as 0.1.',
        fr: 'La fraction de jeton que chaque nouvelle requête ajoute au budget, par exemple 0,1.',
      },
      value: ({ settings }) => Number(settings.retryPercent) / 100,
    },
  },
  receives: {
    invoke: {
      help: {
        en: 'A user places an order, which starts a new request.',
        fr: 'Un utilisateur passe une commande, ce qui lance une nouvelle requête.',
      },
      fields: {},
    },
    response: {
      help: { en: 'The service has placed the order.', fr: 'Le service a enregistré la commande.' },
      fields: { call, attempt },
    },
    error: {
      help: { en: 'The service could not place the order.', fr: 'Le service n’a pas pu enregistrer la commande.' },
      fields: {
        call,
        attempt,
        permanent: {
          type: 'boolean',
          help: { en: 'True if a retry would fail too.', fr: 'Vrai si un retry échouerait lui aussi.' },
        },
      },
    },
  },
  sends: {
    request: {
      to: ['service'],
      help: { en: 'One attempt at a request.', fr: 'Une tentative pour une requête.' },
      fields: {
        call,
        attempt,
        key: {
          type: 'string',
          help: {
            en: 'The idempotency key. The service places only one order per key.',
            fr: 'La clé d’idempotence. Le service ne crée qu’une commande par clé.',
          },
        },
      },
    },
  },
  timers: {
    attemptTimeout: {
      en: 'The latest attempt of the request `about` has timed out. The picture needs this name to show timeouts.',
      fr: 'La dernière tentative de la requête `about` a expiré. L’illustration a besoin de ce nom pour montrer les timeouts.',
    },
    backoff: {
      en: 'It is time to retry the request `about`.',
      fr: 'Le moment est venu de renvoyer la requête `about`.',
    },
  },
  display,
})
