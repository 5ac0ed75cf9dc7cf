import { describe, expect, test } from 'vitest'
import type { Shape } from '../../drawing/canvas/canvas.ts'
import { createEasing } from './easing.ts'

function dot(key: string, x: number, rest: Partial<Shape> = {}): Shape {
  return { key, layer: 'mark', x, y: 0, path: 'M0 0', parts: [], ...rest }
}

/** Always there, as a picture's nodes are. */
const BACKGROUND = dot('background', 0)

/** Shows a first frame at 0 ms, and returns a function that shows later ones. */
function startWith(...first: Shape[]) {
  const ease = createEasing()
  ease([BACKGROUND, ...first], 0, true)
  return (ms: number, shapes: Shape[], eases = true) => ease([BACKGROUND, ...shapes], ms, eases).slice(1)
}

test('the first frame is exact', () => {
  const shapes = [dot('a', 10)]
  expect(createEasing()(shapes, 0, true)).toEqual(shapes)
})

describe('a shape that keeps its key', () => {
  test('glides from its old position, and ends exactly at its new one', () => {
    const show = startWith(dot('a', 0))
    const target = dot('a', 100)
    const positions = [1000, 1050, 1100, 1200].map((ms) => show(ms, [target])[0]?.x as number)
    expect(positions[0]).toBe(0)
    expect(new Set(positions).size).toBe(4)
    expect(positions).toEqual(positions.toSorted((a, b) => a - b))
    expect(positions.at(-1)).toBeLessThan(100)
    expect(show(1500, [target])).toEqual([target])
  })

  test('goes on from where it is, if its target changes on the way', () => {
    const show = startWith(dot('a', 0))
    show(1000, [dot('a', 100)])
    const [onTheWay] = show(1050, [dot('a', 100)])
    expect(show(1066, [dot('a', -100)])[0]?.x).toBeCloseTo(onTheWay?.x as number)
    expect(show(1600, [dot('a', -100)])).toEqual([dot('a', -100)])
  })

  test('lands behind the tokens at rest, with its text, and then returns to its layer', () => {
    const token = (name: string, x: number, track?: string) => [
      dot(`${name}/token`, x, { track }),
      dot(`${name}/line 0`, x, { track, layer: 'text' }),
    ]
    const show = startWith(...token('new', 0, 'link'), ...token('old', 50))
    const layersAt = (ms: number, x: number) =>
      show(ms, [...token('new', x), ...token('old', x - 50)]).map(({ key, layer }) => `${key} ${layer}`)
    const passing = ['old/token mark', 'old/line 0 text', 'new/token box', 'new/line 0 box']
    expect(layersAt(16, 100)).toEqual(passing)
    // The log scrolls while it is on its way.
    expect(layersAt(60, 80)).toEqual(passing)
    expect(layersAt(900, 80)).toEqual(['new/token mark', 'new/line 0 text', 'old/token mark', 'old/line 0 text'])
  })

  test('follows the playhead exactly along a link, then glides into its slot', () => {
    const show = startWith()
    const flying = (x: number) => dot('a', x, { track: 'link' })
    expect(show(16, [flying(10)])).toEqual([flying(10)])
    expect(show(32, [flying(40)])).toEqual([flying(40)])
    expect(show(48, [dot('a', 90)])).toMatchObject([{ x: 40, opacity: 1 }])
    expect(show(600, [dot('a', 90)])).toEqual([dot('a', 90)])
  })
})

describe('a thing is in one place at a time', () => {
  const to = { x: 100, y: 0 }
  const BEND = { x: 60, y: 40 }
  const trail = (x: number) => [
    dot('echo/token', x, {
      track: 'link',
      echo: { of: 'call', from: { x: 0, y: 0 }, to, ahead: [{ x, y: 0 }, BEND, to] },
    }),
    dot('trail', 0, { track: 'link', tailOf: 'echo' }),
  ]
  const call = (x: number, track?: string) => dot('call/token', x, { track })

  test('a token that has landed takes over from its trail, which does not come back', () => {
    const show = startWith()
    expect(show(16, trail(10))).toEqual(trail(10))
    expect(show(32, [call(120), ...trail(20)])).toEqual([{ ...call(20), layer: 'box' }])
    expect(show(48, trail(30))).toMatchObject([{ key: 'call/token' }])
  })

  test('a token that glides across replaces its trail, and follows the link', () => {
    const show = startWith(call(-20))
    expect(show(16, [call(120), ...trail(10)])).toMatchObject([{ key: 'call/token', x: -20 }])
    const onTheWay = show(86, [call(120), ...trail(30)])
    expect(onTheWay).toHaveLength(1)
    expect(onTheWay[0]?.y).toBeGreaterThan(BEND.y / 2)
    expect(show(600, [call(120)])).toEqual([call(120)])
  })

  test.each([-20, 120])('a copy that rests at %i leaves the trail alone', (x) => {
    const shapes = [call(x), ...trail(10)]
    expect(startWith(call(x))(16, shapes)).toEqual(shapes)
  })

  test('a request’s tail does not outlive it, and that of its reply waits for the token', () => {
    const tail = (track: string) => dot(`tail ${track}`, 0, { track, tailOf: 'call' })
    const show = startWith(call(100, 'there'), tail('there'))
    const reply = [call(90, 'back'), tail('back')]
    expect(show(16, reply)).toMatchObject([{ x: 100 }, { key: 'tail back', opacity: 0 }])
    expect(show(600, reply)).toEqual(reply)
  })
})

test('a new shape fades in where it belongs', () => {
  const show = startWith()
  const faded = dot('a', 50, { opacity: 0.5 })
  expect(show(1000, [faded])).toMatchObject([{ x: 50, opacity: 0 }])
  const opacity = show(1100, [faded])[0]?.opacity
  expect(opacity).toBeGreaterThan(0)
  expect(opacity).toBeLessThan(0.5)
  expect(show(1200, [faded])).toEqual([faded])
})

test('a shape that is gone fades out where it was', () => {
  const show = startWith(dot('a', 50))
  expect(show(1000, [])).toMatchObject([{ x: 50, opacity: 1 }])
  const [fading] = show(1100, [])
  expect(fading?.x).toBe(50)
  expect(fading?.opacity).toBeLessThan(0.5)
  expect(show(1200, [])).toEqual([])
})

test('a paused frame is exact, even in the middle of a change, and playback resumes from it', () => {
  const show = startWith(dot('moving', 0), dot('leaving', 0))
  const shapes = [dot('moving', 100), dot('entering', 0)]
  expect(show(1000, shapes)).not.toEqual(shapes)
  expect(show(1016, shapes, false)).toEqual(shapes)
  expect(show(1032, shapes)).toEqual(shapes)
})
