// The metrics of a run: throughput, lost records, lag and duplicates.
import { US_PER_MS, US_PER_S } from '../../../sim/time.ts'
import type { NodeContext, TraceEvent } from '../../../sim/trace.ts'
import type { LogSettings } from '../parameters.ts'
import { brokerFields, leaderLogsIn, leadershipsIn } from '../protocol/broker/fields.ts'
import { CONTROLLER, DATABASE, groupsOf } from '../protocol/config.ts'
import { databaseFields } from '../protocol/consumer/database.ts'
import { groupFields, stableGenerationIn } from '../protocol/controller/fields.ts'
import type { Write } from '../protocol/messages.ts'
import type { LogTrace } from '../protocol/trace.ts'
import { lagOf, NO_LAGS, nextLags } from './lags.ts'
import { lostRecordsFold } from './lostRecords.ts'
import { addWrite, type WrittenRecords } from './writtenRecords.ts'

class Tally {
  sent = 0
  acked = 0
  failed = 0
  ackMs = 0
  written = 0
  again = 0
  leaderChanges = 0
  maxLag = 0
  maxLagMs = 0
  lags = NO_LAGS
  readonly sentAt = new Map<number, number>()
  /** By partition, the latest leader epoch. */
  readonly epochs = new Map<string, number>()
  readonly ends = new Map<string, number>()
  /** The batches that were written, and the generations that began. Each counts once, however often it is repeated. */
  readonly writes = new Set<string>()
  readonly generations = new Set<string>()
  writtenRecords: WrittenRecords = {}
  /** The new records that were written at an offset that their group had already used. */
  reused = 0
  /** By group, the rows that the database counts as duplicates, which it recognizes by their offsets. */
  readonly rows = new Map<string, number>()
}

/**
 * `recordsLost` counts acknowledged records that are missing from a later leader's log, and is null with acks=0.
 * `recordsReprocessed` counts records that a group processed again, and `duplicateRows` counts those that the database
 * stored twice. `recordsDiscarded` counts new records that an idempotent consumer's database took for duplicates, because
 * their offsets were reused. `imbalance` is the size of the largest partition divided by the mean.
 */
export function metrics(trace: Iterable<TraceEvent<LogTrace>>, untilUs: number, settings: LogSettings) {
  const tally = new Tally()
  const groups = groupsOf(settings)
  const lostRecords = lostRecordsFold(settings)
  let [lost, id] = [lostRecords.start, 0]
  for (const event of trace) {
    count(tally, event, groups)
    lost = lostRecords.next(lost, event, id++)
  }
  const ends = [...tally.ends.values()]
  const total = ends.reduce((sum, end) => sum + end, 0)
  const rowsAtKnownOffsets = [...tally.rows.values()].reduce((sum, again) => sum + again, 0)
  const seconds = untilUs / US_PER_S
  return {
    recordsSent: tally.sent,
    recordsAcknowledged: tally.acked,
    recordsGivenUp: tally.failed,
    recordsLost: settings.acks === '0' ? null : lost.count,
    recordsProcessed: tally.written,
    recordsReprocessed: tally.again,
    duplicateRows: Math.max(0, rowsAtKnownOffsets - tally.reused),
    recordsDiscarded: settings.idempotentConsumer ? tally.reused : 0,
    acknowledgedPerSecond: tally.acked / seconds,
    processedPerSecond: tally.written / seconds,
    ackLatencyMs: tally.acked === 0 ? null : tally.ackMs / tally.acked,
    maxLagRecords: tally.maxLag,
    maxLagMs: tally.maxLagMs,
    lagRecords: groups.reduce((sum, group) => sum + lagOf(tally.lags, group).total, 0),
    imbalance: total === 0 ? null : (Math.max(...ends) * settings.partitions) / total,
    leaderChanges: tally.leaderChanges,
    rebalances: tally.generations.size,
  }
}

function count(tally: Tally, event: TraceEvent<LogTrace>, groups: readonly string[]): void {
  switch (event.type) {
    case 'operation.invoked':
      tally.sent += 1
      tally.sentAt.set(event.id, event.t)
      return
    case 'operation.completed': {
      if (event.outcome === 'ok') {
        tally.acked += 1
        tally.ackMs += (event.t - (tally.sentAt.get(event.id) ?? event.t)) / US_PER_MS
      } else tally.failed += 1
      tally.sentAt.delete(event.id)
      return
    }
    case 'message.delivered':
      if (event.message.type === 'WRITE') countWrite(tally, event.from, event.message)
      return
    case 'node.context':
      countContext(tally, event, groups)
  }
}

// A retried write does not count as processing the batch again.
function countWrite(tally: Tally, from: string, write: Write): void {
  if (tally.writes.has(`${from} ${write.batch}`)) return
  tally.writes.add(`${from} ${write.batch}`)
  const { written, repeated, reused } = addWrite(tally.writtenRecords, write)
  tally.writtenRecords = written
  tally.written += write.records.length
  tally.again += repeated.length
  tally.reused += reused.length
}

function countContext(tally: Tally, event: NodeContext, groups: readonly string[]): void {
  for (const [partition, leader] of leadershipsIn(brokerFields.changedBy(event))) {
    if (leader.epoch <= (tally.epochs.get(partition) ?? 0)) continue
    tally.epochs.set(partition, leader.epoch)
    tally.leaderChanges += 1
  }
  for (const [partition, { end }] of leaderLogsIn(brokerFields.changedBy(event))) tally.ends.set(partition, end)
  for (const group of groups) {
    const generation = event.node === CONTROLLER ? stableGenerationIn(groupFields.changedBy(event), group) : undefined
    if (generation !== undefined) tally.generations.add(`${group} ${generation}`)
    const table = event.node === DATABASE ? databaseFields.changedBy(event)[group] : undefined
    if (table) tally.rows.set(group, table.again)
  }
  const lags = nextLags(tally.lags, event, groups)
  if (lags === tally.lags) return
  tally.lags = lags
  for (const group of groups) {
    const { total, since } = lagOf(lags, group)
    tally.maxLag = Math.max(tally.maxLag, total)
    if (since !== null) tally.maxLagMs = Math.max(tally.maxLagMs, (event.t - since) / US_PER_MS)
  }
}
