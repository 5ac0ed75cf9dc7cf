// Plants each kind of problem in a small picture, and expects the checks to report it, and only it.
import { describe, expect, test } from 'vitest'
import { drawerOf, drawPart } from '../../gallery/drawSpecimen.ts'
import { peers, requests } from '../../gallery/specimens/common.ts'
import { addPoints, boxAround, ORIGIN, type Point } from '../../src/drawing/canvas/geometry.ts'
import { drawBox } from '../../src/drawing/canvas/primitives.ts'
import { OUTLINE } from '../../src/drawing/canvas/style.ts'
import { column, flow, row } from '../../src/drawing/layout/lines.ts'
import type { Part } from '../../src/drawing/layout/part.ts'
import { ring } from '../../src/drawing/layout/ring.ts'
import { node } from '../../src/drawing/parts/node.ts'
import { note } from '../../src/drawing/parts/text.ts'
import { recent } from '../../src/drawing/parts/tokens.ts'
import type { Picture } from '../../src/drawing/picture.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { linkFactory, mesh } from '../../src/pattern-parts/topologies.ts'
import { roles } from '../../src/templates/starter-pattern/content/roles.ts'
import starter from '../../src/templates/starter-pattern/pattern.ts'
import { findDrawingProblems } from './drawings.ts'
import { samplesOfRun } from './extremes.ts'
import { findGeometryProblems } from './geometry.ts'

function box(size: number): Part {
  const square = { width: size, height: size }
  return () => ({
    extent: boxAround(ORIGIN, square),
    draw: (at, canvas) => drawBox(canvas, 'box', boxAround(at, square), { radius: 0, strokeWidth: OUTLINE.normal }),
  })
}

/** Draws each part at its own x, whether or not there is room for it. */
function placedAt(...children: readonly (readonly [x: number, part: Part])[]): Part {
  return (context) => ({
    extent: boxAround(ORIGIN, { width: 500, height: 200 }),
    draw(at: Point, canvas) {
      for (const [index, [x, part]] of children.entries())
        part(context).draw(addPoints(at, { x, y: 0 }), canvas.child(index))
    },
  })
}

const token = (number: number) => recent({ tokens: requests(number, number + 1), length: 1 })
const reports = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern))

describe('shapes', () => {
  test.each([
    ['boxes 8 px apart', placedAt([0, box(40)], [48, box(40)])],
    ['a box well inside another', placedAt([0, box(60)], [0, box(44)])],
    ['a text well inside a box', placedAt([0, box(60)], [0, note('ab')])],
    ['tokens side by side', placedAt([0, token(1)], [19, token(2)])],
  ])('%s pass', (_, part) => {
    expect(findGeometryProblems(drawPart(part))).toEqual([])
  })

  test.each([
    ['boxes that touch', placedAt([0, box(40)], [40, box(40)]), /box.* less than 8 px from the edge of the box/],
    ['boxes 7 px apart', placedAt([0, box(40)], [47, box(40)]), /less than 8 px/],
    ['a box tight inside another', placedAt([0, box(60)], [0, box(54)]), /less than 8 px/],
    ['a text over the edge of a box', placedAt([0, box(60)], [30, note('ab')]), /“ab” is less than 4 px/],
    ['a text tight inside a box', placedAt([0, box(24)], [0, note('ab')]), /“ab” is less than 8 px/],
    ['texts that overlap', placedAt([0, note('ab')], [10, note('cd')]), /“ab” and “cd” overlap/],
    ['tokens that touch', placedAt([0, token(1)], [14, token(2)]), /token.* touch/],
    ['a text over a token', placedAt([0, token(1)], [8, note('ab')]), /“ab” overlaps the token/],
    ['a text outside the picture', placedAt([900, note('ab')]), /“ab” is outside the picture/],
    ['a position that is not a number', placedAt([Number.NaN, box(40)]), /not a number/],
  ])('%s: reported', (_, part, problem) => {
    expect(findGeometryProblems(drawPart(part))).toEqual(reports(problem))
  })
})

describe('links', () => {
  /** Links n1 to n2, whose centres are `distance` px apart. */
  function problemsOf(distance: number, between: Part = note('')): string[] {
    const content = placedAt([-distance / 2, node('n1')], [distance / 2, node('n2')], [0, between])
    const specimen = { title: '', nodes: peers(3), links: [{ a: 'n1', b: 'n2' }], scene: () => ({ content }) }
    return findGeometryProblems(drawerOf(specimen)(0))
  }

  test('a link needs 100 px between its nodes', () => {
    expect(problemsOf(164)).toEqual([])
    expect(problemsOf(163)).toEqual(['The link n1 – n2 is 99 px long, less than 100 px.'])
  })

  test('a link through a text is reported', () => {
    expect(problemsOf(300, note('ab'))).toEqual(['The link n1 – n2 crosses “ab”.'])
  })

  test('a link through another node is reported', () => {
    expect(problemsOf(300, node('n3'))).toEqual(reports(/crosses “n3”/, /crosses the box node nN/))
  })
})

describe('a pattern’s picture', () => {
  const peers = ['n1', 'n2', 'n3']
  const threePeers: Pattern = {
    ...starter,
    roles: { peer: { ...roles.store, kind: 'peer' } },
    topology: (settings) => ({
      nodes: peers.map((id) => ({ id, role: 'peer' })),
      links: mesh(peers, linkFactory(settings)),
      arrangement: 'ring',
    }),
  }
  const samples = samplesOfRun(threePeers, { parameters: { requestRate: 0 }, untilMs: 3000 })
  const nodes = ring(peers.map((id) => node(id)))
  const problemsOf = (scene: Picture<unknown>['scene'], description = '') =>
    findDrawingProblems({ scene, describe: () => description }, samples)

  test('passes if it is tidy', () => {
    expect(problemsOf(() => ({ content: nodes }))).toEqual([])
  })

  test('must not move its nodes during a run', () => {
    const counter = (t: number) => (t < 1_000_000 ? '9' : '1000')
    const growing = problemsOf(({ t }) => ({ content: row([nodes, note(counter(t))]) }))
    expect(growing).toEqual(reports(/The nodes move during the run/))
    expect(problemsOf(({ t }) => ({ content: row([nodes, note(counter(t), { longest: '1000' })]) }))).toEqual([])
  })

  test('must draw every node, or say that it omits it', () => {
    const content = flow([node('n1'), node('n2')])
    expect(problemsOf(() => ({ content }))).toEqual(reports(/n3 is neither drawn nor listed/))
    expect(problemsOf(() => ({ content, omits: ['n3'] }))).toEqual([])
  })

  test('must fit a phone without shrinking much', () => {
    const content = row([nodes, note('0'.repeat(45))])
    expect(problemsOf(() => ({ content }))).toEqual(reports(/390 × 496: The picture is shrunk/))
  })

  test('must have few words', () => {
    const lines = Array.from({ length: 8 }, () => note('one two three four'))
    expect(problemsOf(() => ({ content: column([nodes, ...lines], { gap: 'text' }) }))).toEqual(
      reports(/more than 30 words/),
    )
  })

  test('must not show a missing value', () => {
    const problems = problemsOf(() => ({ content: column([nodes, note('NaN ms')]) }), 'undefined waiting')
    expect(problems).toEqual(reports(/shows “NaN ms”/, /description contains “undefined”/))
  })
})
