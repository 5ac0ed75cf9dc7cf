// The client of most workloads. It sends each request once, to its own node, without waiting for the earlier ones.
import { complete, send, type TimerFired } from '../../../pattern-parts/node/effects.ts'
import { callsWithTimeout, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { BlankSettings } from '../parameters.ts'
import { nodeOf } from './cluster.ts'
import { type Reply, requestMessage } from './messages.ts'

/** `open` has the name of each operation in progress. */
export interface Client extends OpenCalls<string> {
  readonly id: string
  readonly timeoutMs: number
}

type ClientEvent = Invoked | Received<Reply> | TimerFired<'callTimeout'>

const calls = callsWithTimeout('callTimeout')

export const clientMachine = reducerMachine<Client, ClientEvent, BlankSettings>({
  id: 'client',
  start: ({ id, settings }) => ({ id, timeoutMs: settings.callTimeout, open: SortedMap.EMPTY }),
  on: {
    invoke: (client, { id, operation }) => ({
      update: { open: client.open.set(id, operation.type) },
      effects: calls.attempt(id, send(nodeOf(client.id), requestMessage(client.id, id, operation)), client.timeoutMs),
    }),
    reply: (client, { message: { id, operation, value } }) =>
      client.open.get(id) === operation ? calls.finish(client, id, [complete(id, 'ok', value)]) : {},
    callTimeout: (client, { about }) => calls.finish(client, about, [complete(about, 'unknown')]),
  },
  ...idleOrBusyStates('waiting'),
})
