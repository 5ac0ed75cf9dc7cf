// Checks that the picture shows what the story on Raft's normal operation says, and keeps what became of each write.
import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { type RehearsedStep, rehearse } from '../../../runs/walkthroughs/rehearsal.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

const story = pattern.walkthroughs?.find(({ id }) => id === 'how-raft-works') as Walkthrough
const { steps } = rehearse(pattern, story)

function drawingsAfter(id: string): Drawing[] {
  const { recorded, to } = steps[story.steps.findIndex((step) => step.id === id)] as RehearsedStep
  return drawSample(picture, { recorded, t: to })
}

const textsOf = ({ shapes }: Drawing, part: string) =>
  shapes.flatMap(({ parts, text }) => (text && parts.includes(part) ? text.content : []))

test('an entry travels to each follower under the key that it will have in that follower’s log', () => {
  const entryKeys = ({ shapes }: Drawing, isTravelling: boolean) =>
    shapes
      .filter(({ key, track }) => /^entry s[2-5] .*\/token$/.test(key) && (track !== undefined) === isTravelling)
      .map(({ key }) => key)
      .sort()
  const [sent] = drawingsAfter('append-entries') as [Drawing]
  const [stored] = drawingsAfter('followers-apply') as [Drawing]
  expect(entryKeys(sent, true)).toHaveLength(4)
  expect(entryKeys(stored, false)).toEqual(entryKeys(sent, true))
})

test.each([
  ['candidate', 'summary', 's1 has 1 of 5 votes'],
  ['append-entries', 's1-entry-1', 'x=7'],
  ['commit', 'summary', 'x=7 committed: 3 of 5 copies'],
  ['apply', 'client', 'x=7 OK'],
  ['followers-apply', 's5-state', 'x=7'],
  ['election-restriction', 'summary', 's5 has 2 of 5 votes'],
])('after the step %s, the part %s shows “%s” on every stage', { tags: 'long' }, (step, part, text) => {
  for (const drawing of drawingsAfter(step)) expect(textsOf(drawing, part)).toContain(text)
})

const drawingsAt = (situation: string, untilMs: number) =>
  drawSample(picture, finalSample(pattern, { ...situationSpec(pattern, situation), untilMs }))

test.each([
  ['majority-commits', 1500, 'copies', '5/5 5/5 4/5 3/5 3/5 3/5'],
  ['figure-8', 2850, 'overwritten', '2 x=2 overwritten'],
  ['counting-copies', 2850, 'overwritten', '2 x=2 acknowledged, then lost'],
  ['counting-copies', 2850, 'copies', '5/5 4/5'],
])('in %s at %i ms, the part %s reads “%s”', { tags: 'long' }, (situation, ms, part, text) => {
  for (const drawing of drawingsAt(situation, ms)) expect(textsOf(drawing, part).join(' ')).toBe(text)
})

test('the commit line steps back in the two logs that have diverged', () => {
  const [{ shapes }] = drawingsAt('cut-off', 2000) as [Drawing]
  expect(shapes.find(({ parts }) => parts.includes('committed'))?.path?.match(/[ML]./g)).toEqual([
    'M-',
    'L-',
    'L0',
    'L0',
    'L0',
  ])
})

test.each([
  [['crash s2 at 2s'], true],
  [['disk lose s2 at 2s'], true],
  [['disk lose s2 at 2s', 'crash s2 at 2s'], false],
  [['crash s2 at 2s', 'disk lose s2 at 2.1s'], false],
])('after %j, the server’s log is drawn: %s', (interventions, isDrawn) => {
  const [drawing] = drawSample(picture, finalSample(pattern, { interventions, untilMs: 2500 })) as [Drawing]
  expect(drawing.shapes.some(({ key, track }) => /^entry s2 .*\/token$/.test(key) && track === undefined)).toBe(isDrawn)
})
