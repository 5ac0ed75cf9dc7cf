// The claims of a sharded store: reads find every existing key and its latest value, even during a rebalancing.

import { utilization } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { operationsSucceed } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { AccessOf } from '../../../sim/history/calls.ts'
import { linearizabilityMonitor } from '../../../sim/history/linearizable.ts'
import type { Json } from '../../../sim/json.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { ShardingSettings } from '../parameters.ts'
import { initialKeys } from '../protocol/cluster.ts'
import type { Request, ShardingTrace } from '../protocol/trace.ts'
import { explainFailedRequest, explainMissingKey, explainOutdatedRead } from './accounts.ts'

interface KeyHistory {
  /** A put or a read has shown that the key exists, and no delete can have taken effect since. */
  readonly exists: boolean
  /** Deletes invoked so far, and those of them that have not succeeded and so may still take effect. */
  readonly deletes: number
  readonly openDeletes: number
}

interface Existence {
  readonly keys: PersistentMap<KeyHistory>
  /** By operation: its invocation (a trace event), and its key's history at that time. */
  readonly open: SortedMap<{
    readonly id: number
    readonly type: Request['type']
    readonly key: string
    readonly before: KeyHistory
  }>
  readonly isExercised: boolean
}

/** A read returns nothing for a key that certainly existed during the whole read. */
function reachabilityMonitor(settings: ShardingSettings) {
  const initial = new Set(initialKeys(settings))
  const historyOf = ({ keys }: Existence, key: string) =>
    lookUp(keys, key) ?? { exists: initial.has(key), deletes: 0, openDeletes: 0 }
  const start = { keys: EMPTY, open: SortedMap.EMPTY, isExercised: false }
  const monitor = safetyMonitor<Existence, ShardingTrace>(start, (state, event, id, violate) => {
    if (event.type === 'operation.invoked') {
      const { type } = event.operation
      const key = String(event.operation.key)
      const before = historyOf(state, key)
      const open = state.open.set(event.id, { id, type, key, before })
      if (type !== 'delete') return { ...state, open }
      const deleted = { exists: false, deletes: before.deletes + 1, openDeletes: before.openDeletes + 1 }
      return { ...state, open, keys: put(state.keys, key, deleted) }
    }
    const call = event.type === 'operation.completed' && state.open.get(event.id)
    if (!call) return state
    const { type, key, before } = call
    const now = historyOf(state, key)
    const closed = { ...state, open: state.open.delete(event.id) }
    if (event.outcome !== 'ok') return closed
    if (type === 'delete')
      return { ...closed, keys: put(state.keys, key, { ...now, openDeletes: now.openDeletes - 1 }) }
    if (before.openDeletes > 0 || now.deletes > before.deletes) return closed
    if (before.exists && event.value === null) violate(call.id, id)
    const keys = now.exists || event.value === null ? state.keys : put(state.keys, key, { ...now, exists: true })
    return { ...closed, keys, isExercised: state.isExercised || (type === 'get' && before.exists) }
  })
  return exercisedBy((_, { state }) => state.isExercised, monitor)
}

/** No user can write this value. */
const MISSING: Json = []

/** Every key is a register. The checker's registers start empty, so a key's initial state is mapped to null. */
function registers(settings: ShardingSettings): AccessOf<ShardingTrace> {
  const initial = new Set(initialKeys(settings))
  return ({ type, key: asked, value: written = null }, read) => {
    const key = String(asked)
    const state = type === 'get' ? read : type === 'put' ? written : null
    const value = !initial.has(key) ? state : state === 0 ? null : (state ?? MISSING)
    return type === 'get' ? { kind: 'read', key, values: value === null ? [] : [value] } : { kind: 'write', key, value }
  }
}

const REDIRECTS_ON: LocalizedText = { en: 'Redirects are on.', fr: 'Les redirections sont activées.' }

export const claims: readonly Claim<ShardingSettings>[] = [
  {
    id: 'key-is-found',
    kind: 'safety',
    title: { en: 'Key reachability during rebalancing', fr: 'Accès aux clés pendant le rééquilibrage' },
    sentence: {
      en: 'A read never returns “not found” for a key that exists, even while the key is migrating.',
      fr: 'Si une clé existe, toute lecture la trouve, même pendant sa migration.',
    },
    assumes: REDIRECTS_ON,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'not-there-yet',
    promised: ({ redirects }) => redirects,
    monitor: reachabilityMonitor,
    explain: explainMissingKey,
  },
  {
    id: 'newest-is-read',
    kind: 'safety',
    title: { en: 'Linearizability', fr: 'Linéarisabilité' },
    sentence: {
      en: 'A read returns the latest value written to the key, whichever shard stores it.',
      fr: 'Une lecture renvoie la dernière valeur écrite pour la clé, quel que soit le shard qui la stocke.',
    },
    assumes: {
      en: 'Redirects are on, and the network does not duplicate messages. If a write arrived twice, a shard could reject one copy and apply the other. The client could then receive an error, even though the value had changed.',
      fr: 'Les redirections sont activées, et le réseau ne duplique pas les messages. Si une écriture arrivait en double, le shard pourrait rejeter un exemplaire et appliquer l’autre. Le client croirait alors à tort que son écriture a échoué.',
    },
    tolerates: ALL_BUT_DISK_LOSS.filter((kind) => kind !== 'duplicate'),
    counterexample: 'not-there-yet',
    promised: ({ redirects }) => redirects,
    monitor: (settings) => linearizabilityMonitor(registers(settings)),
    explain: (violation: Violation<ShardingSettings, ShardingTrace>) =>
      explainOutdatedRead(violation, registers(violation.settings)),
  },
  operationsSucceed<ShardingSettings>({
    assumes: {
      en: 'Each shard is fast enough to handle twice the traffic of the whole cluster, and can queue at least 8 requests. A request at the back of a full queue is still served before it times out. Shards that are migrating keys need even more spare capacity.',
      fr: 'Chaque shard est assez rapide pour traiter le double du trafic de tout le cluster, et sa file a au moins 8 places. Même la dernière requête d’une file pleine est traitée avant son timeout. Les shards qui migrent des clés ont besoin d’une marge encore plus grande.',
    },
    counterexample: 'hot-key',
    // If the other shards leave, one shard ends up with every key.
    promised: (settings, _, interventions) => {
      const [maxLoad, longestWait] = interventions.some(({ kind }) => kind === 'do') ? [0.3, 24] : [0.5, 8]
      return (
        utilization(settings) < maxLoad &&
        settings.queue >= 8 &&
        settings.callTimeout > 4 * maxLatencyMs(settings) + longestWait * settings.serviceTime &&
        !interventions.some(({ kind }) => kind === 'traffic')
      )
    },
    recoveryMs: (settings) => 2 * settings.callTimeout,
    withinMs: (settings) => 4 * settings.callTimeout,
    explain: explainFailedRequest,
    candidates: ['more-workers'],
  }),
]
