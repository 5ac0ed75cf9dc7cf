// The claims of leader-follower replication: durability, and two session guarantees.

import { explainWrongRead } from '../../../pattern-parts/accounts/wrongRead.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { AccessOf } from '../../../sim/history/calls.ts'
import { monotonicReads } from '../../../sim/history/monotonicReads.ts'
import { readYourWrites } from '../../../sim/history/staleReads.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { ReplicationSettings } from '../parameters.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'
import { explainLostWrite, findStaleReplica, type ReplicationViolation } from './accounts.ts'
import { acknowledgedWritesSurvive } from './durability.ts'

const accessOf: AccessOf<ReplicationTrace> = ({ type, key: requested, value: written = null }, value) => {
  const key = String(requested ?? 'x')
  if (type === 'put') return { kind: 'write', key, value: written }
  return { kind: 'read', key, values: value === null ? [] : [value] }
}

/** True if a failover loses no write that was acknowledged or read. */
const isFailoverLossless = ({ promoteLatest, waitFor }: ReplicationSettings, variant: string) =>
  variant === 'sync' && promoteLatest && waitFor !== 'write'

/** Requests per second. Above this, writes may queue for the leader's disk, and the monitor's probes queue behind them. */
const MAX_STABLE_RATE = 500

/** True if no failover can occur: no fault hits the leader, the monitor or the network, and heartbeats return in time. */
function isLeaderStable(settings: ReplicationSettings, interventions: readonly Intervention[]): boolean {
  const sparesLeader = (intervention: Intervention) =>
    'node' in intervention
      ? intervention.node !== 'leader' && intervention.node !== 'monitor'
      : intervention.kind === 'ask' || intervention.kind === 'traffic'
  const peakRate = interventions.reduce(
    (rate, intervention) => (intervention.kind === 'traffic' ? rate * Math.max(1, intervention.factor) : rate),
    settings.requestRate,
  )
  const respondsInTime = 4 * maxLatencyMs(settings) < settings.failoverAfter && peakRate <= MAX_STABLE_RATE
  return respondsInTime && interventions.every(sparesLeader)
}

const explainStaleRead =
  ({ prefersReads = false } = {}) =>
  (violation: ReplicationViolation) =>
    explainWrongRead(violation, accessOf, {
      prefersReads,
      findCauses: (anomaly) => findStaleReplica(violation, anomaly),
    })

const SESSION_GUARANTEE = {
  kind: 'safety',
  assumes: {
    en: 'Followers forward stale reads to the leader, and no failover loses a write.',
    fr: 'Les followers redirigent les lectures obsolètes vers le leader, et aucun failover ne fait perdre d’écriture.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  promised: (settings: ReplicationSettings, variant: string, interventions: readonly Intervention[]) =>
    settings.readFromLeader &&
    ((settings.rewind && isFailoverLossless(settings, variant)) || isLeaderStable(settings, interventions)),
  candidates: ['forward-reads'],
} as const

export const claims: readonly Claim<ReplicationSettings>[] = [
  {
    id: 'acked-survives-failover',
    kind: 'safety',
    title: { en: 'Durability across failover', fr: 'Durabilité en cas de failover' },
    sentence: {
      en: 'The current leader has every write that was acknowledged to a client.',
      fr: 'Le leader actuel possède toutes les écritures qui ont été acquittées.',
    },
    assumes: {
      en: 'Replication is synchronous, followers confirm a write only once it is on disk, and the most up-to-date server is promoted.',
      fr: 'La réplication est synchrone, les followers ne confirment une écriture qu’une fois celle-ci sur disque, et le serveur le plus à jour est promu.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'saved-and-gone',
    candidates: ['semi-sync'],
    promised: isFailoverLossless,
    monitor: () => acknowledgedWritesSurvive,
    explain: explainLostWrite,
  },
  {
    ...SESSION_GUARANTEE,
    id: 'read-your-writes',
    title: { en: 'Read-your-writes consistency', fr: 'Lecture de ses écritures (read-your-writes)' },
    sentence: {
      en: 'Once a client’s write is acknowledged, its reads return that value or a newer one.',
      fr: 'Une fois son écriture acquittée, un client lit toujours cette valeur ou une plus récente.',
    },
    counterexample: 'where-is-my-comment',
    monitor: () => readYourWrites(accessOf),
    explain: explainStaleRead(),
  },
  {
    ...SESSION_GUARANTEE,
    id: 'monotonic-reads',
    title: { en: 'Monotonic reads', fr: 'Lectures monotones' },
    sentence: {
      en: 'Once a client has read a value, it never reads an older one.',
      fr: 'Après avoir lu une valeur, un client n’en lit jamais une plus ancienne.',
    },
    counterexample: 'back-in-time',
    monitor: () => monotonicReads(accessOf),
    explain: explainStaleRead({ prefersReads: true }),
  },
]
