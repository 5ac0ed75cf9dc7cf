import { expect, test } from 'vitest'
import { faultsAt } from '../../../sim/interventions/activeFaults.ts'
import { initialSnapshot } from '../../../sim/replay/runSnapshot.ts'
import { createTraceBuffer } from '../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { createConstantPace, type Frame } from '../../frame.ts'
import { trailsAt } from './trails.ts'

const SECOND_US = 1_000_000

/** Returns the events of `count` messages that take 10 ms each, spread over the second that starts at 1 s. */
function createMessageEvents(count: number): readonly TraceEvent[] {
  return Array.from({ length: count }, (_, id): TraceEvent[] => {
    const t = SECOND_US + (id * SECOND_US) / count
    const transfer = { id, from: 'n1', to: 'n2', message: { type: 'PING' } }
    return [
      { type: 'message.sent', t, due: t + 10_000, ...transfer },
      { type: 'message.delivered', t: t + 10_000, ...transfer },
    ]
  }).flat()
}

function trailIds(events: readonly TraceEvent[], t: number, speed = 1): readonly number[] {
  const index = events.filter((event) => event.t <= t).length
  const snapshot = { ...initialSnapshot([]), index }
  const pace = createConstantPace(speed)
  const frame: Frame = {
    t,
    gestureUs: t,
    snapshot,
    faults: faultsAt([], t),
    speed,
    pace,
    playing: true,
    events: createTraceBuffer(events),
    outcomeOf: () => undefined,
  }
  return trailsAt(frame, () => true).map(({ sent }) => sent.id)
}

test('a trail fades within 0.9 s, and a message slow enough to watch leaves none', () => {
  const events = [...createMessageEvents(1), { type: 'note', t: 3 * SECOND_US, node: 'n1', text: '' } as const]
  expect(trailIds(events, 1.1 * SECOND_US)).toEqual([0])
  expect(trailIds(events, 2 * SECOND_US)).toEqual([])
  expect(trailIds(events, 1.01 * SECOND_US, 0.01)).toEqual([])
})

test('with many messages, the same few trails are drawn from frame to frame', () => {
  const events = createMessageEvents(40)
  const earlier = trailIds(events, 1.9 * SECOND_US)
  const later = trailIds(events, 1.95 * SECOND_US)
  expect(earlier.length).toBeLessThanOrEqual(8)
  expect(earlier.filter((id) => later.includes(id)).length).toBeGreaterThan(earlier.length - 2)
})
