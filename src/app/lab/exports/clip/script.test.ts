import { expect, test } from 'vitest'
import type { TimedCaption } from '../../../../session/playback/captionFold.ts'
import type { Headline } from '../../../../session/playback/headlines.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import { createConstantPace } from '../../../../view/frame.ts'
import { hold, instantsOf, play, playWithCaptions, type Shot } from './script.ts'

const HALF_SPEED = createConstantPace(0.5)
const stretch = (fromS: number, toS: number) => ({ fromUs: fromS * US_PER_S, toUs: toS * US_PER_S })
const summarize = (shots: readonly Shot[]) => shots.map(({ caption, seconds }) => `${caption} ${seconds} s`)

function caption(text: string, atS: number, readingS: number): TimedCaption {
  return { says: { en: text, fr: `${text} (fr)` }, t: atS * US_PER_S, readingS, transitUs: 1, index: 0 }
}

test('frames are evenly spaced in the clip, across its shots', () => {
  const shots = [
    hold(HALF_SPEED, 0, 0.75, { caption: 'before' }),
    play(HALF_SPEED, stretch(0, 0), { caption: 'empty' }),
    play(HALF_SPEED, stretch(0, 0.5), { caption: 'during' }),
    hold(HALF_SPEED, 500_000, 0.5, { caption: 'after' }),
  ]
  expect(instantsOf(shots, 2).map(({ clipMs, t, shot }) => [clipMs, t, shot.caption])).toEqual([
    [0, 0, 'before'],
    [500, 0, 'before'],
    [1000, 125_000, 'during'],
    [1500, 375_000, 'during'],
    [2000, 500_000, 'after'],
  ])
})

test('a stretch opens with the current caption, removes one that has been read, and shows none from after its end', () => {
  const captions = [caption('Old', 0, 2), caption('Current', 1.5, 2), caption('Next', 3, 2), caption('Late', 9, 2)]
  expect(summarize(playWithCaptions(HALF_SPEED, stretch(2, 3.5), captions, 'en'))).toEqual([
    'Current 1 s',
    ' 1 s',
    'Next 1 s',
    'Next 3 s',
  ])
})

test('a caption goes as soon as it is no longer true', () => {
  const captions = [{ ...caption('Caught up', 0, 9), outdatedAt: 0.5 * US_PER_S }]
  const shots = playWithCaptions(HALF_SPEED, stretch(0, 2), captions, 'en')
  expect(summarize(shots).slice(0, 2)).toEqual(['Caught up 1 s', ' 3 s'])
})

test('a violation at the very end stays, with its marks, until it has been read', () => {
  const marks = [{ node: 'n1', label: 'leader', isWrong: true }]
  const timed = caption('Two leaders', 1, 7)
  const headline: Headline = { ...timed, claim: 'one-leader', account: { what: timed.says, marks, steps: [] } }
  const shots = playWithCaptions(HALF_SPEED, stretch(0, 1), [headline], 'fr')
  expect(summarize(shots)).toEqual([' 2 s', 'Two leaders (fr) 7 s'])
  expect(shots.map((shot) => shot.marks)).toEqual([undefined, marks])
})
