// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { requestsSince } from '../../../pattern-parts/views/endedRequests.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LockingTrace } from '../protocol/trace.ts'
import { balancesOf, countWaits, hasDeadlocked, isViolated, victimsOf } from './conditions.ts'

export const figureChecks: FigureChecks<LockingTrace> = [
  [
    { says: 'the balance ends at €90', holds: (end) => balancesOf(end) === '90 110 110' },
    { says: 'the balance ends at €80', set: { holdLocks: true }, holds: (end) => balancesOf(end) === '80 110 110' },
  ],
  [
    { says: 'the arrows close a cycle', holds: (end) => hasDeadlocked(end) && countWaits(end) === 3 },
    {
      says: 'T3 is aborted, and all three commit',
      set: { handleDeadlocks: true },
      holds: (end) => victimsOf(end) === 'T3' && end.metrics.commits === 3,
    },
  ],
  [
    { says: 'T2 dies when it requests the lock of T1', holds: (end) => victimsOf(end) === 'T2' && hasDeadlocked(end) },
    {
      says: 'T2 is aborted before there is any cycle',
      set: { variant: 'woundWait' },
      holds: (end) => victimsOf(end) === 'T2' && !hasDeadlocked(end),
    },
  ],
  [
    {
      says: 'T3 is aborted for a cycle that never existed',
      holds: (end) => victimsOf(end) === 'T3' && !hasDeadlocked(end),
    },
    { says: 'there is no victim', set: { confirmCycles: true }, holds: (end) => victimsOf(end) === '' },
  ],
]

/** True if the run has only the two transfers of the question, and both commit after this one has been aborted. */
const abortsOnly = (victim: string, end: RunInstant<LockingTrace>) =>
  victimsOf(end) === victim && end.metrics.commits === 2 && balancesOf(end) === '100 100 100' && !end.nodes.cleo

export const answerChecks: AnswerChecks<LockingTrace> = [
  [],
  [
    { says: 'T2 dies when it requests A', holds: (waitDie) => abortsOnly('T2', waitDie) },
    { says: 'T2 is wounded', holds: (_, woundWait) => abortsOnly('T2', woundWait) && !hasDeadlocked(woundWait) },
    { says: 'T1 aborts', holds: (_, __, timeout) => abortsOnly('T1', timeout) },
  ],
  [
    { says: 'Neither is aborted', holds: (end) => victimsOf(end) === '' },
    {
      says: 'the waiter commits only after the client has restarted',
      holds: (end) => requestsSince(200, end).some(({ outcome, t }) => outcome === 'ok' && t > 3500 * US_PER_MS),
    },
  ],
]

export const showMeChecks: ShowMeChecks<LockingTrace> = {
  'cycle-across-sites': [
    { says: 'No.', holds: (end, unedited) => !hasDeadlocked(end) && hasDeadlocked(unedited) },
    {
      says: 'All three commit, but T2 was aborted without being deadlocked',
      holds: (end) => end.metrics.commits === 3 && victimsOf(end) === 'T2' && isViolated(end, 'victims-deadlocked'),
    },
  ],
}

export const linkChecks: LinkChecks = {
  'Open a run just after its victim aborts': ({ nodes }) => nodes.cleo?.state === 'aborted',
}
