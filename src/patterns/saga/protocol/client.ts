// The client. It repeats its request until the saga is accepted, and then waits for the outcome.
// Simplified: it stops waiting after a fixed time, and the saga continues without it.

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { finishCall, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { SagaSettings } from '../parameters.ts'
import { type Accepted, ORCHESTRATOR, type Result } from './messages.ts'
import { cancelTimer, complete, type SagaClientTimer, type SagaOperation, send, startTimer } from './trace.ts'

const TIMEOUT_MS = 20_000

/** Each open call records whether its saga has been accepted. */
interface Context extends OpenCalls<boolean> {
  readonly settings: SagaSettings
  /** The node that receives the requests. */
  readonly entryPoint: string
}

const request = ({ entryPoint, settings }: Context, saga: number) => [
  send(entryPoint, { type: 'request', saga }),
  startTimer(settings.retryDelay, 'askAgain', saga),
]

const finish = (context: Context, saga: number, completion: Effect) =>
  finishCall(context, saga, [cancelTimer('askAgain', saga), cancelTimer('patience', saga), completion])

type ClientEvent = Invoked<SagaOperation> | Received<Accepted | Result> | SagaClientTimer

export const clientMachine = reducerMachine<Context, ClientEvent, SagaSettings>({
  id: 'client',
  // Each example is named after its first service.
  start: ({ settings, variant }) => ({
    settings,
    entryPoint: variant === 'choreography' ? settings.example : ORCHESTRATOR,
    open: SortedMap.EMPTY,
  }),
  on: {
    invoke: (context, { id, operation }) => {
      if (operation.type !== context.settings.example) return { effects: [complete(id, 'fail', 'not offered here')] }
      return {
        update: { open: context.open.set(id, false) },
        effects: [startTimer(TIMEOUT_MS, 'patience', id), ...request(context, id)],
      }
    },
    accepted: ({ open }, { message: { saga } }) =>
      open.get(saga) === false
        ? { update: { open: open.set(saga, true) }, effects: [cancelTimer('askAgain', saga)] }
        : {},
    askAgain: (context, { about }) => (context.open.get(about) === false ? { effects: request(context, about) } : {}),
    result: (context, { message: { saga, outcome } }) =>
      finish(context, saga, complete(saga, outcome === 'completed' ? 'ok' : 'fail', outcome)),
    patience: (context, { about }) => finish(context, about, complete(about, 'unknown')),
  },
  ...idleOrBusyStates('waiting'),
})

/** Listing every open saga would make each event cost more as the backlog grows. */
const MAX_SHOWN = 20

export const clientFields = shownFields(({ open }: Context) => {
  const oldest: number[] = []
  for (const [saga] of open) if (oldest.push(saga) === MAX_SHOWN) break
  return { open: oldest }
})
