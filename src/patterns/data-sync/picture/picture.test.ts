// Checks that the picture shows which copies differ, and what travels to repair them.
import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { toRecordedRun } from '../../../../tests/patterns/pictures.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import { simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

function drawingsAt(situation: string, ms: number, variant = 'bidirectional'): Drawing[] {
  const result = simulateSpec(pattern, { ...situationSpec(pattern, situation), variant, untilMs: ms })
  return drawSample(picture, { recorded: toRecordedRun(pattern, result), t: ms * US_PER_MS })
}

const cellsOf = ({ shapes }: Drawing) => shapes.filter(({ key }) => /^value .*\/token(#\d+)?$/.test(key))

const coloursOn = (drawing: Drawing, node: string) =>
  cellsOf(drawing).flatMap(({ parts, track, fill }) => (parts.includes(node) && track === undefined ? [fill] : []))

const textsOn = ({ shapes }: Drawing, node: string) =>
  shapes.flatMap(({ parts, track, text }) => (text && parts.includes(node) && track === undefined ? text.content : []))

test('an offline copy differs in the colours of the items that have changed, until it has synced', () => {
  const [apart] = drawingsAt('phone-catches-up', 2900) as [Drawing]
  const isAlike = coloursOn(apart, 'phone').map((colour, place) => colour === coloursOn(apart, 'server')[place])
  expect(isAlike).toEqual([false, true, true, false])
  const [synced] = drawingsAt('phone-catches-up', 5400) as [Drawing]
  for (const device of ['laptop', 'tablet', 'phone'])
    expect(coloursOn(synced, device)).toEqual(coloursOn(synced, 'server'))
})

test.each([
  ['bidirectional', 4],
  ['incremental', 1],
])('with %s sync, the returning phone sends %i items', (variant, count) => {
  for (const drawing of drawingsAt('phone-catches-up', 3450, variant))
    expect(cellsOf(drawing).filter(({ track }) => track === 'link phone server there')).toHaveLength(count)
})

test('an upload keeps the order of the list', () => {
  const [drawing] = drawingsAt('phone-catches-up', 3450) as [Drawing]
  const upload = cellsOf(drawing).filter(({ track }) => track === 'link phone server there')
  expect(upload.toSorted((a, b) => a.x - b.x).map(({ fill }) => fill)).toEqual(coloursOn(drawing, 'phone'))
})

test('in the opening, the tombstone is the only item that travels, on one link at a time', () => {
  const tracksAt = (ms: number) =>
    cellsOf(drawingsAt('deleted-while-offline', ms, 'incremental')[0] as Drawing).flatMap(({ track }) => track ?? [])
  expect([3200, 3700, 4300, 5300].map((ms) => tracksAt(ms).length)).toEqual([1, 1, 0, 1])
})

test('a wrong clock is described in days, like the timestamps', () => {
  expect(textsOn(drawingsAt('clock-ahead', 1000)[0] as Drawing, 'phone')).toContain('clock +5 days')
})

test('every stage shows the vectors of two concurrent writes', () => {
  for (const drawing of drawingsAt('both-changed', 7000))
    expect(textsOn(drawing, 'server')).toEqual(expect.arrayContaining(['4', '(2,1)', '6', '(1,2)']))
})

test('the ring around a tombstone lasts until the purge, after which the item returns as a zombie', () => {
  const hasRing = (ms: number) =>
    drawingsAt('back-on-day-11', ms)[0]?.shapes.some(({ parts }) => parts.includes('timers'))
  expect(hasRing(10_950)).toBe(true)
  expect(hasRing(11_050)).toBe(false)
  for (const drawing of drawingsAt('back-on-day-11', 13_500)) expect(textsOn(drawing, 'laptop')).toContain('zombie')
})

test('a deleted row gives the day of the deletion, and is named a tombstone on the server', () => {
  const [drawing] = drawingsAt('deleted-while-offline', 5900, 'incremental') as [Drawing]
  expect(textsOn(drawing, 'laptop')).toContain('deleted on day 3')
  expect(textsOn(drawing, 'phone')).toEqual(expect.arrayContaining(['deleted on day 3', 'was offline']))
  expect(textsOn(drawing, 'server')).toEqual(['Server', 'oranges', 'tombstone', '1', 'pizzas'])
})

test('a deletion has one date on every device, however late it arrives', () => {
  const interventions = ['ask laptop put melons=2 at 0s', 'crash server at 4s', 'ask laptop delete key=melons at 5.5s']
  const spec = { interventions: [...interventions, 'restart server at 8s'], parameters: { requestRate: 0 } }
  const recorded = toRecordedRun(pattern, simulateSpec(pattern, { ...spec, untilMs: 12_000 }))
  const [drawing] = drawSample(picture, { recorded, t: 12_000 * US_PER_MS }) as [Drawing]
  const datesOn = (device: string) => textsOn(drawing, device).flatMap((text) => /day (\d+)/.exec(text)?.[1] ?? [])
  expect(['laptop', 'tablet', 'phone'].map(datesOn)).toEqual([['6'], ['6'], ['6']])
})
