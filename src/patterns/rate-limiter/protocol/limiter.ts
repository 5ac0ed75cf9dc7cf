// The rate limiter: a proxy that forwards requests up to the limit, rejects the excess and relays the responses.
// The algorithms and their sources are in rateLimiting.ts.
// Simplified: there is one client and so one counter. A real limiter keeps one per user or IP address.

import {
  type Bucket,
  bucketCapacity,
  ceilToMs,
  fixedWindow,
  type Limiter,
  type Limits,
  leakyBucket,
  levelAt,
  slidingCounter,
  slidingLog,
  tokenBucket,
  type Windows,
} from '../../../pattern-parts/algorithms/rateLimiting.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { limitsOf, type RateLimiterSettings } from '../parameters.ts'
import { type LimiterTimer, type Reply, type Request, send, startTimer } from './trace.ts'

type LimiterEvent = Received<Request> | Received<Reply> | LimiterTimer

const ALGORITHMS: Readonly<Record<string, Limiter>> = {
  tokenBucket,
  leakyBucket,
  fixedWindow,
  slidingLog,
  slidingCounter,
}

interface LimiterContext {
  readonly variant: string
  readonly isOn: boolean
  readonly limits: Limits
  /** The state of the variant's algorithm. */
  readonly state: unknown
  /** When `state` was last updated, in µs on the limiter's clock. */
  readonly at: number
  readonly rejected: number
  /** True if the latest request was rejected. */
  readonly isThrottling: boolean
}

/** The algorithm's state, in requests. Each variant shows only its own fields. */
type StateFields = { tokens?: number; level?: number; entries?: number; count?: number; before?: number }

function showState({ variant, limits, state, at }: LimiterContext): StateFields {
  const level = () => Math.round(1000 * levelAt(state as Bucket, at, limits.rate)) / 1000
  switch (variant) {
    case 'tokenBucket':
      return { tokens: bucketCapacity(limits.burst) - level() }
    case 'leakyBucket':
      return { level: level() }
    case 'slidingLog':
      return { entries: (state as readonly number[]).length }
    default: {
      const { count, previousCount: before } = state as Windows
      return { count, before }
    }
  }
}

export const limiterFields = shownFields((context: LimiterContext) => ({
  ...(context.isOn && { ...showState(context), at: context.at / US_PER_MS }),
  refused: context.rejected,
}))

const forward = (call: number) => send('service', { type: 'request', call })

function admitOrReject(
  context: LimiterContext,
  { message: { call }, from, elapsed }: Received<Request>,
): HandlerResult<LimiterContext> {
  if (!context.isOn) return { effects: [forward(call)] }
  const at = Math.round(elapsed * US_PER_MS)
  const limiter = ALGORITHMS[context.variant] as Limiter
  const { passes, waitUs, state } = limiter.take(context.state, at, context.limits)
  if (!passes)
    return {
      update: { state, at, rejected: context.rejected + 1, isThrottling: true },
      effects: [send(from, { type: 'rejected', call, retryAfter: ceilToMs(waitUs) })],
    }
  return {
    update: { state, at, isThrottling: false },
    effects: [waitUs === 0 ? forward(call) : startTimer(waitUs / US_PER_MS, 'wait', call)],
  }
}

const relayReply = (_: LimiterContext, { message }: Received<Reply>) => ({ effects: [send('client', message)] })

export const limiterMachine = reducerMachine<LimiterContext, LimiterEvent, RateLimiterSettings>({
  id: 'limiter',
  start: ({ settings, variant }) => ({
    variant,
    isOn: settings.limiter,
    limits: limitsOf(settings, variant),
    state: ALGORITHMS[variant]?.start,
    at: 0,
    rejected: 0,
    isThrottling: false,
  }),
  on: {
    request: admitOrReject,
    wait: (_, { about: call }) => ({ effects: [forward(call)] }),
    response: relayReply,
    error: relayReply,
  },
  states: {
    passing: { guard: 'lastCallPassed', when: ({ isThrottling }) => !isThrottling },
    refusing: { guard: 'lastCallRefused', when: ({ isThrottling }) => isThrottling },
  },
})
