// The diagram of every counterexample must be legible in a narrow panel, and its marks in the picture, in both languages.
// @module-tag long
import { cross } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { createSheet, type Shape } from '../../src/drawing/canvas/canvas.ts'
import { type Box, centreOf, overlapOf, padBox, sizeOf } from '../../src/drawing/canvas/geometry.ts'
import { createComposer } from '../../src/drawing/compose.ts'
import { boxOfText, isTrackedLabel } from '../../src/drawing/overprint.ts'
import { boxOfCrown } from '../../src/drawing/parts/node.ts'
import { drawDiagram } from '../../src/drawing/violation/drawDiagram.ts'
import { drawViolationMarks } from '../../src/drawing/violation/marks.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { required } from '../../src/pattern-parts/accounts/events.ts'
import { simulateSituation } from '../../src/pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { accountIn } from '../../src/runs/why/account.ts'
import { nodeNamer } from '../../src/text/nodeNames.ts'
import { sample } from '../tools/level.ts'
import { createMomentFactory, VIEWS } from './drawings.ts'
import { STAGES } from './geometry.ts'
import { finalSample, loadPicture, toRecordedRun } from './pictures.ts'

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

const isMark = ({ key }: Shape) => key.startsWith('/violation')
/** It passes with its message, so a tag does not move aside for it. */
const isMessageName = ({ key }: Shape) => key.endsWith('/label')
const tagsIn = (shapes: readonly Shape[]) => shapes.filter(isMark).flatMap(({ footprint }) => footprint?.box ?? [])

/** Returns the texts and crowns of the picture that a mark's tag covers. */
function findCovered(shapes: readonly Shape[]): string[] {
  const tags = tagsIn(shapes)
  return shapes
    .filter((shape) => !isMark(shape))
    .flatMap((shape) => {
      const isLabel = shape.text && (shape.footprint || (isTrackedLabel(shape) && !isMessageName(shape)))
      const box = isLabel ? boxOfText(shape) : boxOfCrown(shape)
      return box && tags.some((tag) => overlapOf(tag, box) > 0) ? (shape.text?.content ?? 'a crown') : []
    })
}

function playViolation(pattern: Pattern, claim: Pattern['claims'][number], situation = claim.counterexample) {
  const result = simulateSituation(pattern, situation)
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
}

const playCounterexamples = (pattern: Pattern) => pattern.claims.map((claim) => playViolation(pattern, claim))

/** Draws the first violation of a situation on every stage. */
async function drawViolation(patternId: string, situation: string) {
  const pattern = required(await loadPattern(patternId))
  const picture = required(await loadPicture(patternId))
  const violated = simulateSituation(pattern, situation).trace.find((event) => event.type === 'claim.violated')
  const claim = required(pattern.claims.find(({ id }) => id === violated?.claim))
  const { marks, ...instant } = playViolation(pattern, claim, situation)
  const moment = { ...createMomentFactory(picture)(instant), violationMarks: marks }
  return STAGES.map((stage) => createComposer(picture)(moment, stage))
}

test('the marks of a lost update leave the leaders’ crowns visible', async () => {
  for (const { shapes } of await drawViolation('multi-leader', 'writes-cross')) {
    expect(shapes.filter(boxOfCrown)).toHaveLength(2)
    expect(findCovered(shapes)).toEqual([])
  }
})

test('the mark of a failed request is on its own row', async () => {
  for (const { shapes, places } of await drawViolation('retry', 'retrying-together')) {
    const outline = shapes.find((shape) => isMark(shape) && shape.key.endsWith('/outline'))
    expect(outline?.y).toBeCloseTo(centreOf(required(places.get('lane 6')).box).y)
  }
})

test('a tag avoids a value that follows the playhead', async () => {
  const pattern = required(await loadPattern('physical-clocks'))
  const picture = required(await loadPicture('physical-clocks'))
  const instant = finalSample(pattern, { variant: 'ntp', interventions: ['cut n2--server from 2s'], untilMs: 12_000 })
  const violationMarks = [{ node: 'n2', label: 'était en retard de 204 ms', isWrong: true }]
  const moment = { ...createMomentFactory(picture)(instant, 'fr'), violationMarks }
  for (const stage of STAGES) expect(findCovered(createComposer(picture)(moment, stage).shapes)).toEqual([])
})

test('the line to a tag is broken by a text in its way', () => {
  const { canvas, shapes } = createSheet()
  drawViolationMarks(canvas, [{ node: 'n1', label: 'down' }], {
    width: 60,
    height: 200,
    lang: 'en',
    isCompact: true,
    obstacles: [{ left: 0, top: 50, right: 60, bottom: 70 }],
    placeOf: () => ({ box: { left: 0, top: 0, right: 60, bottom: 40 }, isRound: false }),
    nameOf: (id) => id,
  })
  const path = required(shapes.find(({ key }) => key.endsWith('/leader'))?.path)
  expect(path).toMatch(/^M30,40.*,4\d(\.\d)?M30,7\d[^M]*$/)
})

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

  test('have marks that cover no text or crown of the picture', async () => {
    const picture = await loadPicture(patternId)
    if (!picture) return
    const momentOf = createMomentFactory(picture)
    const problems = cross(await counterexamples(), sample(VIEWS, 2)).flatMap(
      ([{ id, marks, ...instant }, [lang, stage]]) => {
        const { shapes } = createComposer(picture)({ ...momentOf(instant, lang), violationMarks: marks }, stage)
        return findCovered(shapes).map((text) => `${id}, ${lang}, ${stage.width} px: ${text}`)
      },
    )
    expect(problems).toEqual([])
  })
})
