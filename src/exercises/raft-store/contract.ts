// The contract of `raft-log`, plus the result of a command. What it adds is optional, so that an answer to that exercise
// runs here unchanged.

import type { ConsensusTrace } from '../../patterns/consensus/protocol/trace.ts'
import type { Display, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'
import { contract as raft } from '../raft-log/contract.ts'
import { isJsonObject } from '../valueType.ts'

const { request } = raft.receives
const { response } = raft.sends

/** Shows the state machine as the built-in server does, for the pattern's picture. */
function display(step: StepSummary): Display {
  const { state, fields } = raft.display(step)
  const pairs = isJsonObject(fields.data) ? Object.entries(fields.data) : []
  return { state, fields: { ...fields, data: pairs.map(([key, value]) => `${key}=${JSON.stringify(value)}`) } }
}

export const contract = defineContract<ConsensusTrace>()({
  ...raft,
  fields: {
    ...raft.fields,
    data: {
      type: 'json',
      optional: true,
      help: {
        en: 'The value of each key, as an object or a `Map`. The picture shows it, and the checks do not read it.',
        fr: 'La valeur de chaque clé, dans un objet ou une `Map`. L’illustration l’affiche, mais les vérifications ne la lisent pas.',
      },
    },
  },
  receives: {
    ...raft.receives,
    request: {
      ...request,
      fields: {
        ...request.fields,
        command: {
          ...request.fields.command,
          help: {
            en: "`does` is `'put'`, `'get'` or `'delete'`, and `value` is `null` except in a `put`. Every copy of a request has the same `client` and `id`. Each client numbers its own requests 1, 2, 3…, and skips ahead if it restarts.",
            fr: "`does` vaut `'put'`, `'get'` ou `'delete'`, et `value` vaut `null` sauf dans un `put`. Toutes les copies d’une requête ont les mêmes `client` et `id`. Chaque client numérote ses propres requêtes 1, 2, 3…, et saute des numéros s’il redémarre.",
          },
        },
      },
    },
  },
  sends: {
    ...raft.sends,
    response: {
      ...response,
      help: {
        en: 'Gives `command.client` the result of its command. The client keeps the first response that it receives.',
        fr: 'Donne à `command.client` le résultat de sa commande. Le client retient la première réponse qu’il reçoit.',
      },
      fields: {
        ...response.fields,
        value: {
          type: 'json',
          optional: true,
          help: {
            en: 'For a `get`: the value of the key, or `null` if it has none. It is ignored for a write.',
            fr: 'Pour un `get` : la valeur de la clé, ou `null` si elle n’en a pas. Ce champ est ignoré pour une écriture.',
          },
        },
      },
    },
  },
  display,
})
