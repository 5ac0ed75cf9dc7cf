import { pairs } from 'd3-array'
import { distanceBetween } from '../../../drawing/canvas/geometry.ts'
import { createRoute } from '../../../drawing/links/route.ts'
import { type Crossings, type Tear, tearAlong } from '../../../drawing/links/tear.ts'
import { type Faults, findBarrier } from '../../../sim/interventions/activeFaults.ts'
import { curvesOf, flatten } from '../../geometry/curves.ts'
import type { Targets } from '../../geometry/targets.ts'
import { segmentsIntersect } from '../../input/partition/splitGroups.ts'
import type { PartitionBoundary } from './boundary.ts'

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
        if (segments.some(([start, end]) => segmentsIntersect(from, to, start, end)))
          crossings[isBlocked ? 'blocked' : 'open'].push(travelled + length / 2)
      travelled += length
    }
    return tearAlong(createRoute(line), crossings)
  })
}
