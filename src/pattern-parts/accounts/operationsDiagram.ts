// A diagram of operations, some of which may take no time.
import type { LanesDiagram } from '../../sim/violation.ts'

/** A bar without a length becomes a point. */
export function operationsDiagram(bars: NonNullable<LanesDiagram['bars']>): LanesDiagram {
  return {
    kind: 'lanes',
    bars: bars.filter(({ from, to }) => from !== to),
    points: bars.flatMap(({ from, to, ...mark }) => (from === to ? { ...mark, t: from } : [])),
  }
}
