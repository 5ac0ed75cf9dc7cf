// Tokens, and the places where they rest.
import { range } from 'd3-array'
import {
  column,
  fan,
  MESSAGE_SHAPES,
  type Part,
  pool,
  progress,
  queue,
  recent,
  seriesColour,
  type Token,
  timeLeftOf,
} from '../../src/drawing/kit.ts'
import type { Specimen } from '../specimen.ts'
import { repeatingTimer, requests, stepAt } from './common.ts'

const SHAPES = [...Object.keys(MESSAGE_SHAPES), 'cell', 'tick', 'cross'] as Token['shape'][]

function everyShape(name: string, lookOf: (index: number) => Partial<Token>): Part {
  const tokens = SHAPES.map((shape, index) => ({ key: `${name} ${shape}`, shape, detail: shape, ...lookOf(index) }))
  return recent({ tokens, length: tokens.length })
}

/** Returns `count` requests that no other call with a different `count` returns. */
const someRequests = (count: number) => requests(1000 * count, 1001 * count)

export const tokenSpecimens: readonly Specimen[] = [
  {
    title: 'Shapes: plain, hollow, faded and coloured',
    scene: () => ({
      content: column([
        everyShape('plain', () => ({})),
        everyShape('hollow', () => ({ isHollow: true })),
        everyShape('faded', () => ({ isFaded: true })),
        everyShape('halo', () => ({ hasHalo: true })),
        everyShape('coloured', (index) => ({ colour: seriesColour(index) })),
      ]),
    }),
  },
  {
    title: 'Queues: empty, partly full, full and overflowing',
    scene: () => ({
      content: fan([
        ...[0, 2, 5].map((count) => queue({ tokens: someRequests(count), capacity: 5 })),
        ...[14, 250].map((count) => queue({ tokens: someRequests(count), capacity: 500 })),
      ]),
    }),
  },
  {
    title: 'A queue fills faster than it drains',
    scene: ({ t }) => ({ content: queue({ tokens: requests(stepAt(t, 900), stepAt(t, 350)), capacity: 50 }) }),
  },
  {
    title: 'A wide queue, with its head at the bottom',
    scene: ({ t }) => {
      const tokens = requests(stepAt(t, 900), stepAt(t, 250))
      return { content: queue({ tokens, capacity: 50, places: 6, lanes: 3, head: 'bottom' }) }
    },
  },
  {
    title: 'A token that waits for a timer, and one that is being processed',
    scene: ({ t }) => {
      const timer = repeatingTimer(t, 3000)
      const token = { key: 'job', shape: 'request', text: '7' } as const
      const hidden = { ...token, key: 'copy', isHollow: true, timeLeft: timeLeftOf(timer, t) }
      const slot = pool({ tokens: [token], capacity: 1, perRow: 1, size: 24 })
      return { content: column([recent({ tokens: [hidden], length: 1, size: 24 }), slot, progress(timer, 40)]) }
    },
  },
  {
    title: 'Pools: empty, partly full and full',
    scene: () => ({
      content: fan([0, 3, 8].map((count) => pool({ tokens: someRequests(count), capacity: 8, perRow: 4 }))),
    }),
  },
  {
    title: 'Pools of 100, with 1, 50, 99 and 100 busy',
    scene: () => ({
      content: fan([1, 50, 99, 100].map((count) => pool({ tokens: someRequests(count), capacity: 100, perRow: 5 }))),
    }),
  },
  {
    title: 'Recent results',
    scene: ({ t }) => {
      const tokens = range(stepAt(t, 400)).map(
        (number): Token => ({ key: `result ${number}`, shape: number % 5 < 3 ? 'answer' : 'error' }),
      )
      return { content: recent({ tokens, length: 10 }) }
    },
  },
]
