// The picture shows timestamps and delivery orders, its names are unambiguous, and its description survives a crash.
import { sort } from 'd3-array'
import { expect, test } from 'vitest'
import { drawSample, findDrawingProblems } from '../../../../tests/patterns/drawings.ts'
import { describePicture, finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Shape } from '../../../drawing/canvas/canvas.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import { toneColour } from '../../../drawing/kit.ts'
import { captionsOf, type RunSpec, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { EMPTY } from '../../../sim/persistentMap.ts'
import { nameAt, shortNameOf } from '../claims/names.ts'
import { BRIEF_CUT, EXACT } from '../content/situations.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

const descriptionOf = (spec: RunSpec) => describePicture(picture, finalSample(pattern, spec))

/** One broadcast per value, 100 ms apart, from each node in turn. */
const broadcasts = (values: string) =>
  values.split(' ').map((value, index) => `ask n${(index % 3) + 1} broadcast value=${value} at ${1000 + 100 * index}ms`)

const drawingsOf = (spec: RunSpec, selectedPart?: string) =>
  drawSample(picture, { ...finalSample(pattern, spec), selectedPart })

/** The texts of a part's tokens, from left to right. */
const tokenTextsOf = ({ shapes }: Drawing, isChosen: (shape: Shape) => boolean) =>
  sort(shapes.filter(isChosen), ({ x }) => x).flatMap(
    ({ key, text }) => (key.endsWith('/line 0') && text?.content) || [],
  )

const textsOn = (drawing: Drawing, part: string) => tokenTextsOf(drawing, ({ parts }) => parts.includes(part))

test('a message travels with its timestamp, and can be selected', () => {
  for (const drawing of drawingsOf({ ...situationSpec(pattern, 'clocks-catch-up'), untilMs: 2500 })) {
    expect(tokenTextsOf(drawing, ({ track }) => track?.startsWith('flight') === true)).toEqual(['4'])
    expect(drawing.messages).toHaveLength(1)
  }
})

test('without merging, the note only increments the node’s own clock', () => {
  const spec = situationSpec(pattern, 'clocks-catch-up')
  const [drawing] = drawingsOf({ ...spec, parameters: { ...spec.parameters, mergeOnReceive: false }, untilMs: 5000 })
  expect(drawing?.shapes.find(({ key }) => key === 'event-G/note')?.text?.content).toBe('2 + 1')
})

test.each([
  [3200, 'max(1, 4) + 1'],
  [4000, 'concurrent with D, yet 1 < 4'],
  [5000, 'concurrent with D, yet 1 < 4'],
  [5000, 'max(5, 1) + 1'],
])('at %i ms, a note of the opening reads %s', (untilMs, note) => {
  const [{ shapes }] = drawingsOf({ ...situationSpec(pattern, 'clocks-catch-up'), untilMs }) as [Drawing]
  expect(shapes.filter(({ key }) => /^event-.*\/note$/.test(key)).map(({ text }) => text?.content)).toContain(note)
})

test('acks stay once they have arrived, and a blocked queue names the one that it lacks', () => {
  const acksOf = ({ shapes }: Drawing) => shapes.filter(({ key }) => /^ack \d+\/arrow$/.test(key))
  for (const drawing of drawingsOf(situationSpec(pattern, 'same-order'))) expect(acksOf(drawing)).toHaveLength(8)
  for (const drawing of drawingsOf(situationSpec(pattern, 'crashed-member'))) {
    expect(acksOf(drawing)).toHaveLength(2)
    expect(textsOn(drawing, 'n2')).toEqual(['A·1', 'B·1'])
    expect(drawing.shapes.filter(({ text }) => text?.content === 'awaits n3')).toHaveLength(2)
  }
})

test('a message keeps its colour when it is delivered too early', () => {
  for (const { shapes } of drawingsOf(situationSpec(pattern, 'reply-first'))) {
    const copies = shapes.filter(({ key }) => /^broadcast-B .*\/token$/.test(key))
    expect(new Set(copies.map(({ fill }) => fill)).size).toBe(1)
  }
})

test('the events that are concurrent with the selected one are hollow', () => {
  for (const { shapes } of drawingsOf(situationSpec(pattern, 'lamport-timestamps'), 'event-B')) {
    const hollow = shapes.filter(({ key, fill }) => key.endsWith('/token') && fill === 'var(--surface)')
    expect(hollow.map(({ parts }) => parts)).toEqual([['event-D']])
  }
})

test('an event with a smaller timestamp than its cause is described', () => {
  expect(descriptionOf(situationSpec(pattern, 'no-merge'))).toContain('B happened before C, but has the timestamp 2')
})

test.each([
  ['held-back', ['A', 'B']],
  ['reply-first', ['B', 'A']],
])('%s: the lane of n3 spells %j', (situation, order) => {
  for (const drawing of drawingsOf(situationSpec(pattern, situation))) expect(textsOn(drawing, 'n3')).toEqual(order)
})

test.each([
  ['A m1 m2 B', 'A m1 m2 B'],
  ['A A A A#2', 'A A#2 A#3 A…#2'],
  ['Alice Alex Alicia Alice', 'Alice Alex Ali… A…#2'],
  ['message1 message2 question queries', 'm…1 m…2 que… q…#2'],
])('the broadcasts %s are drawn as %s', (values, names) => {
  const spec = { variant: 'causalBroadcast', parameters: EXACT, interventions: broadcasts(values), untilMs: 2000 }
  const [wide] = drawingsOf(spec) as [Drawing]
  expect(textsOn(wide, 'n1').join(' ')).toBe(names)
})

test.each(['causalBroadcast', 'totalOrderBroadcast'])('%s: typed values are legible in every size', (variant) => {
  const interventions = ['delay +300ms on n1->n3 from 0s', ...broadcasts('Alice Alex m1 m2 m2')]
  const samples = [1150, 1250, 1450, 2000].map((untilMs) =>
    finalSample(pattern, { variant, parameters: EXACT, interventions, untilMs }),
  )
  expect(findDrawingProblems(picture, samples)).toEqual([])
})

test('a held message is told apart from a lost one with the same value', () => {
  const interventions = [BRIEF_CUT, ...broadcasts('A A')]
  const spec = { variant: 'causalBroadcast', parameters: EXACT, interventions, untilMs: 2000 }
  expect(descriptionOf(spec)).toContain('n2 has delivered A, A#2. n3 has delivered nothing. A#2 waits for A')
  expect(captionsOf(pattern, spec)).toContain('n3 holds A#2 back, because it has not delivered A yet.')
})

test('two messages with the same value are queued in timestamp order', () => {
  const interventions = ['crash n3 at 500ms', 'ask n2 broadcast value=A at 1s', 'ask n1 broadcast value=A at 1.005s']
  const spec = { variant: 'totalOrderBroadcast', parameters: EXACT, interventions, untilMs: 2000 }
  expect(descriptionOf(spec)).toContain('n2 has delivered nothing. A#2 waits for an ack from n3')
})

test('a generated name is never reused or shortened', () => {
  const names = Array.from({ length: 1000 }, (_, index) => nameAt(index))
  expect(names.map((name) => shortNameOf(name, EMPTY))).toEqual(names)
  expect(names.slice(25, 28)).toEqual(['Z', 'A1', 'B1'])
  expect(new Set(names).size).toBe(names.length)
})

test('late events do not share the names of the first ones', () => {
  const description = descriptionOf(situationSpec(pattern, 'message-exchange'))
  expect(description).toContain('C1 on ')
  expect(description).not.toContain('C on ')
})

test.each(['lamport', 'vector', 'causalBroadcast', 'totalOrderBroadcast'])(
  '%s: long names are legible',
  { tags: 'long' },
  (variant) => {
    const sample = finalSample(pattern, { variant, parameters: { requestRate: 20 }, untilMs: 16_000 })
    expect(describePicture(picture, sample)).toMatch(/[A-Z]\d\d/)
    expect(findDrawingProblems(picture, [sample])).toEqual([])
  },
)

test('a node’s deliveries are still described after it crashes, and after it restarts', () => {
  const interventions = ['ask n1 broadcast value=A at 1s', 'crash n2 at 2s', 'restart n2 at 3s']
  const spec = { variant: 'causalBroadcast', parameters: EXACT, interventions }
  expect(descriptionOf({ ...spec, untilMs: 2500 })).toContain('n2 has delivered A. n2 has crashed. n3')
  expect(descriptionOf({ ...spec, untilMs: 3500 })).toContain('n2 has delivered A. n3')
})

test.each([
  ['only the receipt of the question', '-500ms', 0],
  ['the reply too', '-1500ms', 1],
])('an event is red only if the claim is violated, when a skew backdates %s', (_, skew, count) => {
  const interventions = ['ask n1 send to=n2 at 2s', 'ask n2 send to=n1 at 3s', `skew n2 ${skew} at 0s`]
  const spec = { variant: 'wallClock', parameters: EXACT, untilMs: 4000, interventions }
  const { trace } = simulateSpec(pattern, spec)
  expect(trace.filter((event) => event.type === 'claim.violated' && event.claim === 'clock-condition')).toHaveLength(
    count,
  )
  for (const { shapes } of drawingsOf(spec))
    expect(shapes.filter(({ key, fill }) => key.endsWith('/token') && fill === toneColour('bad'))).toHaveLength(count)
})
