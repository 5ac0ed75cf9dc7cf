import { pairs } from 'd3-array'
import { distanceBetween, type Point } from '../../../drawing/canvas/geometry.ts'
import { createRoute } from '../../../drawing/links/route.ts'
import { type Crossings, type Tear, tearAlong } from '../../../drawing/links/tear.ts'
import { type Faults, findBarrier } from '../../../sim/interventions/activeFaults.ts'
import { curvesOf, flatten } from '../../geometry/curves.ts'
import type { Targets } from '../../geometry/targets.ts'
import { segmentsIntersect } from '../../input/partition/splitGroups.ts'
import type { PartitionBoundary } from './boundary.ts'

/** In px. The network draws every link, even an idle one, so a picture's wider gaps would leave little of the tear. */
const GAP_REACH = 5

/** Returns the tear along a partition's boundary, with a gap wherever a working link crosses it. */
export function tearOfBoundary({ lines }: PartitionBoundary, layout: Targets, faults: Faults): Tear {
  const links = curvesOf(layout).map(({ a, b, curve }) => ({
    segments: pairs(flatten(curve, 6)),
    isBlocked: findBarrier(faults, a, b) !== null && findBarrier(faults, b, a) !== null,
  }))
  return lines.flatMap((line) => {
    const crossings: Crossings<number> = { blocked: [], open: [] }
    let travelled = 0
    for (const [from, to] of pairs(line)) {
      const length = distanceBetween(from, to)
      for (const { segments, isBlocked } of links)
        for (const [start, end] of segments)
          if (segmentsIntersect(from, to, start, end))
            crossings[isBlocked ? 'blocked' : 'open'].push(travelled + length * fractionAt(from, to, start, end))
      travelled += length
    }
    return tearAlong(createRoute(line), crossings, GAP_REACH)
  })
}

/** Returns the fraction of the way from `from` to `to` at which the line through `start` and `end` lies. */
function fractionAt(from: Point, to: Point, start: Point, end: Point): number {
  const sideOf = ({ x, y }: Point) => (end.x - start.x) * (y - start.y) - (end.y - start.y) * (x - start.x)
  return sideOf(from) / (sideOf(from) - sideOf(to))
}
