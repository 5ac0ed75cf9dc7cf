import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { finalSample } from '../../../../tests/patterns/pictures.ts'
import { findStory } from '../../../pattern-api/prediction.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { rehearse } from '../../../runs/walkthroughs/rehearsal.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

test('the end of the opening still shows the outage and its backlog', () => {
  const [drawing] = drawSample(
    picture,
    finalSample(pattern, { ...situationSpec(pattern, 'orders-pile-up'), untilMs: 9400 }),
  )
  expect(drawing?.shapes.map(({ text }) => text?.content)).toEqual(
    expect.arrayContaining(['database down', 'max backlog 9']),
  )
})

test('the predicted backlog, its caption and its picture have the same numbers', () => {
  const story = findStory(pattern, 'predict-backlog')
  const last = story && rehearse(pattern, story).steps.at(-1)
  if (!last) throw new Error('The prediction has no steps.')
  const [drawing] = drawSample(picture, { recorded: last.recorded, t: last.to })
  expect(last.outcomes?.find(({ right }) => right)?.text.en).toBe('About 5')
  expect(last.shortCaption.en).toBe('5 orders are not stored yet: 3 wait in the queue, and 2 in the database.')
  expect(drawing?.shapes.map(({ text }) => text?.content)).toContain('max backlog 5')
  expect(drawing?.shapes.map(({ detail }) => detail)).toContain('3 waiting')
})

test('the longest waits count an order that a crashed queue has not answered', () => {
  const spec = { variant: 'queued', parameters: { requestRate: 2, arrivals: 'regular' }, untilMs: 9000 }
  const interventions = ['crash queue at 1.99s']
  const [drawing] = drawSample(picture, finalSample(pattern, { ...spec, interventions }))
  const texts = drawing?.shapes.flatMap(({ text }) => text?.content ?? []).join('|')
  expect(texts?.replace(/\s/g, ' ')).toMatch(/\|7(\.0)? s\|.*\|7(\.0)? s(\||$)/)
})

test('the longest wait to be stored does not fall when that order is lost', () => {
  const spec = { variant: 'queued', parameters: { requestRate: 2, arrivals: 'regular' }, untilMs: 7100 }
  const interventions = ['crash db at 1.99s', 'crash queue at 7s', 'disk lose queue at 7s']
  const [drawing] = drawSample(picture, finalSample(pattern, { ...spec, interventions }))
  const texts = drawing?.shapes.flatMap(({ text }) => text?.content ?? [])
  // They were placed from 1.5 s to 6.5 s.
  expect(texts).toEqual(expect.arrayContaining(['11 lost', expect.stringMatching(/^5\.5\ss$/)]))
})

test('beside a queue, orders that were never confirmed are not counted as lost', () => {
  const spec = { variant: 'queued', parameters: { requestRate: 2, arrivals: 'regular', retry: false }, untilMs: 9000 }
  const [drawing] = drawSample(picture, finalSample(pattern, { ...spec, interventions: ['crash queue at 1.99s'] }))
  const texts = drawing?.shapes.flatMap(({ text }) => text?.content ?? [])
  expect(texts?.filter((text) => /lost|unconfirmed/.test(text))).toEqual([expect.stringMatching(/^\d+ unconfirmed$/)])
})
