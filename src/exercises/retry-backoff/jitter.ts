// Detects a client whose delays are not random, by comparing those that it draws from the same backoff.
import { withKey } from '../../pattern-parts/node/records.ts'
import type { RetrySettings } from '../../patterns/retry/parameters.ts'
import type { RetryTrace } from '../../patterns/retry/protocol/trace.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { ruleMonitor } from '../common/ruleMonitor.ts'
import { type ClientModel, clientFold, fullBackoffMs, isAttempt, retriedBy } from './clientModel.ts'

/** Random delays practically never have this many in a row within `SPREAD` of each other. */
const SAMPLES = 8
/** As a share of the full backoff. */
const SPREAD = 0.02

interface Delays {
  readonly model: ClientModel
  /** By full backoff, the latest delays, each as a share of it. */
  readonly shares: Readonly<Record<string, readonly number[]>>
}

export function addsJitter(settings: RetrySettings) {
  const client = clientFold(settings)
  const sample = (event: TraceEvent<RetryTrace>, { model, shares }: Delays) => {
    const request = isAttempt(event) && retriedBy(event, model)
    if (!request) return null
    const backoffMs = fullBackoffMs(settings, request)
    const share = (event.t - request.end.t) / US_PER_MS / backoffMs
    return { key: String(backoffMs), latest: [...(shares[backoffMs] ?? []), share].slice(-SAMPLES) }
  }
  const fold: TraceFold<Delays, RetryTrace> = {
    start: { model: client.start, shares: {} },
    next: (before, event, id) => {
      const model = client.next(before.model, event, id)
      if (model === before.model) return before
      const added = sample(event, before)
      return { model, shares: added ? withKey(before.shares, added.key, added.latest) : before.shares }
    },
  }
  return ruleMonitor(fold, isAttempt, (attempt, delays) => {
    const latest = sample(attempt, delays)?.latest ?? []
    return latest.length < SAMPLES ? null : Math.max(...latest) - Math.min(...latest) > SPREAD
  })
}
