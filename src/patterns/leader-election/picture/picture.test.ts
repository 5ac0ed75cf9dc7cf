// Checks that the picture shows the mechanism of each algorithm.
import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { describePicture, finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

const sampleAt = (situation: string, ms: number) => ({
  ...finalSample(pattern, situationSpec(pattern, situation)),
  t: ms * US_PER_MS,
})

const shapesAt = (situation: string, ms: number) => (drawSample(picture, sampleAt(situation, ms))[0] as Drawing).shapes

/** The ranks that are written on the messages in flight, in order. */
const ranksAt = (situation: string, ms: number) =>
  shapesAt(situation, ms)
    .flatMap(({ key, track, text }) => (track && key.endsWith('/line 0') ? (text?.content ?? []) : []))
    .sort()
    .join('')

/** The texts of the tally. The name in a slot that is still empty is in brackets. */
function tallyAt(situation: string, ms: number): string {
  const shapes = shapesAt(situation, ms).filter(({ parts }) => parts.includes('tally'))
  const isEmpty = (index: number) =>
    shapes[index]?.key.endsWith('/line 0') && shapes[index - 1]?.fill === 'var(--surface)'
  return shapes
    .flatMap(({ text }, index) => (text ? (isEmpty(index) ? `(${text.content})` : text.content) : []))
    .join(' ')
}

test.each([
  ['no node has timed out yet', 'first-election', 100, 'No candidate 3 needed'],
  ['a new candidate has its own vote', 'first-election', 170, 'Votes for n2 n2 3 needed'],
  ['the winner has a majority', 'first-election', 188, 'Votes for n2 n2 n1 n4 3 needed'],
  ['the leader goes on counting replies', 'first-election', 400, 'Replies to n2 n2 n1 n3 n4 n5 3 needed'],
  [
    'a stale leader has lost its majority',
    'first-election',
    2900,
    'Replies to n2 n2 n1 n3 Replies to n4 stale n4 n5 3 needed',
  ],
  [
    'a forgotten vote counts twice',
    'two-leaders-one-term',
    930,
    'Replies to n1 n1 n2 n3 Votes for n4 n4 n3 n5 3 needed',
  ],
  ['a vote is split', 'split-votes', 170, 'Votes for n1 n1 Votes for n2 n2 Votes for n3 n3 Votes for n4 n4 Votes'],
  ['a bully that gets an answer cannot win', 'bully-returns', 1250, 'Ranks above n4 (n5) Ranks above n3 n4 (n5)'],
  [
    'each of two bullies hears no higher rank',
    'split-brain',
    1600,
    'Ranks above n2 (n3) (n4) (n5) No rank above n5 wins if none answers',
  ],
  [
    'a rank is on its way around the ring',
    'ring-alone',
    115,
    'Route of n5’s rank n1 n2 (n3) (n4) (n5) wins if it comes back',
  ],
  ['the winner’s rank has skipped the crashed nodes', 'ring-skips', 1900, 'Route of n4’s rank (n5) n1 n2 (n3) n4 wins'],
])('the tally shows that %s', (_, situation, ms, tally) => {
  expect(tallyAt(situation, ms)).toContain(tally)
})

test('on a ring, each node raises the rank in the message until the highest goes around', () => {
  expect([55, 65, 75, 85, 95, 105, 135].map((ms) => ranksAt('ring-alone', ms)).join(' ')).toBe('1 2 3 4 5 5 5')
})

test('a bully’s challenges show its rank', () => {
  expect(ranksAt('bully-alone', 55)).toBe('1111')
})

test('a bully that gets no answer has a ring that runs down', () => {
  expect(shapesAt('bully-returns', 1300).map(({ key }) => key)).toContain('node n4/countdown')
})

test('a split brain has two crowns, each with its own followers', () => {
  const shapes = shapesAt('split-brain', 1600)
  const keysOf = (suffix: string) => shapes.flatMap(({ key }) => (key.endsWith(suffix) ? key.replace(suffix, '') : []))
  expect(keysOf('/crown')).toEqual(['node n2', 'node n5'])
  expect(keysOf('/band').sort()).toEqual(['link n1 n2', 'link n3 n5', 'link n4 n5'])
})

test('the description gives both leaders, and says that the client is waiting', () => {
  const description = describePicture(picture, sampleAt('minority-leader', 2000))
  expect(description).toMatch(
    /n2, leader, term 1.*n3, follower, term 1, follows n2.*n5, leader, term 3.*Replies to n2, stale, 2 of 5, 3 needed.*1 waiting\.$/,
  )
})

test('a partition is drawn even if one of its nodes is hidden', () => {
  const [{ shapes }] = drawSample(picture, { ...sampleAt('split-brain', 1600), hidden: ['client'] }) as [Drawing]
  expect(shapes.map(({ key }) => key)).toContain('partition/tear')
})

test.each([
  ['stale-log-wins', 2900, 'confirmed'],
  ['stale-log-wins', 3900, 'writes lost'],
  ['returns-behind', 3900, 'confirmed'],
  ['split-brain', 2400, 'disputed'],
])('in %s at %i ms, the client says “%s”', (situation, ms, status) => {
  expect(shapesAt(situation, ms).find(({ key }) => key === 'node client/note')?.text?.content).toBe(status)
})

test.each([
  ['minority-leader', 2000],
  ['split-brain', 1600],
])('the partition of %s is a single tear', (situation, ms) => {
  expect(shapesAt(situation, ms).flatMap(({ key }) => (key.endsWith('/tear') ? key : []))).toEqual(['partition/tear'])
})

test('in the opening, the tear opens for the links from the client to n4 and n5, only while they are in use', () => {
  const counts = range(2200, 2800, 20).map((ms) => drawSample(picture, sampleAt('first-election', ms))[0]?.tear.length)
  expect(new Set(counts)).toEqual(new Set([1, 2, 3]))
})

test.each([500, 1200, 3500])(
  'the opening’s suggestion leaves no majority, and stops the writes, if it is tried at %i ms',
  (ms) => {
    const spec = situationSpec(pattern, 'first-election')
    const interventions = [...(spec.interventions ?? []), ...['n1', 'n3', 'n5'].map((id) => `crash ${id} at ${ms}ms`)]
    expect(describePicture(picture, finalSample(pattern, { ...spec, interventions }))).toMatch(
      /, [12] of 5, 3 needed\. client, \d+ waiting\.$/i,
    )
  },
)
