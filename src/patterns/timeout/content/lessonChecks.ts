// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { chainFields } from '../protocol/server.ts'
import type { TimeoutTrace } from '../protocol/trace.ts'
import { serversHolding, succeeded, timedOut } from './walkthroughs/measurements.ts'

export const figureChecks: FigureChecks = [
  [
    {
      says: 'the calls pile up in the shop’s queue',
      holds: (end) => succeeded(end) === 0 && (chainFields.of(end.nodes.shop).queue ?? []).length >= 4,
    },
    { says: 'calls succeed again', set: { timeouts: true }, holds: (end) => succeeded(end) >= 3 },
  ],
  [
    { says: 'the servers keep that call after the client has given up', holds: (end) => serversHolding(end, 1) === 3 },
    {
      says: 'times out before it reaches the bank',
      holds: (end) => timedOut(end) === 2 && serversHolding(end, 2) === 0,
    },
  ],
  [
    { says: 'the second call finds the servers free', holds: (end) => timedOut(end) === 1 && succeeded(end) === 1 },
    { says: 'both calls time out', set: { variant: 'fixed' }, holds: (end) => timedOut(end) === 2 },
  ],
  [
    {
      says: 'its response arrives just too late',
      holds: (end) => timedOut(end) === 1 && end.metrics.doneUnheard === 1,
    },
    { says: 'the same call succeeds', set: { callTimeout: 1100 }, holds: (end) => succeeded(end) === 1 },
    {
      says: 'the bank cancels the payment',
      set: { callTimeout: 500 },
      holds: (end) => timedOut(end) === 1 && end.metrics.doneUnheard === 0,
    },
  ],
]

export const answerChecks: AnswerChecks<TimeoutTrace> = [
  [
    {
      says: 'The bank receives 450 ms',
      holds: ({ trace }) =>
        [...trace].some(
          (event) =>
            event.type === 'message.delivered' &&
            event.to === 'bank' &&
            event.message.type === 'request' &&
            event.message.timeout === 450,
        ),
    },
    {
      says: 'drops the call at 950 ms',
      holds: ({ trace }) =>
        [...trace].findLast((event) => event.type === 'node.context' && event.node === 'bank')?.t === 950_000,
    },
  ],
  [
    {
      says: 'the client receives an error, and the bank then makes the payment',
      holds: ({ metrics, nodes }) => metrics.failed === 1 && chainFields.of(nodes.bank).done === 1,
    },
  ],
  [{ says: 'calls succeed although', holds: (end) => succeeded(end) === 2 && timedOut(end) === 0 }],
]

export const showMeChecks: ShowMeChecks = {
  'abandoned-call': [
    { says: 'cancel the first call', holds: (end) => timedOut(end) === 1 && serversHolding(end, 1) === 0 },
    { says: 'the second, which succeeds', holds: (end) => succeeded(end) === 1 },
  ],
}

export const linkChecks: LinkChecks = {
  'Open a run in which the bank is slow': (now) =>
    String(openInstancesAt(now, 'payment', 'answered')) === '1: forwarded',
}
