// The diagram of every counterexample must be legible in a narrow panel, and its marks in the picture, in both languages.
import { cross } from 'd3-array'
import { describe, expect, test } from 'vitest'
import type { Shape } from '../../src/drawing/canvas/canvas.ts'
import { type Box, overlapOf, padBox, sizeOf } from '../../src/drawing/canvas/geometry.ts'
import { createComposer } from '../../src/drawing/compose.ts'
import { drawDiagram } from '../../src/drawing/violation/drawDiagram.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { simulateSituation } from '../../src/pattern-parts/testing/simulate.ts'
import { registry } from '../../src/patterns/registry.ts'
import { accountIn } from '../../src/runs/why/account.ts'
import { nodeNamer } from '../../src/text/nodeNames.ts'
import { createMomentFactory } from './drawings.ts'
import { STAGES } from './geometry.ts'
import { loadPicture, toRecordedRun } from './pictures.ts'

const LANGUAGES = ['en', 'fr'] as const
const WIDTHS = [280, 340]
const HEIGHT_MAX = 360

function findLayoutProblems(shapes: readonly Shape[], width: number, height: number): string[] {
  const placed = shapes.flatMap(({ footprint, text }) =>
    footprint ? { ...footprint, name: text?.content ?? 'a bar' } : [],
  )
  const isWithin = (box: Box, outer: Box) =>
    overlapOf(box, padBox(outer, 1)) >= sizeOf(box).width * sizeOf(box).height - 0.01
  const outside = placed.filter(({ box }) => !isWithin(box, { left: 0, top: 0, right: width, bottom: height }))
  const collisions = placed.flatMap((later, index) =>
    placed
      .slice(0, index)
      // A bar is drawn just before its own label.
      .filter((earlier, at) => !(at === index - 1 && earlier.kind === 'box' && isWithin(later.box, earlier.box)))
      .filter(({ box }) => overlapOf(box, later.box) > 0.01)
      .map(({ name }) => `${name} overlaps ${later.name}`),
  )
  const isDrawable = (shape: Shape) => Number.isFinite(shape.x + shape.y) && !shape.path?.includes('NaN')
  return [
    ...outside.map(({ name }) => `${name} is outside`),
    ...collisions,
    ...(shapes.every(isDrawable) ? [] : ['a shape has no position']),
    ...(height > HEIGHT_MAX ? [`it is ${height} px high`] : []),
  ]
}

/** Returns the texts of the picture that a mark's tag covers. */
function findCoveredTexts(shapes: readonly Shape[]): string[] {
  const isMark = ({ key }: Shape) => key.startsWith('/violation')
  const tags = shapes.flatMap((shape) => (isMark(shape) && shape.footprint ? shape.footprint.box : []))
  return shapes
    .filter((shape) => !isMark(shape))
    .flatMap(({ text, footprint }) =>
      text && footprint && tags.some((tag) => overlapOf(tag, footprint.box) > 0) ? text.content : [],
    )
}

function playCounterexamples(pattern: Pattern) {
  return pattern.claims.map((claim) => {
    const result = simulateSituation(pattern, claim.counterexample)
    const { run, trace, settings } = result
    const t = trace.find((event) => event.type === 'claim.violated' && event.claim === claim.id)?.t ?? 0
    const topology = pattern.topology(settings, run.variant, run.seed)
    return {
      ...accountIn(run, pattern, trace, claim),
      id: claim.id,
      topology,
      t,
      recorded: toRecordedRun(pattern, result),
    }
  })
}

describe.each(registry)('the counterexamples of $id', ({ id: patternId, load }) => {
  let played: ReturnType<typeof playCounterexamples> | undefined
  const counterexamples = async () => (played ??= playCounterexamples((await load()).default))

  test('have diagrams in which nothing overlaps or is cut off', async () => {
    const problems = cross(await counterexamples(), LANGUAGES).flatMap(([{ id, diagram, topology }, lang]) =>
      WIDTHS.flatMap((width) => {
        if (!diagram) return []
        const { shapes, height } = drawDiagram(diagram, { width, lang, nameOf: nodeNamer(topology, lang) })
        return findLayoutProblems(shapes, width, height).map((problem) => `${id}, ${lang}, ${width} px: ${problem}`)
      }),
    )
    expect(problems).toEqual([])
  })

  test('have marks that cover no text of the picture', async () => {
    const picture = await loadPicture(patternId)
    const problems = cross(await counterexamples(), LANGUAGES).flatMap(([{ id, marks, ...sample }, lang]) => {
      if (!picture) return []
      const moment = { ...createMomentFactory(picture)(sample, lang), violationMarks: marks }
      return STAGES.flatMap((stage) =>
        findCoveredTexts(createComposer(picture)(moment, stage).shapes).map(
          (text) => `${id}, ${lang}, ${stage.width} px: ${text}`,
        ),
      )
    })
    expect(problems).toEqual([])
  })
})
