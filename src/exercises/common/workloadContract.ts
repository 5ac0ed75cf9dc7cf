// The contract of the blank page's nodes. It fixes only how they talk to their clients.
import { clientOf, clientRoleOf, NODE_ROLE, nodeIds } from '../../patterns/blank-page/protocol/cluster.ts'
import { workloadOf } from '../../patterns/blank-page/workloads/workloads.ts'
import type { NodeInput } from '../../sim/model.ts'
import type { Language } from '../../text/localizedText.ts'
import type { Contract, Fields, IncomingEvent } from '../contract.ts'
import { REQUESTS_BY_WORKLOAD } from './workloadRegistry.ts'
import { replyHelper, replyMessage } from './workloadReply.ts'

const REQUEST_FIELDS: Fields = {
  id: {
    type: 'integer',
    help: {
      en: 'The number of the request. It grows with each new request of this client.',
      fr: 'Numéro de la requête. Il augmente à chaque nouvelle requête de ce client.',
    },
  },
  client: { type: 'node', help: { en: 'The client that asks.', fr: 'Client qui envoie la requête.' } },
  operation: { type: 'string', help: { en: 'The name of the request.', fr: 'Nom de la requête.' } },
}

const allNodes = ({ settings }: NodeInput) => nodeIds(Number(settings.nodes))

/** Without a `workload`, the contract serves them all, and a reply is checked against the run's variant. */
export function workloadContract(workload?: string): Contract {
  const workloads = workload ? [workload] : Object.keys(REQUESTS_BY_WORKLOAD)
  const operations = workloads.flatMap((id) => Object.keys(REQUESTS_BY_WORKLOAD[id] ?? {}))
  return {
    role: NODE_ROLE,
    isOpen: true,
    settings: {
      nodes: {
        type: { listOf: 'node' },
        help: {
          en: 'The ids of all the nodes, including this one, in the same order on every node.',
          fr: 'Identifiants de tous les nœuds, y compris celui-ci, dans le même ordre sur chaque nœud.',
        },
        value: allNodes,
      },
    },
    neighbours: (input) => [...allNodes(input), clientOf(input.id)],
    receives: Object.fromEntries(operations.map((name) => [name, describeRequest(name, workloads)])),
    sends: { reply: { ...replyMessage, to: workloads.map(clientRoleOf) } },
    helpers: { reply: replyHelper },
  }
}

/** With several workloads, the help says what the request means in each of those that have it. */
function describeRequest(name: string, workloads: readonly string[]): IncomingEvent {
  const uses = workloads.flatMap((id) => {
    const request = REQUESTS_BY_WORKLOAD[id]?.[name]
    return request ? [{ ...request, title: workloadOf(id).variant.title }] : []
  })
  const helpIn = (lang: Language) =>
    uses.map(({ title, help }) => (workloads.length > 1 ? `(${title[lang]}) ${help[lang]}` : help[lang])).join(' ')
  return {
    help: { en: helpIn('en'), fr: helpIn('fr') },
    fields: Object.assign({}, REQUEST_FIELDS, ...uses.map(({ fields }) => fields)),
  }
}
