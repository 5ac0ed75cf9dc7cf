// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { activityFold, latestReceipt, timesProcessed } from '../picture/activity.ts'
import type { QueueTrace } from '../protocol/trace.ts'

const activityAt = ({ trace }: RunInstant) => foldTrace(activityFold, trace)
const firstProcessed = (now: RunInstant) => timesProcessed(activityAt(now), 1)
const held = (now: RunInstant, worker: string) => activityAt(now).workers[worker]?.messages.length ?? 0

export const figureChecks: FigureChecks = [
  [
    {
      says: 'it leaves a hollow copy in the queue until the work is done',
      holds: (end) => firstProcessed(end) === 1 && !(1 in activityAt(end).queue.handedOut),
    },
  ],
  [
    {
      says: 'When the ring runs out, Worker 2 takes over message 1',
      holds: (end) => firstProcessed(end) === 1 && latestReceipt(activityAt(end), 1) === 2,
    },
    { says: 'message 1 is never processed', set: { acknowledge: false }, holds: (end) => firstProcessed(end) === 0 },
  ],
  [
    { says: 'the card is charged three times', holds: (end) => firstProcessed(end) === 3 },
    { says: 'the card is charged once', set: { extendLease: true }, holds: (end) => firstProcessed(end) === 1 },
  ],
  [
    {
      says: 'the three messages behind it never move',
      holds: ({ metrics }) => metrics.done === 0 && Number(metrics.waiting) >= 3,
    },
    {
      says: 'message 1 is set aside, and the others are processed',
      set: { deadLetterQueue: true },
      holds: ({ metrics }) => metrics.setAside === 1 && metrics.done === 3,
    },
  ],
  [
    {
      says: 'still holds several messages when they have nothing left to do',
      holds: (end) => held(end, 'c1') >= 2 && held(end, 'c2') + held(end, 'c3') === 0,
    },
    { says: 'all twelve are done by the end', set: { prefetch: 1 }, holds: ({ metrics }) => metrics.done === 12 },
  ],
]

/** Each delivery (`message`) or each ack (`delete`), with its time rounded down to the second. */
function sent({ trace }: RunInstant<QueueTrace>, type: 'message' | 'delete') {
  return [...trace].flatMap((event) =>
    event.type === 'message.sent' && 'receipt' in event.message && event.message.type === type
      ? [{ id: event.message.message, second: Math.floor(event.t / US_PER_S) }]
      : [],
  )
}

export const answerChecks: AnswerChecks<QueueTrace> = [
  [
    { says: 'At 90 s', holds: (end) => sent(end, 'delete')[0]?.second === 90 },
    { says: '15 + 30 = 45 s', holds: (end) => sent(end, 'message').at(-1)?.second === 45 },
  ],
  [{ says: '2, then 1', holds: (end) => String(sent(end, 'delete').map(({ id }) => id)) === '2,1' }],
  [
    {
      says: 'all three deliveries fail in about 1.5 s',
      holds: (nacks) => sent(nacks, 'message')[2]?.second === 1 && nacks.metrics.setAside === 1,
    },
    {
      says: 'the second delivery comes after 30 s and succeeds',
      holds: (_, timeout) => sent(timeout, 'message')[1]?.second === 30 && timeout.metrics.done === 1,
    },
  ],
]

export const showMeChecks: ShowMeChecks = {
  'a-message-comes-back': [
    {
      says: 'its only copy was lost',
      holds: (end) => firstProcessed(end) === 0 && end.claims['not-lost']?.verdict === 'violated',
    },
  ],
}

export const linkChecks: LinkChecks = {
  'open the run at its first delivery': (now) => String(openInstancesAt(now, 'queue')) === '1: hidden',
}
