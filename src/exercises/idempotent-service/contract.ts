import {
  INITIAL_ACCOUNT,
  KEY_PREFIX,
  SHOWN_KEYS,
  type StoredValue,
} from '../../patterns/idempotence/protocol/service.ts'
import type { IdempotenceTrace } from '../../patterns/idempotence/protocol/trace.ts'
import type { Display, Fields, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const attemptFields = {
  call: {
    type: 'integer',
    help: {
      en: 'The number of the client’s operation. A user who submits the same deposit again gets a new number.',
      fr: 'Le numéro de l’opération du client. Un utilisateur qui soumet de nouveau le même dépôt obtient un autre numéro.',
    },
  },
  attempt: {
    type: 'integer',
    help: {
      en: 'The number of the attempt. The client ignores replies to its earlier attempts.',
      fr: 'Le numéro de la tentative. Le client ignore les réponses à ses tentatives précédentes.',
    },
  },
} satisfies Fields

/** The picture and the node's label show what is on the disk. */
function display({ display: { fields }, disk }: StepSummary): Display {
  const read = (name: 'email' | 'balance') => (disk[name] as StoredValue | undefined)?.value ?? INITIAL_ACCOUNT[name]
  const keys = Object.keys(disk).filter((name) => name.startsWith(KEY_PREFIX))
  return {
    state: Object.keys(fields.inProgress ?? {}).length > 0 ? 'working' : 'idle',
    fields: {
      ...fields,
      email: read('email'),
      balance: read('balance'),
      keys: keys.slice(-SHOWN_KEYS).map((name) => name.slice(KEY_PREFIX.length)),
    },
  }
}

export const contract = defineContract<IdempotenceTrace>()({
  role: 'service',
  others: ['client'],
  fields: {
    inProgress: {
      type: { mapOf: 'json' },
      optional: true,
      help: {
        en: 'The deposits that are being processed, by key. The service is shown as busy while there is one.',
        fr: 'Les dépôts en cours de traitement, par clé. Le service apparaît occupé tant qu’il en reste un.',
      },
    },
  },
  settings: {
    serviceTime: {
      type: 'number',
      help: { en: 'The time it takes to process a deposit, in ms.', fr: 'La durée de traitement d’un dépôt, en ms.' },
    },
    openingBalance: {
      type: 'number',
      help: { en: 'The balance before the first deposit, in euros.', fr: 'Le solde avant le premier dépôt, en euros.' },
      value: () => INITIAL_ACCOUNT.balance,
    },
  },
  receives: {
    add: {
      help: { en: 'A request to deposit money.', fr: 'Une demande de dépôt.' },
      fields: {
        ...attemptFields,
        amount: { type: 'number', help: { en: 'The amount, in euros.', fr: 'Le montant, en euros.' } },
        key: {
          type: 'string',
          help: {
            en: 'The idempotency key. Requests with the same key are the same deposit.',
            fr: 'La clé d’idempotence. Des requêtes de même clé désignent le même dépôt.',
          },
        },
      },
    },
    set: {
      help: { en: 'A request to set the email address.', fr: 'Une demande de modification de l’adresse e-mail.' },
      fields: {
        ...attemptFields,
        email: { type: 'string', help: { en: 'The new address.', fr: 'La nouvelle adresse.' } },
      },
    },
  },
  sends: {
    response: {
      to: ['client'],
      help: {
        en: 'Confirms a request, like the HTTP status 200.',
        fr: 'Confirme une requête, comme le statut HTTP 200.',
      },
      fields: {
        ...attemptFields,
        value: {
          type: 'json',
          help: {
            en: 'The balance just after this deposit, or the new address.',
            fr: 'Le solde juste après ce dépôt, ou la nouvelle adresse.',
          },
        },
        replayed: {
          type: 'boolean',
          optional: true,
          help: {
            en: 'True for a stored response. The picture then shows “known key”.',
            fr: 'Vrai pour une réponse déjà enregistrée. L’illustration affiche alors « clé connue ».',
          },
        },
      },
      constantFields: { status: 200 },
    },
    conflict: {
      to: ['client'],
      help: {
        en: 'Says that a deposit with this key is in progress, like the HTTP status 409. The client retries later.',
        fr: 'Signale qu’un dépôt de même clé est en cours, comme le statut HTTP 409. Le client réessaie plus tard.',
      },
      fields: attemptFields,
      constantFields: { status: 409 },
    },
  },
  timers: {
    processed: {
      en: 'A deposit has been processed. `about` is its key.',
      fr: 'Le traitement d’un dépôt est terminé. `about` est sa clé.',
    },
  },
  records: {
    balance: {
      type: { object: { value: 'number', call: 'integer' } },
      help: {
        en: 'The balance, and the `call` of the request that changed it. Each save counts as one deposit.',
        fr: 'Le solde, et le `call` de la requête qui l’a modifié. Chaque écriture compte pour un dépôt.',
      },
    },
    email: {
      type: { object: { value: 'string', call: 'integer' } },
      help: {
        en: 'The address, and the `call` of the request that set it.',
        fr: 'L’adresse, et le `call` de la requête qui l’a modifiée.',
      },
    },
    [`${KEY_PREFIX}*`]: {
      type: 'json',
      help: {
        en: 'Whatever you need to remember about a key, under a name such as `key k1`.',
        fr: 'Ce que vous devez retenir d’une clé, sous un nom comme `key k1`.',
      },
    },
  },
  display,
})
