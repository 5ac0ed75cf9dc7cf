// The client is the shared one (`clientReducer`), with a bounded thread pool and a fallback for every failure.
// Each call holds a thread until it completes, and fails immediately if no thread is free.
// Simplified: a real breaker runs in the caller's thread. Here it is a separate node, so the client has its own
// deadline in case that node stops responding.

import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { type ClientContext, clientReducer } from '../../../pattern-parts/roles/client.ts'
import type { Invoked, Signal } from '../../../sim/node.ts'
import type { BreakerSettings } from '../parameters.ts'
import { type BreakerTrace, complete, type FallbackCause } from './trace.ts'

interface PooledClientContext extends ClientContext<BreakerSettings> {
  /** True if the latest call found no free thread. */
  readonly hasRejected?: boolean
}

export const poolFields = shownFields(({ open, node }: PooledClientContext) => ({
  threadsInUse: open.size,
  threadPool: node.settings.threadPool,
}))

/** How much longer than the breaker's timeout the client waits, in ms. */
export const DEADLINE_MARGIN_MS = 100

const shared = clientReducer<BreakerSettings, BreakerTrace>({
  buildRequest: () => ({ to: 'breaker', message: { type: 'request' } }),
  outcomes: { response: 'ok', error: 'fail', rejected: 'fail' },
  timeoutMs: ({ callTimeout }) => callTimeout + DEADLINE_MARGIN_MS,
  timeoutTimer: 'deadline',
  completionOf: (reply) => {
    if (reply?.type === 'response') return { outcome: 'ok', value: { fallback: false } }
    if (reply?.type === 'rejected') return { outcome: 'fail', value: fallback('open') }
    return { outcome: 'fail', value: fallback(reply?.type === 'error' ? reply.why : 'timeout') }
  },
})

const fallback = (why: FallbackCause) => ({ fallback: true, why }) as const
const isPoolFull = ({ open, node }: PooledClientContext) => open.size === node.settings.threadPool
const poolExhausted = (context: PooledClientContext) => context.hasRejected === true && isPoolFull(context)

function startCall(context: PooledClientContext, event: Invoked) {
  if (isPoolFull(context))
    return { update: { hasRejected: true }, effects: [complete(event.id, 'fail', fallback('pool'))] }
  const started = shared.on.invoke?.(context, event)
  return { ...started, update: { ...started?.update, hasRejected: false } }
}

export const clientMachine = reducerMachine<PooledClientContext, Signal<string>, BreakerSettings>({
  ...shared,
  on: { ...shared.on, invoke: startCall },
  states: {
    serving: { guard: 'threadAvailable', when: (context) => !poolExhausted(context) },
    exhausted: { guard: 'poolExhausted', when: poolExhausted },
  },
})
