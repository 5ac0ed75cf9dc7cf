// A third party rejects the calls beyond its rate limit at once, and applies a write only once per idempotency key, as
// Stripe's API does ("Rate limits" and "Idempotent requests").
// Simplified: there is one token bucket for all callers, and a rejection does not say when to try again.
import { type Bucket, tokenBucket } from '../../pattern-parts/algorithms/rateLimiting.ts'
import type { Received } from '../../sim/node.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { ThirdParty } from '../design.ts'
import { defaultBurst } from '../document/completeDesign.ts'
import type { Request } from '../messages.ts'
import { type Records, readOrWrite, readRecords } from './database.ts'
import type { Behaviour } from './program.ts'
import { failureIn, serverHandlers } from './server.ts'

interface Account extends Records {
  readonly bucket: Bucket
}

const server = serverHandlers<ThirdParty, Account>(readOrWrite)

export const thirdParty: Behaviour<ThirdParty, Account> = {
  start: (_, input) => ({ ...readRecords(input), bucket: tokenBucket.start }),
  on: {
    ...server,
    request(turn, event: Received<Request>) {
      const { component, data } = turn.state
      const rate = component.rateLimit
      if (rate === undefined) return server.request?.(turn, event)
      const limits = { rate, burst: defaultBurst(rate) }
      const { passes, state: bucket } = tokenBucket.take(data.bucket, Math.round(turn.elapsed * US_PER_MS), limits)
      turn.state.data = { ...data, bucket }
      if (passes) return server.request?.(turn, event)
      const { call, request } = event.message
      turn.send(event.from, { type: 'error', call, job: event.id, request, failure: failureIn(turn, 'quota') })
    },
  },
}
