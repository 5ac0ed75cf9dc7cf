// The variant without a bus: the service calls its handlers one after another, and stops at the first failure.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { finishCall, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import {
  type ServerContext,
  type ServerLogic,
  type ServerOptions,
  serverFields,
} from '../../../pattern-parts/roles/server.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { PubSubSettings } from '../parameters.ts'
import {
  type CallerTimer,
  cancelTimer,
  complete,
  type HandlerCall,
  type HandlerReply,
  type PubSubTrace,
  send,
  startTimer,
} from './trace.ts'

/** Each open operation stores the index of the handler that it is waiting for. */
interface CallerContext extends OpenCalls<number> {
  readonly timeoutMs: number
  readonly handlers: readonly string[]
}

export const callerFields = shownFields(({ open }: CallerContext) => ({ open: open.size }))

/** Calls the handler at `index`, or completes the operation after the last handler. */
function call(context: CallerContext, id: number, index: number): HandlerResult<CallerContext> {
  const handler = context.handlers[index]
  if (handler === undefined) return finishCall(context, id, [cancelTimer('patience', id), complete(id, 'ok')])
  const effects: readonly Effect[] = [
    send(handler, { type: 'event', call: id, value: id }),
    startTimer(context.timeoutMs, 'patience', id),
  ]
  return { update: { open: context.open.set(id, index) }, effects }
}

type Response = Received<HandlerReply>

/** False for a late or duplicated response from an earlier handler. */
const isAwaited = ({ open, handlers }: CallerContext, { message, from }: Response) =>
  handlers[open.get(message.call) ?? -1] === from

const failOperation = (context: CallerContext, id: number) =>
  finishCall(context, id, [cancelTimer('patience', id), complete(id, 'fail')])

export const callerMachine = reducerMachine<CallerContext, Invoked | Response | CallerTimer, PubSubSettings>({
  id: 'caller',
  start: ({ settings, nodes }) => ({
    open: SortedMap.EMPTY,
    timeoutMs: settings.callTimeout,
    handlers: idsOf(nodes, 'handler'),
  }),
  on: {
    invoke: (context, { id }) => call(context, id, 0),
    handled: (context, response) => {
      const { call: id } = response.message
      return isAwaited(context, response) ? call(context, id, Number(context.open.get(id)) + 1) : {}
    },
    error: (context, response) => (isAwaited(context, response) ? failOperation(context, response.message.call) : {}),
    patience: (context, { about }) => failOperation(context, about),
  },
  ...idleOrBusyStates('calling'),
})

interface HandledEvents {
  readonly got: number
  readonly value: number | null
}

/** How many messages a receiver has processed since it started, and the latest one. Subscribers show these too. */
export const handledFields = shownFields(({ got, value }: HandledEvents) => ({ got, value }))

export const handlerFields = shownFields((context: ServerContext<HandledEvents>) => ({
  ...handledFields.show(context.data),
  ...serverFields.show(context),
}))

const logic: ServerLogic<HandledEvents, PubSubSettings, PubSubTrace> = {
  start: { got: 0, value: null },
  process: ({ got }, { value }: HandlerCall) => ({ data: { got: got + 1, value } }),
}

export const handlerOptions: ServerOptions<HandledEvents, PubSubSettings, PubSubTrace> = {
  fixed: { workers: 1, queue: 100 },
  logic,
  durationMs: (settings, random) => workMs(settings.handleTime, random, settings),
  responses: { event: { type: 'handled' } },
  errors: { event: { type: 'error' } },
}
