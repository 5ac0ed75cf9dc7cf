// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.

import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { activityFold } from '../picture/activity.ts'
import { brokerFields, leaderLogIn } from '../protocol/broker/fields.ts'
import { consumerFields } from '../protocol/consumer/consumer.ts'
import { committedOffsetIn, groupFields } from '../protocol/controller/fields.ts'
import type { LogTrace } from '../protocol/trace.ts'
import { committedOffset, logOffset } from './walkthroughs/measurements.ts'

/** The keys of each partition's latest records, as the picture shows them. */
function keysByPartition({ nodes }: RunInstant): Set<unknown>[] {
  return [0, 1, 2].map((partition) => new Set(leaderLogIn(brokerFields.of(nodes.b1), partition)?.tail))
}

function hasEachKeyInOnePartition(now: RunInstant): boolean {
  const keys = keysByPartition(now).flatMap((partition) => [...partition])
  return keys.length >= 4 && new Set(keys).size === keys.length
}

const lag = ({ metrics }: RunInstant) => Number(metrics.lagRecords)
const peakLag = ({ metrics }: RunInstant) => Number(metrics.maxLagRecords)
const isIdle = ({ nodes }: RunInstant, consumer: string) => consumerFields.of(nodes[consumer]).assigned?.length === 0

export const figureChecks: FigureChecks = [
  [
    {
      says: 'the orders behind it are still there',
      holds: (end) => committedOffset(end, 'g1') >= 3 && logOffset(end, 'b1', 'start') === 0,
    },
  ],
  [
    { says: 'the records of one key always land in the same partition', holds: hasEachKeyInOnePartition },
    {
      says: 'One partition then receives everything',
      set: { hotKey: 100 },
      holds: ({ metrics }) => Number(metrics.imbalance) === 3,
    },
  ],
  [
    { says: 'fall behind and then catch up', holds: (end) => peakLag(end) >= 12 && lag(end) <= peakLag(end) / 2 },
    {
      says: 'the lag climbs higher',
      set: { requestRate: 8 },
      holds: (end, untouched) => peakLag(end) > 2 * peakLag(untouched) && end.metrics.recordsLost === 0,
    },
  ],
  [
    { says: 'Watch its lag grow', holds: (end) => lag(end) >= 25 },
    { says: 'Three consumers keep up easily', set: { consumers: 3 }, holds: (end) => lag(end) <= 6 },
    { says: 'a fourth gets no partition', set: { consumers: 4 }, holds: (end) => isIdle(end, 'c4') },
  ],
  [
    { says: 'that acknowledged record is lost', holds: ({ metrics }) => metrics.recordsLost === 1 },
    {
      says: 'sends the record again to the new leader, and nothing is lost',
      set: { acks: 'all' },
      holds: ({ metrics }) => metrics.recordsLost === 0 && metrics.recordsAcknowledged === metrics.recordsSent,
    },
  ],
  [
    {
      says: 'the leader stop acknowledging records',
      holds: ({ metrics }) => metrics.recordsAcknowledged === 1 && Number(metrics.recordsSent) > 5,
    },
    {
      says: 'the writes resume',
      set: { minInsyncReplicas: 1 },
      holds: ({ metrics }) => metrics.recordsAcknowledged === metrics.recordsSent,
    },
  ],
]

const partitionCount = ({ nodes }: RunInstant, id: string) => consumerFields.of(nodes[id]).assigned?.length
const hasSavedResult = ({ trace }: RunInstant) =>
  [...trace].some((event) => event.type === 'message.sent' && event.to === 'db')

export const answerChecks: AnswerChecks = [
  [
    { says: 'one consumer has two partitions', holds: (three) => partitionCount(three, 'c1') === 2 },
    // Both runs last 10 s.
    { says: 'grows by about 1 per second', holds: (three, four) => Math.abs(lag(three) - lag(four) - 10) <= 2 },
    { says: 'the lag stays small', holds: (_, four) => lag(four) <= 8 },
  ],
  [
    {
      says: 'takes over at offset 1',
      holds: (end) => partitionCount(end, 'c2') === 1 && committedOffset(end, 'g1') === 1,
    },
    { says: 'record 0 is never processed', holds: (end) => !hasSavedResult(end) },
    { says: 'The lag is zero', holds: (end) => lag(end) === 0 },
  ],
  [],
]

const lagOf = (now: RunInstant, group: string) =>
  [0, 1, 2].reduce(
    (sum, partition) =>
      sum +
      (leaderLogIn(brokerFields.of(now.nodes.b1), partition)?.end ?? 0) -
      committedOffsetIn(groupFields.of(now.nodes.controller), group, partition),
    0,
  )

/** The records that a group has passed over, each as `group.partition: offset`. */
function skippedIn({ trace }: RunInstant<LogTrace>): string[] {
  const { progress } = [...trace].reduce(activityFold.next, activityFold.start)
  return Object.entries(progress).flatMap(([reader, { skipped }]) => skipped.map((offset) => `${reader}: ${offset}`))
}

export const showMeChecks: ShowMeChecks<LogTrace> = {
  'at-most-once': [
    {
      says: 'Group A skips record 5 of Partition 0',
      holds: (end, unedited) => skippedIn(end).join() === 'g1.0: 5' && skippedIn(unedited).length === 0,
    },
  ],
  'group-falls-behind': [
    { says: 'Group A', holds: (end, unedited) => lagOf(end, 'g1') >= lagOf(unedited, 'g1') + 8 },
    { says: 'Group B keeps reading', holds: (end) => lagOf(end, 'g2') <= 5 },
  ],
}

export const linkChecks: LinkChecks = {
  'Open a run just after a consumer’s crash': (now) =>
    now.nodes.c2?.status === 'crashed' && String(openInstancesAt(now, 'controller')) === 'g1: Stable',
}
