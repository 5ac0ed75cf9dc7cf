// The claims about the write side (no lost updates, valid snapshots) and about the projections.

import { utilization } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { MAX_GRACE_MS } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor, violatedBy } from '../../../sim/claim.ts'
import { type CqrsSettings, timeoutMs, WITH_EVENTS } from '../parameters.ts'
import { replay } from '../protocol/stream.ts'
import type { CqrsTrace } from '../protocol/trace.ts'
import { explainDoubleCount, explainMissingEvent } from './projectionAccounts.ts'
import { nextProjections, noProjections, type Projections } from './projections.ts'
import { explainLostUpdate, explainReplayMismatch } from './storeAccounts.ts'
import { EMPTY_DISK, equalsReplay, nextStoreDisk, type StoreDisk } from './storeDisk.ts'

/** Tested once the store has rejected an append that was decided on an outdated version. */
const noLostUpdate = exercisedBy(
  (event) => event.type === 'message.sent' && event.message.type === 'conflict',
  safetyMonitor<StoreDisk, CqrsTrace>(EMPTY_DISK, (before, event, id, broken) => {
    const disk = nextStoreDisk(before, event, id)
    const previous = before.latest
    const latest = disk.latest
    if (latest !== previous && latest.seen !== previous.version) broken(previous.id, latest.id)
    return disk
  }),
)

/** Judges the snapshot on the disk, and every state that the store hands out. Tested once there is a snapshot. */
const stateEqualsReplay = exercisedBy(
  (_, { state }) => state.snapshot !== null,
  safetyMonitor<StoreDisk, CqrsTrace>(EMPTY_DISK, (before, event, id, broken) => {
    const disk = nextStoreDisk(before, event, id)
    const loaded = event.type === 'message.sent' && event.message.type === 'stream' && event.message
    const state = loaded ? replay(loaded.base, loaded.events) : disk !== before && disk.snapshot
    if (state && !equalsReplay(disk, state)) broken(disk.lastWrite, id)
    return disk
  }),
)

/** The time allowed for a projection to apply its next event, in ms. The projector may need three attempts. */
const catchUpMs = (settings: CqrsSettings) => 3 * timeoutMs(settings)

/** The share of its time that a projection needs if it fetches and counts each order separately. */
function projectionLoad(settings: CqrsSettings): number {
  const { requestRate, readShare, serviceTime, countTime } = settings
  const eventMs = 4 * maxLatencyMs(settings) + 2 * serviceTime + countTime
  return (requestRate * (1 - readShare / 100) * eventMs) / 1000
}

export const claims: readonly Claim<CqrsSettings>[] = [
  {
    id: 'no-lost-update',
    kind: 'safety',
    title: { en: 'No lost updates', fr: 'Absence de mise à jour perdue' },
    sentence: {
      en: 'Every change that is stored was validated against the latest version of the data.',
      fr: 'Tout changement enregistré a été validé d’après la dernière version des données.',
    },
    assumes: {
      en: 'Each write states the version that it expects, and the store checks it.',
      fr: 'Chaque écriture indique la version qu’elle attend, et le stockage la vérifie.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'two-at-once',
    promised: ({ expectedVersion }) => expectedVersion,
    monitor: () => noLostUpdate,
    explain: explainLostUpdate,
  },
  {
    id: 'state-equals-replay',
    kind: 'safety',
    title: { en: 'Snapshot–replay equivalence', fr: 'Équivalence entre snapshot et rejeu' },
    sentence: {
      en: 'Loading the snapshot and applying the later events gives the same state as replaying every event from the beginning.',
      fr: 'Charger le snapshot puis appliquer les événements suivants donne le même état que rejouer tous les événements depuis le début.',
    },
    assumes: { en: 'Stored events are never modified.', fr: 'Les événements enregistrés ne sont jamais modifiés.' },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'overwritten',
    variants: WITH_EVENTS,
    promised: ({ appendOnly }) => appendOnly,
    monitor: () => stateEqualsReplay,
    explain: explainReplayMismatch,
  },
  {
    id: 'projection-counts-once',
    kind: 'safety',
    title: { en: 'At-most-once effect on projections', fr: 'Effet au plus une fois sur les projections' },
    sentence: {
      en: 'No projection applies an event twice, even after a crash or a duplicate delivery.',
      fr: 'Aucune projection n’applique deux fois un événement, même après un crash ou une livraison en double.',
    },
    assumes: {
      en: 'Each projection saves its checkpoint in the same transaction as its data.',
      fr: 'Chaque projection enregistre son checkpoint dans la même transaction que ses données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'counted-twice',
    variants: WITH_EVENTS,
    promised: ({ placeWithCount }) => placeWithCount,
    monitor: (_, variant) =>
      exercisedBy<Projections, CqrsTrace>((_, { hasRedelivery }) => hasRedelivery, {
        start: noProjections(variant),
        next: nextProjections,
        judge: ({ countedTwice }) => violatedBy(countedTwice),
      }),
    explain: explainDoubleCount,
  },
  {
    id: 'projection-catches-up',
    kind: 'liveness',
    title: { en: 'Eventual consistency of projections', fr: 'Cohérence à terme des projections' },
    sentence: {
      en: 'Once the faults have ended, a projection that is behind applies the next event within a set time, although it may stay behind. It never skips an event.',
      fr: 'Une fois les pannes terminées, une projection en retard applique l’événement suivant dans un délai donné, sans forcément rattraper son retard. Elle n’en saute aucun.',
    },
    assumes: {
      en: 'Projections catch up on missed events, and the store is busy less than half of the time. A projection applies events faster than they arrive, and never needs more than a few seconds for one event.',
      fr: 'Les projections rattrapent les événements manqués, et le stockage est occupé moins de la moitié du temps. Appliquer un événement prend au plus quelques secondes, et une projection traite les événements plus vite qu’ils n’arrivent.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'missed-for-good',
    promised: (settings) =>
      settings.catchUp &&
      utilization(settings) < 0.5 &&
      projectionLoad(settings) < 0.8 &&
      catchUpMs(settings) <= MAX_GRACE_MS,
    monitor: (settings, variant) =>
      finishesInTime<Projections, CqrsTrace>({
        start: noProjections(variant),
        next: nextProjections,
        outstanding: ({ byNode }) => Object.values(byNode).flatMap(({ behindSince }) => behindSince ?? []),
        withinMs: Math.min(catchUpMs(settings), MAX_GRACE_MS),
        lateMs: 0,
        ignoredFaults: { harmless: ['do', 'skew'], observers: ['client', 'commands'] },
      }),
    explain: explainMissingEvent,
    candidates: ['catch-up'],
  },
]
