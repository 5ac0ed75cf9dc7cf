// Checks that the rounds of messages, the locks and the queues can be seen on every stage.
import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { toRecordedRun } from '../../../../tests/patterns/pictures.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import { simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { TRANSFER } from '../content/situations.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

function drawingsAt(situation: string, ms: number): Drawing[] {
  const recorded = toRecordedRun(pattern, simulateSpec(pattern, situationSpec(pattern, situation)))
  return drawSample(picture, { recorded, t: ms * US_PER_MS })
}

/** The keys of the tokens that travel, or of those that rest in a part. */
function tokensOf({ shapes }: Drawing, part?: string): string[] {
  return shapes
    .filter(({ key, track, parts }) => key.endsWith('/token') && (part ? !track && parts.includes(part) : track))
    .map(({ key }) => key.replace('/token', ''))
}

const textsOf = ({ shapes }: Drawing, part: string) =>
  shapes.flatMap(({ parts, text }) => (text && parts.includes(part) ? text.content : []))

test('PREPARE becomes a bank’s padlock, and its vote lands in the coordinator', () => {
  const [preparing, voting, committing] = [130, 155, 180].map((ms) => drawingsAt('one-commit', ms)[0] as Drawing)
  expect(tokensOf(preparing as Drawing)).toEqual(['t1 at p1', 't1 at p2'])
  expect(tokensOf(voting as Drawing, 'p1')).toEqual(['t1 at p1'])
  expect(tokensOf(voting as Drawing)).toEqual(['vote t1 p1', 'vote t1 p2'])
  expect(tokensOf(committing as Drawing, 'votes')).toEqual(['vote t1 p1', 'vote t1 p2'])
})

test('after the coordinator’s crash, the padlocks stay shut', () => {
  const drawings = drawingsAt('commit-then-block', 600)
  for (const drawing of drawings) {
    expect(tokensOf(drawing, 'p2')).toEqual(['t2 at p2'])
    expect(textsOf(drawing, 'p2').join()).toContain('blocked')
    expect(drawing.shapes.filter(({ parts }) => parts.includes('queues'))).toEqual([])
  }
  expect(textsOf(drawings[0] as Drawing, 'results')).toEqual(['committed', 'waiting'])
})

test('the coordinator shows the transfer that holds the lock, and not the previous one’s decision', () => {
  for (const drawing of drawingsAt('hot-account', 212)) {
    expect(textsOf(drawing, 'coordinator').join()).toContain('t2')
    expect(textsOf(drawing, 'decision-log')).toEqual(['no decision'])
  }
})

test('a transfer leaves the queue when it takes the lock', () => {
  for (const drawing of drawingsAt('hot-account', 242))
    expect(tokensOf(drawing, 'p1').toSorted()).toEqual(['t3 at p1', 't4 at p1', 't5 at p1'])
})

test.each([
  ['one-abort', 'ABORT t1'],
  ['one-abort-presumed', 'no record'],
])('at the end of %s, the log reads “%s”', (situation, text) => {
  for (const drawing of drawingsAt(situation, 300)) expect(textsOf(drawing, 'decision-log')).toEqual([text])
})

test('a crash empties the coordinator’s slots, but not its log', () => {
  for (const drawing of drawingsAt('log-remembers', 300)) {
    expect(tokensOf(drawing, 'votes')).toEqual([])
    expect(textsOf(drawing, 'decision-log')).toEqual(['COMMIT t1'])
  }
})

test('banks that disagree say so, beside the money that is lost', () => {
  for (const drawing of drawingsAt('forgotten-decision', 700)) {
    expect(textsOf(drawing, 'p1')).toContain('committed t1')
    expect(textsOf(drawing, 'p2')).toContain('aborted t1')
    expect(textsOf(drawing, 'damage')).toEqual(['€100', 'lost'])
  }
})

test.each([
  ['before its decision leaves', '168ms', true],
  ['just after it has left', '170.001ms', false],
])('whether banks are blocked by a coordinator that crashes %s', (_, at, isBlocked) => {
  const spec = situationSpec(pattern, 'nobody-knows')
  const interventions = [TRANSFER, `crash coordinator at ${at}`]
  const recorded = toRecordedRun(pattern, simulateSpec(pattern, { ...spec, interventions }))
  for (const { shapes } of drawSample(picture, { recorded, t: 175 * US_PER_MS }))
    expect(shapes.some(({ text }) => text?.content.includes('blocked'))).toBe(isBlocked)
})
