// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'
import { balanceOf, bothBanksAre, lockOn, stateOf } from './walkthroughs/measurements.ts'

const hasBalances = (now: RunInstant, a: number, b: number) => balanceOf(now, 'a') === a && balanceOf(now, 'b') === b

const countLockedBy = (now: RunInstant, transfer: string) =>
  [...'abc'].filter((account) => lockOn(now, account) === transfer).length

const countAcks = ({ trace }: RunInstant<TwoPhaseTrace>) =>
  [...trace].filter((event) => event.type === 'message.sent' && event.message.type === 'ACK').length

export const figureChecks: FigureChecks<TwoPhaseTrace> = [
  [
    {
      says: 'the money moves only in the second',
      holds: (end) => hasBalances(end, 900, 1100) && end.metrics.doubtMs === 50,
    },
    {
      says: 'neither balance changes',
      press: 'do p2 voteAbort at 50ms',
      holds: (end) => bothBanksAre('aborted')(end) && hasBalances(end, 1000, 1000),
    },
  ],
  [
    { says: 'it finishes the transfer when it restarts', holds: (end) => hasBalances(end, 900, 1100) },
    {
      says: '€100 disappears',
      set: { decisionLog: false },
      holds: (end) => stateOf(end, 'p2') === 'aborted' && hasBalances(end, 900, 1000),
    },
  ],
  [
    {
      says: 'the padlocks stay shut',
      holds: (end) => countLockedBy(end, 't2') === 3,
    },
    {
      says: 't2 aborts when the banks next ask about it',
      press: 'restart coordinator at 600ms',
      holds: (end) => countLockedBy(end, 't2') === 0 && hasBalances(end, 800, 1100),
    },
  ],
  [
    {
      says: 'Bank B asks Bank A, and commits too',
      holds: (end) => stateOf(end, 'coordinator') === 'crashed' && hasBalances(end, 900, 1100),
    },
    { says: 'Bank B stays blocked', set: { cooperativeTermination: false }, holds: (end) => lockOn(end, 'b') === 't1' },
  ],
  [
    {
      says: 'the last one has waited too long and aborts',
      holds: ({ metrics }) => metrics.committed === 4 && metrics.aborted === 1,
    },
    {
      says: 'all five commit',
      set: { lockTimeout: 250 },
      holds: (end) => end.metrics.committed === 5 && countLockedBy(end, 't5') === 0,
    },
  ],
  [
    { says: 'Bank A acknowledge the abort', holds: (end) => bothBanksAre('aborted')(end) && countAcks(end) === 1 },
    {
      says: 'the last message disappears',
      set: { variant: 'presumed-abort' },
      holds: (end) => bothBanksAre('aborted')(end) && countAcks(end) === 0,
    },
  ],
]

/** The time from the first vote to the first arrival of the decision, both of which are at the nearest bank. */
function nearestDoubtMs({ trace }: RunInstant<TwoPhaseTrace>): number {
  const events = [...trace]
  const vote = events.find((event) => event.type === 'message.sent' && event.message.type === 'VOTE_COMMIT')
  const decision = events.find((event) => event.type === 'message.delivered' && event.message.type === 'GLOBAL_COMMIT')
  return (Number(decision?.t) - Number(vote?.t)) / US_PER_MS
}

export const answerChecks: AnswerChecks<TwoPhaseTrace> = [
  [{ says: 'Bank A is in doubt for 145 ms', holds: (end) => nearestDoubtMs(end) === 145 }],
  [
    { says: 'Bank A commits', holds: (yes) => stateOf(yes, 'p1') === 'committed' },
    { says: 'Bank A aborts', holds: (_, no) => stateOf(no, 'p1') === 'aborted' },
    { says: 'real 2PC makes it wait', holds: (...ends) => ends.every((end) => lockOn(end, 'b') === 't1') },
  ],
  [
    { says: 'aborts in the first case', holds: (early) => stateOf(early, 'p1') === 'aborted' },
    { says: 'commits in the second', holds: (_, late) => stateOf(late, 'p1') === 'committed' },
    { says: 'Bank A stays locked in neither', holds: (...ends) => ends.every((end) => lockOn(end, 'a') === null) },
  ],
]

export const linkChecks: LinkChecks<TwoPhaseTrace> = {
  'Open that run while the banks are in doubt': (now) =>
    String(openInstancesAt(now, 'p1', 'committed')) === '2: prepared' && stateOf(now, 'coordinator') === 'crashed',
}

export const showMeChecks: ShowMeChecks<TwoPhaseTrace> = {
  'commit-then-block': [
    { says: 'It aborts', holds: bothBanksAre('aborted') },
    {
      says: 'unlock their accounts',
      holds: (end, unedited) => countLockedBy(end, 't2') === 0 && countLockedBy(unedited, 't2') === 3,
    },
    {
      says: 'no money moves',
      holds: (end, unedited) => [...'abc'].every((account) => balanceOf(end, account) === balanceOf(unedited, account)),
    },
  ],
}
