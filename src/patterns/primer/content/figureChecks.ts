// What the lesson says about its figures.
import type { FigureChecks } from '../../../pattern-api/figureCheck.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import type { PrimerTrace, Stock } from '../protocol/trace.ts'

const failures = ({ metrics }: RunInstant) => Number(metrics.failed) + Number(metrics.unknown)
const inProgress = (now: RunInstant) => Number(now.metrics.operations) - Number(now.metrics.ok) - failures(now)

/** Whether the client's latest response contains these values. */
function wasTold({ trace }: RunInstant<PrimerTrace>, { left, ticket }: Stock): boolean {
  const stock = [...trace].findLast((event) => event.type === 'operation.completed')?.value
  return stock?.left === left && (ticket === undefined || stock.ticket === ticket)
}

export const figureChecks: FigureChecks<PrimerTrace> = [
  [
    { says: 'Watch its queue', holds: (end) => inProgress(end) >= 10 },
    { says: 'the queue stays empty', set: { requestRate: 6 }, holds: (end) => inProgress(end) <= 3 },
  ],
  [
    { says: 'which are failed requests', holds: (end) => failures(end) > 0 },
    {
      says: 'one request in three keeps failing',
      set: { detectFailures: false },
      holds: (end, untouched) => failures(end) > failures(untouched),
    },
  ],
  [
    { says: 'retry its request', holds: (end) => wasTold(end, { ticket: 2, left: 3 }) },
    { says: 'sends ticket 1 again', set: { deduplicate: true }, holds: (end) => wasTold(end, { ticket: 1, left: 4 }) },
  ],
  [
    { says: 'another asks how many are left', holds: (end) => wasTold(end, { left: 5 }) },
    { says: 'gives the right count', set: { readFromReplica: false }, holds: (end) => wasTold(end, { left: 4 }) },
  ],
]
