import { deliveryFold } from '../../../src/patterns/crdt/claims/monitors.ts'
import type { CrdtTrace } from '../../../src/patterns/crdt/protocol/trace.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import type { LevelCheck } from '../levelCheck.ts'

const SPREAD_US = 6_000_000

export const levelCheck: LevelCheck = {
  lossClaims: ['no-lost-edit'],
  findBrokenPromises({ start, end }) {
    const trace = [...end.trace] as TraceEvent<CrdtTrace>[]
    const { undelivered } = trace.reduce(deliveryFold.next, deliveryFold.start)
    return undelivered
      .filter(({ t }) => t > start.t && t < end.t - SPREAD_US)
      .map(({ edit }) => `edit ${edit.id} is not applied everywhere`)
  },
}
