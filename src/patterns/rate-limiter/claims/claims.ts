// The rate limiter's claim, judged by the requests that it forwards to the service.

import { pushWithin } from '../../../pattern-parts/algorithms/timeWindow.ts'
import { ALL_BUT_DISK_LOSS, type Claim, HELD, type Monitor, NOT_EXERCISED, violatedBy } from '../../../sim/claim.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { isBucket, limitsOf, maxPerWindow, type RateLimiterSettings } from '../parameters.ts'
import type { RateLimiterTrace } from '../protocol/trace.ts'
import { explainExcess } from './accounts.ts'
import { judgedWindowUs, outcomeOf } from './decisions.ts'

interface RecentRequests {
  readonly admitted: SortedMap<EventRef>
  /** Admitted and rejected requests. Null once there have been more in one window than the limit, which tests the claim. */
  readonly offered: SortedMap<EventRef> | null
}

function monitor(settings: RateLimiterSettings, variant: string): Monitor<RecentRequests, RateLimiterTrace> {
  const windowUs = judgedWindowUs(settings, variant)
  const limit = maxPerWindow(settings, variant)
  return {
    start: { admitted: SortedMap.EMPTY, offered: SortedMap.EMPTY },
    next: (before, event, id) => {
      const outcome = outcomeOf(event)
      if (!outcome) return before
      const request = { t: event.t, id }
      const offered = before.offered && pushWithin(before.offered, request, windowUs)
      return {
        admitted: outcome === 'admitted' ? pushWithin(before.admitted, request, windowUs) : before.admitted,
        offered: offered && offered.size <= limit ? offered : null,
      }
    },
    judge: ({ admitted, offered }) => {
      const first = admitted.first()
      const last = admitted.last()
      if (first && last && admitted.size > limit) return violatedBy([first.value.id, last.value.id])
      return offered ? NOT_EXERCISED : HELD
    },
  }
}

/** Faults of the limiter that let too many requests through. A slow leaky bucket falls behind, then releases requests in a burst. */
const harmfulFaults = (variant: string): readonly InterventionKind[] =>
  variant === 'leakyBucket' ? ['crash', 'drift', 'slow'] : ['crash', 'drift']

export const withinLimit: Claim<RateLimiterSettings> = {
  id: 'within-limit',
  kind: 'safety',
  title: { en: 'Rate limit', fr: 'Limite de débit' },
  sentence: {
    en: 'In any interval as long as one window, the limiter admits no more requests than the rate limit allows. A token bucket or a leaky bucket may exceed that number by its burst size.',
    fr: 'Sur tout intervalle de la durée d’une fenêtre, le limiteur n’admet pas plus de requêtes que la limite de débit n’en autorise. Un seau à jetons ou un seau percé peut y ajouter une rafale, au plus égale à sa capacité.',
  },
  assumes: {
    en: 'The limiter is on, does not crash and has an accurate clock. It uses a token bucket, a leaky bucket or a sliding window log. With a leaky bucket, the limiter must not be slowed down. With a sliding window log, the limit must be at least one request per window.',
    fr: 'Le limiteur est actif, ne plante pas et a une horloge juste. Il utilise un seau à jetons, un seau percé ou un journal à fenêtre glissante. Avec un seau percé, le limiteur ne doit pas être ralenti. Avec un journal, la limite doit être d’au moins une requête par fenêtre.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  counterexample: 'without-limiter',
  explain: explainExcess,
  promised: (settings, variant, interventions) =>
    settings.limiter &&
    (isBucket(variant) || variant === 'slidingLog') &&
    judgedWindowUs(settings, variant) === limitsOf(settings, variant).windowUs &&
    !interventions.some(
      (fault) => 'node' in fault && fault.node === 'limiter' && harmfulFaults(variant).includes(fault.kind),
    ),
  monitor,
}
