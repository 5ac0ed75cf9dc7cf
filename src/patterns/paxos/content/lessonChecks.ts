// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { acceptorFields } from '../protocol/acceptor.ts'
import type { PaxosTrace } from '../protocol/trace.ts'
import { hasChosen, hasLearned, hasReturned } from './walkthroughs/measurements.ts'

const countHolders = ({ nodes }: RunInstant, value: string | null) =>
  Object.values(nodes).filter((node) => acceptorFields.of(node).acceptedValue === value).length

/** Proposer 2 has returned this value, and no other is chosen. */
const endsWith = (value: string) => (end: RunInstant) => hasChosen(1)(end) && hasReturned('p2', value)(end)

const choosesBoth = (end: RunInstant) => hasChosen(2)(end) && hasReturned('p2', 'B')(end)

export const figureChecks: FigureChecks = [
  [
    {
      says: 'is chosen as soon as two of the three accept it',
      holds: (end) => hasLearned('A')(end) && hasChosen(1)(end),
    },
    {
      says: 'A is still chosen',
      press: 'crash a1 at 0s',
      holds: (end) => hasLearned('A')(end) && countHolders(end, 'A') === 2,
    },
  ],
  [
    { says: 'takes the place of B', holds: endsWith('A') },
    { says: 'B is chosen as well as A', set: { adoptValue: false }, holds: choosesBoth },
  ],
  [
    {
      says: 'The ballot numbers keep rising, and every value is rejected',
      holds: (end) => Number(end.metrics.ballots) >= 6 && countHolders(end, null) === 2,
    },
    { says: 'Proposer 2 has time to get B chosen', set: { randomBackoff: true }, holds: endsWith('B') },
    { says: 'and adopts B', set: { randomBackoff: true }, holds: hasReturned('p1', 'B') },
  ],
  [
    { says: 'crashes and restarts, but still reports A', holds: endsWith('A') },
    { says: 'B is chosen too', set: { persistAcceptor: false }, holds: choosesBoth },
  ],
  [
    { says: 'leaves the way open for B', holds: endsWith('B') },
    { says: 'A is chosen instead', press: 'restart a1 at 480ms', holds: endsWith('A') },
  ],
  [
    { says: 'learns A, just before B is chosen', holds: (end) => hasLearned('A')(end) && endsWith('B')(end) },
    { says: 'it learns B', set: { countPerBallot: true }, holds: hasLearned('B') },
  ],
]

const sentMessages = ({ trace }: RunInstant<PaxosTrace>) =>
  [...trace].flatMap((event) => (event.type === 'message.sent' ? [event.message] : []))

/** The time from the proposal, at 100 ms, to a message's first delivery. Rounding to 10 ms removes the disk writes. */
function arrivalMs({ trace }: RunInstant<PaxosTrace>, type: PaxosTrace['message']['type']): number {
  const delivery = [...trace].find((event) => event.type === 'message.delivered' && event.message.type === type)
  return Math.round(Number(delivery?.t) / US_PER_MS / 10) * 10 - 100
}

const reportedValues = (end: RunInstant<PaxosTrace>, ballot: number) =>
  sentMessages(end).flatMap((message) =>
    message.type === 'Promise' && message.ballot === ballot ? [message.acceptedValue] : [],
  )

export const answerChecks: AnswerChecks<PaxosTrace> = [
  [
    { says: '25 messages', holds: (end) => sentMessages(end).length === 25 },
    {
      says: 'chosen after 150 ms and learned after 200 ms',
      holds: (end) => arrivalMs(end, 'Accept') === 150 && arrivalMs(end, 'Accepted') === 200,
    },
  ],
  [
    {
      says: 'It must propose B',
      holds: (end) => reportedValues(end, 13).join() === 'A,A,B' && hasReturned('p3', 'B')(end) && hasChosen(1)(end),
    },
  ],
  [{ says: 'Both values are chosen', holds: hasChosen(2) }],
]

export const showMeChecks: ShowMeChecks = {
  'two-proposals': [{ says: 'B is chosen as well as A', holds: choosesBoth }],
}

export const linkChecks: LinkChecks = {
  'Open that run just after this promise': ({ nodes: { a2 } }) => {
    const { promised, acceptedBallot, acceptedValue } = acceptorFields.of(a2)
    return promised === 12 && acceptedBallot === 11 && acceptedValue === 'A'
  },
}
