// What the lesson says about its figures.
import type { FigureChecks } from '../../../pattern-api/figureCheck.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { queueFields } from '../protocol/queue.ts'

const done = ({ metrics }: RunInstant) => Number(metrics.done)
const waiting = ({ nodes }: RunInstant, queue = 'queue2') => Number(queueFields.of(nodes[queue]).waiting)
const blockedWorkers = ({ nodes }: RunInstant) =>
  ['price1', 'price3'].filter((id) => nodes[id]?.state === 'waiting').length

export const figureChecks: FigureChecks = [
  [
    { says: 'no order has to wait', holds: (end) => done(end) >= 5 && Number(end.metrics.throughP95Ms) < 900 },
    {
      says: 'orders pile up in front of the pricing stage, and nowhere else',
      set: { requestRate: 4 },
      holds: (end) => waiting(end) >= 10 && waiting(end, 'queue1') + waiting(end, 'queue3') === 0,
    },
  ],
  [
    { says: 'the second queue keeps growing', holds: (end) => waiting(end) >= 15 },
    {
      says: 'More address workers change nothing',
      set: { addressWorkers: 3 },
      holds: (end, untouched) => end.nodes.address3?.status === 'up' && done(end) === done(untouched),
    },
    {
      says: 'With two pricing workers, the queue stays empty',
      set: { priceWorkers: 2 },
      holds: (end, untouched) => waiting(end) <= 1 && done(end) > 1.7 * done(untouched),
    },
  ],
  [
    { says: 'another worker completes it', holds: (end) => end.metrics.fallen === 0 && done(end) > 10 },
    { says: 'that order is never completed', set: { keepUntilDone: false }, holds: (end) => end.metrics.fallen === 1 },
  ],
  [
    { says: 'the other two workers get stuck in turn', holds: (end) => blockedWorkers(end) === 2 },
    {
      says: 'the same crash blocks no other worker',
      set: { variant: 'stateless' },
      holds: (end) => blockedWorkers(end) === 0 && end.metrics.fallen === 0,
    },
  ],
]
