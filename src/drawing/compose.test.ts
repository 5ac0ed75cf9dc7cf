import { describe, expect, test } from 'vitest'
import { drawerOf } from '../../gallery/drawSpecimen.ts'
import { simulateSpecimen } from '../../gallery/simulateSpecimen.ts'
import type { Specimen } from '../../gallery/specimen.ts'
import { peers } from '../../gallery/specimens/common.ts'
import { createComposer, type Drawing } from './compose.ts'
import { column, fan, flow } from './layout/lines.ts'
import { named, readoutOf } from './layout/wrappers.ts'
import { node } from './parts/node.ts'
import { note } from './parts/text.ts'

/** n1 has a message on its way to each of n2 and n3. */
function draw(story: Pick<Specimen, 'highlighted' | 'hidden'> = {}): Drawing {
  const content = column([flow([node('n1'), fan([node('n2'), node('n3')])]), named('total', note('total'))])
  const links = ['n2', 'n3'].map((b) => ({ a: 'n1', b, everyMs: 5000 }))
  return drawerOf({ title: '', nodes: peers(3), links, scene: () => ({ content }), ...story })(500)
}

const textsOf = ({ shapes }: Drawing) => shapes.flatMap(({ text }) => text?.content ?? [])

test('the readouts of a crashed node turn grey, inside it and outside, except for those that are red', () => {
  const readouts = (id: string) =>
    column([
      node(id, { holds: note('inside', { hue: 'good' }) }),
      readoutOf(id, column([note('outside', { hue: 'good' }), note('lost', { hue: 'bad' })])),
    ])
  const scene = () => ({ content: flow([readouts('n1'), readouts('n2')]) })
  const { shapes } = drawerOf({ title: '', nodes: peers(2), faults: ['crash n2 at 0s'], scene })(500)
  const coloursOf = (content: string) => shapes.filter(({ text }) => text?.content === content).map(({ fill }) => fill)
  expect(coloursOf('inside')).toEqual(['var(--tone-good-ink)', 'var(--ink-soft)'])
  expect(coloursOf('outside')).toEqual(coloursOf('inside'))
  expect(coloursOf('lost')).toEqual(['var(--tone-bad-ink)', 'var(--tone-bad-ink)'])
})

test('on a phone, a fault of the whole network is written below the caption’s reach, if the picture leaves room', () => {
  const scene = () => ({ content: node('n1') })
  const { frameAt, momentOf } = simulateSpecimen({ title: '', nodes: peers(1), faults: ['traffic x7 from 0s'], scene })
  const moment = momentOf(frameAt(1000, false), { lang: 'en', reducesMotion: true })
  function heightOfLabel(width: number, height: number): number | undefined {
    const { shapes } = createComposer({ scene, describe: () => '' })(moment, { width, height, maxScale: 1 })
    return shapes.find(({ text }) => text?.content === 'traffic ×7')?.y
  }
  expect(heightOfLabel(390, 480)).toBeGreaterThan(45)
  expect(heightOfLabel(390, 80)).toBeLessThan(15)
  expect(heightOfLabel(900, 480)).toBeLessThan(15)
})

describe('a highlight', () => {
  test.each([
    ['n2', 'node n2/body halo'],
    ['total', 'total/halo'],
  ])('of %s adds a halo, and neither moves nor fades anything', (id, halo) => {
    const looksOf = ({ shapes }: Drawing) =>
      shapes.map(({ key, x, y, fill, opacity }) => ({ key, x, y, fill, opacity }))
    const looks = looksOf(draw({ highlighted: [id] }))
    expect(looks.map(({ key }) => key)).toContain(halo)
    expect(looks.filter(({ key }) => key !== halo)).toEqual(looksOf(draw()))
  })

  test.each([
    ['text', 1],
    ['group', 2],
  ] as const)('of two parts with a %s gap between them has %i frame(s), so that none cross', (gap, count) => {
    const content = column([named('pair', note('a')), named('pair', note('b'))], { gap })
    const { shapes } = drawerOf({ title: '', nodes: peers(1), scene: () => ({ content }), highlighted: ['pair'] })(0)
    expect(shapes.filter(({ parts }) => parts.includes('halo'))).toHaveLength(count)
  })

  test('of something that is not drawn changes nothing', () => {
    expect(draw({ highlighted: ['absent'] }).shapes).toEqual(draw().shapes)
    expect(draw({ highlighted: ['n2'], hidden: ['n2'] }).shapes).toEqual(draw({ hidden: ['n2'] }).shapes)
  })
})

describe('hiding', () => {
  test('a node also hides its links and their messages', () => {
    expect(draw().messages).toHaveLength(2)
    const drawing = draw({ hidden: ['n2'] })
    expect(textsOf(drawing)).toEqual(['n1', 'n3', 'total'])
    expect(drawing.links.map(({ b }) => b)).toEqual(['n3'])
    expect(drawing.messages).toHaveLength(1)
  })

  test('an inlet makes its link reach the node', () => {
    const content = flow([node('n1'), node('n2', { inlet: named('queue', note('queue')) })])
    const gapAfterLink = (hidden: readonly string[]) => {
      const specimen = { title: '', nodes: peers(2), links: [{ a: 'n1', b: 'n2' }], hidden, scene: () => ({ content }) }
      const { links, places } = drawerOf(specimen)(500)
      return Number(places.get('n2')?.box.left) - Number(links[0]?.route.pointAt(1).x)
    }
    expect(gapAfterLink([])).toBeGreaterThan(30)
    expect(gapAfterLink(['queue'])).toBeCloseTo(0)
  })

  test('leaves everything else in its place', () => {
    expect(draw({ hidden: ['total'] }).shapes).toEqual(draw().shapes.filter(({ parts }) => !parts.includes('total')))
  })
})

describe('under heavy traffic', () => {
  const drawerWith = (everyMs: number) =>
    drawerOf({
      title: '',
      nodes: peers(2),
      links: [{ a: 'n1', b: 'n2', everyMs, latencyMs: 5 }],
      scene: ({ t }) => ({ content: column([flow([node('n1'), node('n2')]), note(`${t}`)]) }),
    })

  test('a picture is rushing', () => {
    expect(drawerWith(500)(2000).isRushing).toBe(false)
    expect(drawerWith(10)(2000).isRushing).toBe(true)
  })

  test('the messages can move on while the parts stay', () => {
    const drawAt = drawerWith(10)
    const dotsOf = ({ shapes }: Drawing) => shapes.flatMap(({ dots = [] }) => dots)
    const before = drawAt(2000)
    const kept = drawAt(2016, { keepsParts: true })
    const exact = drawAt(2016)
    expect(textsOf(kept)).toEqual(textsOf(before))
    expect(textsOf(exact)).toContain('2016000')
    expect(dotsOf(kept)).toEqual(dotsOf(exact))
    expect(dotsOf(kept)).not.toEqual(dotsOf(before))
  })
})
