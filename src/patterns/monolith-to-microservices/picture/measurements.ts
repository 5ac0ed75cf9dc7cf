// What both the metrics and the picture read: the traffic, and the consistency of the pages.

import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { type Consistency, consistency } from '../claims/consistency.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { type Traffic, traffic } from './traffic.ts'

export interface Measurements {
  readonly traffic: Traffic
  readonly consistency: Consistency
}

export const measurements: TraceFold<Measurements, ShopTrace> = {
  start: { traffic: traffic.start, consistency: consistency.start },
  next: (before, event, id) => ({
    traffic: traffic.next(before.traffic, event, id),
    consistency: consistency.next(before.consistency, event, id),
  }),
}
