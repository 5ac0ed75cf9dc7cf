// What the lesson says about its figures.

import type { FigureChecks } from '../../../pattern-api/figureCheck.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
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
