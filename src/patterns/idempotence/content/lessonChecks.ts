// What the lesson says about its figures, and about the runs that its answers link to.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { type IdempotenceTrace, isReplayed, isRequest } from '../protocol/trace.ts'
import { balance, hasNewAddress, hasSucceeded, isDepositedOnce, isDepositedTwice } from './walkthroughs/measurements.ts'

type End = RunInstant<IdempotenceTrace>

const sentMessages = ({ trace }: End) =>
  [...trace].flatMap((event) => (event.type === 'message.sent' ? event.message : []))

const hasRetried = (end: End) => sentMessages(end).some(({ attempt }) => attempt === 2)
const hasReplayed = (end: End) => sentMessages(end).some((message) => !isRequest(message) && isReplayed(message))
const hasConflict = (end: End) => sentMessages(end).some(({ type }) => type === 'conflict')

export const figureChecks: FigureChecks<IdempotenceTrace> = [
  [{ says: 'Watch the balance', holds: (end) => isDepositedTwice(end) && hasSucceeded(end) }],
  [
    {
      says: 'The retry writes the same address',
      holds: (end) => hasRetried(end) && hasNewAddress(end),
    },
  ],
  [
    {
      says: 'recognizes the retry’s key and adds nothing',
      holds: (end) => hasReplayed(end) && isDepositedOnce(end),
    },
    { says: 'the deposit is made twice', set: { oneKey: false }, holds: isDepositedTwice },
  ],
  [
    { says: 'both copies arrive before the key is stored', holds: isDepositedTwice },
    {
      says: 'the second is turned away',
      set: { variant: 'together' },
      holds: (end) => hasConflict(end) && isDepositedOnce(end),
    },
  ],
]

export const answerChecks: AnswerChecks = [
  [
    {
      says: 'The response says €150',
      holds: ({ trace }) => [...trace].findLast((event) => event.type === 'operation.completed')?.value === 150,
    },
    { says: 'the account holds €180', holds: (end) => balance(end) === 180 },
  ],
  [
    { says: 'it applies the retry too', holds: isDepositedTwice },
    { says: 'the deposit is made once', holds: (_, atomic) => isDepositedOnce(atomic) },
  ],
  [{ says: 'confirms both and adds only €50', holds: (end) => end.metrics.ok === 2 && isDepositedOnce(end) }],
  [
    {
      says: 'the call times out, yet the balance is €150',
      holds: (maybe) => maybe.metrics.unknown === 1 && isDepositedOnce(maybe),
    },
    {
      says: 'the call succeeds and the balance is €250',
      holds: (_, atLeastOnce) => hasSucceeded(atLeastOnce) && balance(atLeastOnce) === 250,
    },
    {
      says: 'the call succeeds and the balance is €150',
      holds: (_maybe, _atLeastOnce, atMostOnce) => hasSucceeded(atMostOnce) && isDepositedOnce(atMostOnce),
    },
  ],
]

export const linkChecks: LinkChecks<IdempotenceTrace> = {
  'Open a run just after a conflict': (now) =>
    hasConflict(now) && String(openInstancesAt(now, 'service')) === 'k1: inProgress',
  'runs every copy': isDepositedTwice,
  'resends its stored response': (end) => hasReplayed(end) && isDepositedOnce(end),
}

export const showMeChecks: ShowMeChecks<IdempotenceTrace> = {
  'one-deposit': [
    { says: '€200 instead of €150', holds: (end, unedited) => isDepositedTwice(end) && isDepositedOnce(unedited) },
    { says: 'takes the retry for a new deposit', holds: (end) => hasRetried(end) && !hasReplayed(end) },
  ],
}
