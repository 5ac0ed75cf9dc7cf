// How the nodes, the clients and the messages between them are displayed.
import type { MessageStyle, Role } from '../../../pattern-api/role.ts'
import { clientRoleOf, NODE_ROLE } from '../protocol/cluster.ts'
import { nodeMachine } from '../protocol/node.ts'
import type { Workload } from '../workloads/workload.ts'
import { workloads } from '../workloads/workloads.ts'
import { ordinaryClient } from './ordinaryClient.ts'

const node: Role = {
  title: { en: 'Node', fr: 'Nœud' },
  kind: 'peer',
  machine: nodeMachine,
  show: () => ({}),
  states: { running: { title: { en: 'running', fr: 'en marche' }, tone: 'calm' } },
  messages: {
    reply: { title: { en: 'Answers a client’s request.', fr: 'Répond à la requête d’un client.' }, tone: 'answer' },
  },
}

const REQUEST: MessageStyle = {
  title: { en: 'A client’s request to its node.', fr: 'Requête d’un client à son nœud.' },
  tone: 'request',
}

function clientRole({ client = ordinaryClient, operations }: Workload): Role {
  const requests = Object.fromEntries(Object.keys(operations).map((type) => [type, REQUEST]))
  return { ...client, showsResults: true, messages: { ...requests, ...client.messages } }
}

export const roles: Readonly<Record<string, Role>> = {
  [NODE_ROLE]: node,
  ...Object.fromEntries(workloads.map((workload) => [clientRoleOf(workload.variant.id), clientRole(workload)])),
}
