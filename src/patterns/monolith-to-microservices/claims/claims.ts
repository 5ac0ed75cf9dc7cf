// The shop stays available under moderate load, and a migration does not change what users see.

import { operationsSucceed } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { ShopSettings } from '../parameters.ts'
import { capacityOf, hasCache, maxNetworkMs, pageWorkMs, QUEUE_SIZE, timeoutMs } from '../protocol/architectures.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { explainFailedRequest, explainMissingOrder } from './accounts.ts'
import { type Consistency, consistency } from './consistency.ts'

const readConsistency: Claim<ShopSettings> = {
  id: 'same-answers',
  kind: 'safety',
  title: { en: 'Read consistency during migration', fr: 'Cohérence des lectures pendant la migration' },
  sentence: {
    en: 'Once an order has been confirmed or shown to a user, it always appears on their page, as it would with the monolith alone.',
    fr: 'Une fois qu’une commande a été confirmée ou montrée à un utilisateur, elle figure toujours sur sa page, comme avec le monolithe seul.',
  },
  assumes: {
    en: 'Either a single service owns the orders, or no user moves between the monolith and the new services. No server loses its disk.',
    fr: 'Soit un seul service est propriétaire des commandes, soit aucun utilisateur ne bascule entre le monolithe et les nouveaux services. Aucun serveur ne perd son disque.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  counterexample: 'routed-at-random',
  explain: explainMissingOrder,
  candidates: ['dual-write'],
  variants: ['migration'],
  promised: ({ orderData, sticky, movedShare }, _, interventions) => {
    const keepsSides = sticky || movedShare === 0 || movedShare === 100
    return orderData === 'oneOwner' || (keepsSides && !interventions.some(({ kind }) => kind === 'do'))
  },
  monitor: () =>
    exercisedBy(
      (_, { state }) => state.checkedPages > 0,
      safetyMonitor<Consistency, ShopTrace>(consistency.start, (before, event, id, violate) => {
        const after = consistency.next(before, event, id)
        if (after.lastWrong) violate(after.lastWrong.learnedAt, id)
        return after
      }),
    ),
}

function hasHeadroom(settings: ShopSettings, variant: string, interventions: readonly Intervention[]): boolean {
  const factors = interventions.map((one) => (one.kind === 'traffic' ? Math.max(1, one.factor, one.first ?? 1) : 1))
  const rate = factors.reduce((peak, factor) => peak * factor, settings.requestRate)
  // A cold cache forwards every request until its first response arrives.
  const coldMisses = hasCache(variant) ? (rate * (pageWorkMs(settings) + maxNetworkMs(settings))) / 1000 : 0
  return rate <= capacityOf(settings, variant) / 2 && coldMisses <= QUEUE_SIZE / 2
}

const requestsSucceed = operationsSucceed<ShopSettings>({
  assumes: {
    en: 'The shop receives at most half of the traffic that it can handle. An empty cache lets every request through, so the queues behind it must be able to hold them all until it fills.',
    fr: 'La boutique reçoit au plus la moitié du trafic qu’elle peut traiter. Un cache vide laisse passer toutes les requêtes : les files doivent pouvoir les contenir jusqu’à ce qu’il se remplisse.',
  },
  counterexample: 'overloaded',
  explain: explainFailedRequest,
  candidates: ['cache-monolith', 'replicate', 'replicate-and-cache'],
  promised: hasHeadroom,
  // A cache that restarts is filled only once its first miss has passed a queue that may be full.
  recoveryMs: (settings) => 1.5 * QUEUE_SIZE * pageWorkMs(settings),
  withinMs: timeoutMs,
})

export const claims: readonly Claim<ShopSettings>[] = [readConsistency, requestsSucceed]
