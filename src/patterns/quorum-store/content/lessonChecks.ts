// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { versionsOn } from '../protocol/fields.ts'
import { countCopies, lastRead, successesOf } from './walkthroughs/measurements.ts'

const staleShare = ({ metrics }: RunInstant) => Number(metrics.staleReadRate)

/** True if each of the three replicas has this many values for x. */
const allKeep = ({ nodes }: RunInstant, count: number) =>
  ['r1', 'r2', 'r3'].every((node) => versionsOn(nodes[node], 'x').length === count)

export const figureChecks: FigureChecks = [
  [
    {
      says: 'the write succeeds as soon as two replicas have stored it',
      holds: (end) => successesOf(end, 'client') === 1 && countCopies(end, 7) === 2,
    },
    {
      says: 'the write times out. Notice that it is not rolled back',
      set: { W: 3 },
      holds: (end) => end.metrics.putsUnknown === 1 && countCopies(end, 7) === 2,
    },
  ],
  [
    { says: 'so it returns 7', holds: (end) => lastRead(end) === 7 && countCopies(end, 5) === 1 },
    { says: 'the client gets 5', set: { R: 1 }, holds: (end) => lastRead(end) === 5 && end.metrics.staleReads === 1 },
  ],
  [
    {
      says: 'replaces the old value of Replica 3 soon after that replica restarts',
      holds: (end) => countCopies(end, 7) === 3 && end.metrics.hintsHandedOver === 1 && end.metrics.readRepairs === 0,
    },
    {
      says: 'keeps its old value until the read at the end repairs it',
      set: { hintedHandoff: false },
      holds: (end) => countCopies(end, 7) === 3 && end.metrics.hintsStored === 0 && end.metrics.readRepairs === 1,
    },
  ],
  [
    { says: 'more than half of the reads are stale', holds: (end) => staleShare(end) > 0.5 },
    { says: 'no read is stale', set: { R: 3 }, holds: (end) => end.metrics.staleReadRate === 0 },
    { says: 'stale reads become rare', set: { fanOut: 'all' }, holds: (end) => staleShare(end) < 0.1 },
  ],
  [
    {
      says: 'The write succeeds on one side, and the read returns the old value on the other',
      holds: (end) => successesOf(end, 'client') === 1 && lastRead(end) === 1 && end.metrics.staleReads === 1,
    },
    {
      says: 'the write fails instead. The read still returns 1',
      set: { quorum: 'strict' },
      holds: (end) => end.metrics.putsUnknown === 1 && lastRead(end) === 1 && end.metrics.staleReads === 0,
    },
  ],
  [
    {
      says: 'Each replica keeps both values, and the read returns both',
      holds: (end) => allKeep(end, 2) && Array.isArray(lastRead(end)),
    },
    {
      says: 'Both writes are still acknowledged, but only one value survives',
      set: { conflict: 'lww' },
      holds: (end) => allKeep(end, 1) && end.metrics.putsUnknown === 0 && successesOf(end, 'client2') === 1,
    },
  ],
]

export const answerChecks: AnswerChecks = [
  [
    {
      says: 'a read succeeds but a write times out',
      holds: (end) => successesOf(end, 'client') === 2 && lastRead(end) === 7 && end.metrics.putsUnknown === 1,
    },
  ],
  [
    {
      says: 'and returns 1',
      holds: (end) =>
        lastRead(end) === 1 && end.claims.linearizable?.verdict === 'violated' && end.metrics.staleReads === 0,
    },
  ],
  [
    {
      says: 'both writes succeed. Neither read is stale',
      holds: (end) => end.metrics.ok === 4 && lastRead(end) === null && end.metrics.staleReads === 0,
    },
  ],
]

export const showMeChecks: ShowMeChecks = {
  'read-finds-the-write': [
    { says: 'returns the old value, 5', holds: (end) => lastRead(end) === 5 && end.metrics.staleReads === 1 },
  ],
  'quorums-and-a-crash': [
    { says: 'it times out', holds: ({ metrics }) => metrics.putsUnknown === 1 },
    { says: 'both of them keep the new value', holds: (end) => countCopies(end, 7) === 2 },
  ],
}

export const linkChecks: LinkChecks = {
  'Open that run during the repair': (now) =>
    /read \d+: repairing$/.test(String(openInstancesAt(now, 'r4', 'done', 'answered'))),
}
