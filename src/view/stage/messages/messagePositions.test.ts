import { expect, test } from 'vitest'
import type { Intervention } from '../../../sim/intervention.ts'
import { faultsAt } from '../../../sim/interventions/activeFaults.ts'
import type { MessageOutcome } from '../../../sim/replay/messageIndex.ts'
import { type Flight, initialSnapshot, type LostMessage } from '../../../sim/replay/runSnapshot.ts'
import { createTraceBuffer } from '../../../sim/replay/traceBuffer.ts'
import { MESSAGE_TONES } from '../../colours.ts'
import { createConstantPace, type Frame } from '../../frame.ts'
import type { PatternStyles } from '../../patternStyles.ts'
import type { Layout } from '../layout/geometry.ts'
import { layOut } from '../layout/layout.ts'
import { createMessageLocator, findNearestMessage, positionOfMessage } from './messagePositions.ts'

const patternStyles: PatternStyles = {
  roles: {},
  messages: { VOTE: { title: { en: 'vote', fr: 'vote' }, tone: 'vote' } },
}
const nodes = [
  { id: 'n1', role: 'node' },
  { id: 'n2', role: 'node' },
]
const layout: Layout = layOut({ nodes, links: [], arrangement: 'columns' }, () => ({ client: false, kind: 'peer' }), {
  width: 800,
  height: 400,
})
const from = layout.nodes.get('n1')?.x ?? 0
const to = layout.nodes.get('n2')?.x ?? 0

const flight = (id: number, overrides: Partial<Flight> = {}): Flight => ({
  id,
  from: 'n1',
  to: 'n2',
  message: { type: 'VOTE' },
  sent: 0,
  due: 1000,
  ...overrides,
})

function createFrame(
  t: number,
  flights: Flight[],
  lostMessages: LostMessage[] = [],
  outcomes: Record<number, MessageOutcome> = {},
  faults: Intervention[] = [],
): Frame {
  return {
    t,
    gestureUs: t,
    snapshot: {
      ...initialSnapshot(['n1', 'n2']),
      flights: new Map(flights.map((inFlight) => [inFlight.id, inFlight])),
      lostMessages,
    },
    faults: faultsAt(faults, t),
    speed: 0.001,
    pace: createConstantPace(0.001),
    playing: true,
    events: createTraceBuffer(),
    outcomeOf: (id) => outcomes[id],
  }
}

test('a message moves with the playhead and has the tone of its type', () => {
  const locateMessages = createMessageLocator(layout, patternStyles, false)

  const positions = locateMessages(createFrame(500, [flight(1)]))

  expect(positions.count).toBe(1)
  expect(positions.x[0]).toBeCloseTo((from + to) / 2)
  expect(positions.fraction[0]).toBe(0.5)
  expect(MESSAGE_TONES[positions.tone[0] as number]).toBe('vote')
  expect(locateMessages(createFrame(500, [])).count).toBe(0)
})

test('a blocked message never passes the partition boundary', () => {
  const locateMessages = createMessageLocator(layout, patternStyles, false)
  const partition: Intervention = { kind: 'partition', groups: [['n1'], ['n2']], at: 0 }
  const outcomes = { 1: { t: 500, reason: 'partition' as const } }

  const before = locateMessages(createFrame(499, [flight(1)], [], outcomes, [partition])).x[0] as number
  const { losses, lossCount } = locateMessages(
    createFrame(501, [], [{ flight: flight(1), t: 500, reason: 'partition' }], outcomes, [partition]),
  )

  expect(lossCount).toBe(1)
  expect(losses[0]?.x).toBeCloseTo(before, 0)
  expect(losses[0]?.x).toBeLessThan((from + to) / 2 + 20)
})

test('a delayed message slows down without jumping', () => {
  const locateMessages = createMessageLocator(layout, patternStyles, false)
  const xAt = (t: number, overrides: Partial<Flight> = {}) =>
    locateMessages(createFrame(t, [flight(1, overrides)])).x[0] as number
  const delayed = { due: 2000, held: { t: 500, share: 0.5 } }

  expect(xAt(500, delayed)).toBe(xAt(500))
  expect(xAt(1250, delayed)).toBe(xAt(750))
})

test('a lost message disappears when its fall animation ends', () => {
  const locateMessages = createMessageLocator(layout, patternStyles, false)
  const lostMessages: LostMessage[] = [{ flight: flight(1), t: 500, reason: 'loss' }]

  expect(locateMessages(createFrame(600, [], lostMessages)).lossCount).toBe(1)
  expect(locateMessages(createFrame(2000, [], lostMessages)).lossCount).toBe(0)
})

test('with reduced motion, a message moves in steps', () => {
  const locateMessages = createMessageLocator(layout, patternStyles, true)

  const [first, second] = [300, 450].map((t) => locateMessages(createFrame(t, [flight(1)])).x[0])

  expect(first).toBe(second)
})

test('finds the nearest message within the maximum distance', () => {
  const positions = createMessageLocator(
    layout,
    patternStyles,
    false,
  )(createFrame(500, [flight(1), flight(2, { due: 2000 })]))
  const x = positions.x[1] as number
  const y = positions.y[1] as number

  expect(findNearestMessage(positions, x + 3, y, 20)).toBe(2)
  expect(findNearestMessage(positions, x, y + 90, 20)).toBeNull()
  expect(positionOfMessage(positions, 2)).toEqual({ x, y })
  expect(positionOfMessage(positions, 9)).toBeNull()
})
