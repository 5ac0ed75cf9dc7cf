// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { deliveriesFold, receiverOf } from '../claims/deliveries.ts'
import type { PubSubTrace } from '../protocol/trace.ts'
import { HANDLERS } from './topology.ts'

const receiver = ({ trace }: RunInstant, id: string, variant = 'mqtt') =>
  receiverOf(foldTrace(deliveriesFold(variant), trace), id)

const wasResent = ({ trace }: RunInstant<PubSubTrace>) =>
  [...trace].some(
    (event) =>
      event.type === 'message.delivered' &&
      event.to === 'sub1' &&
      event.message.type === 'PUBLISH' &&
      event.message.dup,
  )

export const figureChecks: FigureChecks<PubSubTrace> = [
  [
    {
      says: 'holes appear in all three rows',
      holds: (end) => HANDLERS.every((id) => receiver(end, id, 'inTurn').owed.size === 3),
    },
  ],
  [
    {
      says: 'reach all three subscribers',
      holds: (end) => ['sub1', 'sub2', 'sub3'].every((id) => receiver(end, id).handled === 6),
    },
    {
      says: 'The new subscriber receives the messages from then on',
      press: 'do sub4 join',
      holds: (end) => receiver(end, 'sub4').handled > 0,
    },
  ],
  [
    {
      says: 'Subscriber 2 catches up, while Subscriber 3 is left with holes',
      holds: (end) => receiver(end, 'sub2').owed.size === 0 && receiver(end, 'sub3').owed.size >= 4,
    },
    { says: 'no message is lost', set: { durable: 'all' }, holds: ({ metrics }) => metrics.missing === 0 },
  ],
  [
    { says: 'arrives a second time', holds: (end) => receiver(end, 'sub1').repeated === 1 },
    {
      says: 'still resends the message, but the subscriber processes it only once',
      set: { qos: '2' },
      holds: (end) => wasResent(end) && receiver(end, 'sub1').handled === 2,
    },
  ],
]

export const answerChecks: AnswerChecks = [
  [
    { says: 'About 10 for the slow subscriber', holds: (end) => receiver(end, 'sub3').backlog === 10 },
    {
      says: 'at most one for each of the others',
      holds: (end) => ['sub1', 'sub2'].every((id) => receiver(end, id).backlog <= 1),
    },
  ],
  [
    {
      says: 'All three subscribers therefore process it twice',
      holds: (end) => ['sub1', 'sub2', 'sub3'].every((id) => receiver(end, id).repeated === 1),
    },
  ],
  [],
]

export const showMeChecks: ShowMeChecks<PubSubTrace> = {
  'kept-or-lost': [
    {
      says: 'delivers them when it reconnects',
      holds: (end, unedited) => receiver(end, 'sub3').owed.size === 0 && receiver(unedited, 'sub3').owed.size > 0,
    },
  ],
}

export const linkChecks: LinkChecks = {
  'Open the run just after that loss': (now) =>
    /^sub1 .*: awaitingPubcomp$/.test(String(openInstancesAt(now, 'broker', 'delivered'))),
}
