// The client of most workloads. It sends each request once, to its own node, without waiting for the earlier ones.
import { complete, send, type TimerFired } from '../../../pattern-parts/node/effects.ts'
import { callsWithTimeout, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import type { Json } from '../../../sim/json.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { Outcome } from '../../../sim/trace.ts'
import type { BlankSettings } from '../parameters.ts'
import { nodeOf } from './cluster.ts'
import { type Reply, requestMessage } from './messages.ts'

/** `open` is keyed by the request's number. `call` is the operation's id in the trace, which a program never sees. */
export interface Client extends OpenCalls<{ readonly call: number; readonly operation: string }> {
  readonly id: string
  readonly timeoutMs: number
}

type ClientEvent = Invoked | Received<Reply> | TimerFired<'callTimeout'>

const calls = callsWithTimeout('callTimeout')

/** With `numbers`, the client cycles through that many request numbers, skipping those in use. */
export function createClientMachine(numbers = Number.POSITIVE_INFINITY) {
  return reducerMachine<Client, ClientEvent, BlankSettings>({
    id: 'client',
    start: ({ id, settings }) => ({ id, timeoutMs: settings.callTimeout, open: SortedMap.EMPTY }),
    on: {
      invoke: (client, { id: call, operation }) => {
        let id = call % numbers
        while (client.open.has(id)) id += 1
        const request = { ...requestMessage(client.id, id, operation), ...(id !== call && { call }) }
        return {
          update: { open: client.open.set(id, { call, operation: operation.type }) },
          effects: calls.attempt(id, send(nodeOf(client.id), request), client.timeoutMs),
        }
      },
      reply: (client, { message: { id, operation, value } }) =>
        client.open.get(id)?.operation === operation ? finish(client, id, 'ok', value) : {},
      callTimeout: (client, { about }) => finish(client, about, 'unknown', null),
    },
    ...idleOrBusyStates('waiting'),
  })
}

function finish(client: Client, id: number, outcome: Outcome, value: Json): HandlerResult<Client> {
  const request = client.open.get(id)
  return request ? calls.finish(client, id, [complete(request.call, outcome, value)]) : {}
}
