// What the status reads: the controller's decisions, and the broker that acts as each partition's leader.

import type { Present } from '../../../../pattern-api/status.ts'
import { withoutKey } from '../../../../pattern-parts/node/records.ts'
import { describeMissing, findNoReply, membersOf } from '../../../../pattern-parts/status/obstacles.ts'
import { largestGroup } from '../../../../pattern-parts/status/quorum.ts'
import { findStrain } from '../../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../../sim/replay/traceFold.ts'
import type { MessageSent, NodeContext, TraceEvent } from '../../../../sim/trace.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import type { LogSettings } from '../../parameters.ts'
import { nextWatermark } from '../../picture/copies.ts'
import { type LostRecords, lostRecordsFold } from '../../picture/lostRecords.ts'
import { type SkippedRecords, skippedRecordsFold } from '../../picture/skippedRecords.ts'
import { brokerFields, leaderLogsIn, leadershipIn } from '../../protocol/broker/fields.ts'
import { CONTROLLER, configOf, replicasOf } from '../../protocol/config.ts'
import { CLUSTER_KEY } from '../../protocol/controller/context.ts'
import { clusterFields } from '../../protocol/controller/fields.ts'
import type { LogTrace } from '../../protocol/trace.ts'

/** The controller shows nothing while it is down, but its decisions still hold. */
export interface Decided {
  readonly cluster: ReturnType<typeof clusterFields.changedBy>
  /** By partition, the high watermark that the picture draws. */
  readonly watermarks: Readonly<Record<string, number>>
  readonly lost: LostRecords
  readonly skipped: SkippedRecords
  /** By node whose disk was damaged, the number of its restarts since. It forgets its data at the first. */
  readonly restarts: Readonly<Record<string, number>>
  /** By client, then by partition, the broker to which it last sent a write or a fetch. */
  readonly contacts: Readonly<Record<string, Readonly<Record<string, string>>>>
}

export function decidedFold(settings: LogSettings): TraceFold<Decided, LogTrace> {
  const [lostRecords, skippedRecords] = [lostRecordsFold(settings), skippedRecordsFold(settings)]
  return {
    start: {
      cluster: {},
      watermarks: {},
      lost: lostRecords.start,
      skipped: skippedRecords.start,
      restarts: {},
      contacts: {},
    },
    next(before, event, id) {
      if (event.type === 'message.sent') return withContact(before, event)
      const lost = lostRecords.next(before.lost, event, id)
      const skipped = skippedRecords.next(before.skipped, event, id)
      const restarts = nextRestarts(before.restarts, event)
      const isSame = lost === before.lost && skipped === before.skipped && restarts === before.restarts
      const state = isSame ? before : { ...before, lost, skipped, restarts }
      return event.type === 'node.context' ? withFields(state, event) : state
    },
  }
}

function withFields(before: Decided, event: NodeContext): Decided {
  if (event.node === CONTROLLER) return { ...before, cluster: { ...before.cluster, ...clusterFields.changedBy(event) } }
  let { watermarks } = before
  for (const [partition, log] of leaderLogsIn(brokerFields.changedBy(event)))
    watermarks = { ...watermarks, [partition]: nextWatermark(watermarks[partition], log) }
  return watermarks === before.watermarks ? before : { ...before, watermarks }
}

/** Of the controller's disk, only the record of its decisions matters. */
function nextRestarts(restarts: Decided['restarts'], event: TraceEvent<LogTrace>): Decided['restarts'] {
  if (!('node' in event) || event.node === undefined) return restarts
  const count = restarts[event.node]
  if (event.type === 'node.restarted' && count !== undefined) return { ...restarts, [event.node]: count + 1 }
  if (event.type === 'disk.synced' && count === 0 && event.keys.includes(CLUSTER_KEY))
    return withoutKey(restarts, CONTROLLER)
  if (event.type !== 'disk.lost' && event.type !== 'disk.corrupted') return restarts
  return event.node !== CONTROLLER || event.keys.includes(CLUSTER_KEY) ? { ...restarts, [event.node]: 0 } : restarts
}

function withContact(before: Decided, { from, to, message }: MessageSent<LogTrace>): Decided {
  const fetched = message.type === 'FETCH' && message.boot === null ? Object.keys(message.partitions) : []
  const partitions = message.type === 'PRODUCE' ? [message.partition] : fetched
  const known = before.contacts[from]
  if (partitions.every((partition) => known?.[partition] === to)) return before
  const moved = Object.fromEntries(partitions.map((partition) => [partition, to]))
  return { ...before, contacts: { ...before.contacts, [from]: { ...known, ...moved } } }
}

export interface Partition {
  readonly index: number
  readonly replicas: readonly string[]
  /** The running brokers that act as its leader, latest first. All but the first have been replaced. */
  readonly acting: readonly { readonly id: string; readonly isr: readonly string[] }[]
  /** The latest ISR, and the leader that the controller has chosen. */
  readonly isr: readonly string[]
  readonly chosen: string | null
  /** The brokers that the controller may elect. */
  readonly eligible: readonly string[]
}

export function survey(present: Present<Decided, LogTrace>, settings: LogSettings) {
  const config = configOf(settings)
  const brokers = membersOf(present, 'broker')
  const partitions = Array.from({ length: config.partitions }, (_, index): Partition => {
    const replicas = replicasOf(index, brokers, config.replicationFactor)
    const { leader = replicas[0] ?? null, isr = replicas, elr = [] } = present.folded.cluster[`part${index}`] ?? {}
    const acting = replicas
      .filter(present.isRunning)
      .flatMap((id) => {
        const leadership = leadershipIn(brokerFields.of(present.nodes[id]), index)
        return leadership ? { id, ...leadership } : []
      })
      .sort((a, b) => b.epoch - a.epoch)
    const eligible = config.uncleanElection || isr.length + elr.length === 0 ? replicas : [...isr, ...elr]
    return { index, replicas, acting, isr: acting[0]?.isr ?? isr, chosen: leader, eligible }
  })
  const [producers, consumers] = [membersOf(present, 'producer'), membersOf(present, 'consumer')]
  const hasController = [...brokers, ...consumers].some((id) => present.canTalk(id, CONTROLLER))
  const strain = findStrain(present, Object.keys(present.nodes))
  return { ...present, hasController, strain, settings, config, brokers, producers, consumers, partitions }
}

export type Now = ReturnType<typeof survey>

/** The replaced leader of this partition that the client still uses, and that still responds to it. */
export function findDeposed(
  { folded, canTalk }: Now,
  { index, acting }: Partition,
  client: string,
): string | undefined {
  return acting.slice(1).find(({ id }) => id === folded.contacts[client]?.[index] && canTalk(client, id))?.id
}

/** Names the brokers that are missing, or else a broken link within the cluster. */
export function describeCluster(now: Now): LocalizedText | undefined {
  const { brokers } = now
  const connected = largestGroup(now, brokers)
  const missing = brokers.filter((id) => !connected.includes(id))
  if (missing.length > 0) return describeMissing(now, missing, brokers.length, { en: 'brokers', fr: 'brokers' })
  return brokers.flatMap((from) => [...brokers, CONTROLLER].flatMap((to) => findNoReply(now, from, to) ?? []))[0]
}
