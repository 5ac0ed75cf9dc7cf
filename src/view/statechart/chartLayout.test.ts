// Lays out the machine of every role that has a statechart, whole and as each choice of settings narrows it, plus two
// test machines. Each layout must contain all its states and all that changes them, without overlaps, and fit its frame.
// @module-tag long
import { assert, describe, expect, test } from 'vitest'
import { type AnyStateMachine, setup } from 'xstate'
import { listCharts } from '../../../tests/patterns/charts.ts'
import { CHART_FRAME } from '../../../tests/tools/chartFrame.ts'
import { blankPage, primer, registry } from '../../patterns/registry.ts'
import { type Statechart, statechartOf, UNNAMED } from '../../sim/machine/statechart.ts'
import { type Box, overlaps, type Point, pad } from '../geometry/boxes.ts'
import { countCrossings } from './arrangement.ts'
import { findArrows, isBareArrow } from './arrows.ts'
import { PADDING } from './boxContent.ts'
import { type ChartLayout, nameAreaOf, type PlacedEdge, placeLoopLabels, sourceBoxId } from './chartLayout.ts'
import { endsOf, sampleCurve } from './edgeShape.ts'
import { fitFullChart, fitProjectedChart, fitSmallChart } from './fitChart.ts'
import { chooseEdgesToLabel, placeFloatingLabels } from './floatingLabels.ts'
import { type ChartContent, createLabeller } from './labeller.ts'

/** The inspector's width in px, with a scrollbar. */
const PANEL_WIDTH = 304

const PROJECTOR = { width: 1280, height: 720 }
/** The room that a chart would have on that screen without a picture, beside a column for its last transition. */
const WITHOUT_PICTURE = { width: 870, height: 661 }

const nestedMachine = setup({ guards: { ok: () => true }, delays: { lease: 5 } }).createMachine({
  id: 'nested',
  initial: 'down',
  on: { stop: '.down', ping: { actions: () => {} } },
  states: {
    down: { on: { boot: 'up', wake: '#nested.up.serving', '*': { guard: 'ok' } } },
    up: {
      initial: 'joining',
      on: { reset: '.joining', crash: 'down' },
      onDone: 'pair',
      states: {
        joining: { on: { welcome: [{ guard: 'ok', target: 'serving' }, 'back'] } },
        serving: {
          on: {
            kick: '#nested.down',
            lost: { target: '#nested.up', reenter: true },
            again: { target: 'serving', reenter: true },
          },
          after: { lease: 'joining' },
        },
        back: { type: 'history' },
        gone: { type: 'final' },
      },
    },
    pair: {
      type: 'parallel',
      on: { both: 'down' },
      states: {
        disk: {
          initial: 'idle',
          states: {
            idle: { on: { write: 'busy' } },
            busy: { always: { guard: 'ok', target: 'idle' }, on: { panic: '#nested.down' } },
          },
        },
        net: { initial: 'open', states: { open: { on: { cut: 'shut' } }, shut: { on: { mend: 'open' } } } },
      },
    },
  },
})
const statelessMachine = setup({}).createMachine({ id: 'alone', on: { ping: { actions: () => {} } } })

const noContent: ChartContent = { states: {} }
const patterns = await Promise.all([...registry, primer, blankPage].map(async ({ load }) => (await load()).default))

type Case = [name: string, machine: AnyStateMachine, content: ChartContent, chart: Statechart]

const shown = patterns.flatMap((pattern) =>
  listCharts(pattern).map(
    ({ owner, when, machine, content, chart }): Case => [
      `${pattern.card.id}, ${owner}, ${when}`,
      machine,
      content,
      chart,
    ],
  ),
)
const cases: Case[] = [
  ['nested and parallel', nestedMachine, noContent, statechartOf(nestedMachine)],
  ['without states', statelessMachine, noContent, statechartOf(statelessMachine)],
  ...shown,
]

interface Config {
  readonly states?: Readonly<Record<string, Config>>
  readonly on?: Readonly<Record<string, unknown>>
  readonly after?: Readonly<Record<string, unknown>>
  readonly always?: unknown
  readonly onDone?: unknown
}

/** Counts the states and transitions in a machine's definition. */
function countInConfig({ states = {}, on = {}, after = {}, always, onDone }: Config): {
  states: number
  transitions: number
} {
  const ownTransitions = [...Object.values(on), ...Object.values(after), always, onDone]
    .flat()
    .filter((transition) => transition !== undefined)
  const inner = Object.values(states).map(countInConfig)
  return {
    states: inner.reduce((sum, counts) => sum + 1 + counts.states, 0),
    transitions: inner.reduce((sum, counts) => sum + counts.transitions, ownTransitions.length),
  }
}

const arrowsOf = ({ boxes, edges }: ChartLayout) => [...edges, ...boxes.flatMap(({ loops }) => loops)]

/** Returns the rectangles that must not overlap: leaf states, the names of the others, loop labels and edge labels. */
function obstaclesOf({ boxes, edges }: ChartLayout): { readonly name: string; readonly rect: Box }[] {
  return [
    ...boxes.map((box) => ({
      name: box.id,
      rect: box.isCompound ? pad(nameAreaOf(box, edges), -PADDING.y) : box,
    })),
    ...boxes.flatMap(placeLoopLabels).map(({ id, label }) => ({ name: `loop ${id}`, rect: label })),
    ...edges.flatMap(({ id, label }) => (label ? [{ name: `label ${id}`, rect: label }] : [])),
  ]
}

/** Returns the boxes and labels that an unrelated edge runs through. */
function findEdgeCollisions(layout: ChartLayout): string[] {
  return layout.edges.flatMap((edge) => {
    const ownParts = [sourceBoxId(edge), edge.target, `label ${edge.id}`]
    const line = sampleCurve(edge.points)
    return obstaclesOf(layout)
      .filter(({ name, rect }) => !ownParts.includes(name) && line.some((point) => containsPoint(point, rect)))
      .map(({ name }) => `${edge.source} → ${edge.target} runs through ${name}`)
  })
}

function containsPoint(point: Point, { x, y, width, height }: Box): boolean {
  return point.x > x + 1 && point.x < x + width - 1 && point.y > y + 1 && point.y < y + height - 1
}

function findOverlaps(obstacles: ReturnType<typeof obstaclesOf>): string[] {
  return obstacles.flatMap(({ name, rect }, index) =>
    obstacles.slice(index + 1).flatMap((other) => (overlaps(rect, other.rect) ? [`${name} over ${other.name}`] : [])),
  )
}

function isInside({ x, y, width, height }: Box, layout: ChartLayout): boolean {
  return x >= 0 && y >= 0 && x + width <= layout.width && y + height <= layout.height
}

function boundsInPanel({ width }: ChartLayout, zoom: number) {
  const margin = Math.max(0, PANEL_WIDTH / zoom - width) / 2
  return { left: -margin, right: width + margin }
}

describe.each(cases)('statechart layout: %s', (_, machine, content, chart) => {
  const counts = countInConfig(machine.config as Config)
  const statesLeftOut = statechartOf(machine).states.length - chart.states.length
  const expectedCounts = { ...counts, states: counts.states - statesLeftOut }
  const arrowIds = findArrows(chart).map(({ id }) => id)

  test('all guards in a pattern’s machine have names', () => {
    if (machine === nestedMachine) return
    expect(chart.transitions.filter(({ guard }) => guard?.includes(UNNAMED))).toEqual([])
  })

  test('every transition of a state is on an arrow, and an arrow leads to every state that can be entered', () => {
    const drawn = new Set(findArrows(chart).flatMap(({ transitions }) => transitions))
    const own = chart.transitions.filter(
      ({ source, targets, ruledOut }) => source !== '' && targets.length > 0 && !ruledOut,
    )
    expect(own.filter((transition) => !drawn.has(transition))).toEqual([])
    expect([...drawn].filter(({ ruledOut }) => ruledOut)).toEqual([])
    const targets = findArrows(chart).map(({ target }) => target)
    const unreachable = chart.states.filter(
      ({ parent, initial, path }) => parent === '' && !initial && !targets.includes(path),
    )
    expect(unreachable.filter(({ path }) => chart.transitions.some(({ targets }) => targets.includes(path)))).toEqual(
      [],
    )
  })

  test.each(['en', 'fr'] as const)(
    'the full layout (%s) fits the dialog, with every state and arrow and no overlap',
    (lang) => {
      const labeller = createLabeller(content, lang)
      const { layout, zoom } = fitFullChart(chart, labeller, CHART_FRAME)
      const fits = layout.width * zoom <= CHART_FRAME.width && layout.height * zoom <= CHART_FRAME.height
      if (machine !== nestedMachine) expect(fits).toBe(true)
      expect(layout.boxes.filter(({ isAnyState }) => !isAnyState)).toHaveLength(Math.max(1, expectedCounts.states))
      expect(chart.transitions).toHaveLength(expectedCounts.transitions)
      expect(
        arrowsOf(layout)
          .map(({ id }) => id)
          .sort(),
      ).toEqual(arrowIds.toSorted())
      for (const arrow of arrowsOf(layout))
        expect(arrow.label?.lines.join(' ') ?? '', arrow.id).toBe(labeller.words(arrow))
      for (const { id, isAnyState } of layout.boxes) if (isAnyState) expect(layout.edges.map(sourceBoxId)).toContain(id)
      const obstacles = obstaclesOf(layout)
      expect(findOverlaps(obstacles)).toEqual([])
      expect(obstacles.filter(({ rect }) => !isInside(rect, layout))).toEqual([])
      expect(findEdgeCollisions(layout)).toEqual([])
    },
  )

  test('on the projector, it leaves the picture a third of the width, and its French words stay legible', () => {
    if (machine === nestedMachine) return
    const labeller = createLabeller(content, 'fr')
    const { layout, zoom, frame } = fitProjectedChart(chart, labeller, PROJECTOR)
    expect(frame.width).toBeLessThanOrEqual((2 / 3) * PROJECTOR.width)
    expect([layout.width * zoom <= frame.width, layout.height * zoom <= frame.height]).toEqual([true, true])
    if (14 * zoom < 16) expect(zoom).toBeGreaterThanOrEqual(fitFullChart(chart, labeller, WITHOUT_PICTURE).zoom)
    const obstacles = obstaclesOf(layout)
    expect(findOverlaps(obstacles)).toEqual([])
    expect(obstacles.filter(({ rect }) => !isInside(rect, layout))).toEqual([])
    expect(findEdgeCollisions(layout)).toEqual([])
  })

  test.each(['en', 'fr'] as const)(
    'the small layout (%s) shows every state and edge, and labels a highlighted transition without hiding it',
    (lang) => {
      const labeller = createLabeller(content, lang)
      const { layout, zoom } = fitSmallChart(chart, labeller, PANEL_WIDTH)
      expect(layout.width * zoom).toBeLessThanOrEqual(PANEL_WIDTH)
      expect(14 * zoom, 'the size of its text').toBeGreaterThanOrEqual(10)
      expect(layout.boxes.filter(({ isAnyState }) => !isAnyState)).toHaveLength(Math.max(1, expectedCounts.states))
      expect(
        arrowsOf(layout)
          .map(({ id }) => id)
          .sort(),
      ).toEqual(arrowIds.toSorted())
      expect(findOverlaps(obstaclesOf(layout))).toEqual([])
      expect(findEdgeCollisions(layout)).toEqual([])
      const bounds = boundsInPanel(layout, zoom)
      for (const edge of layout.edges) {
        const edges = chooseEdgesToLabel(layout, new Set([edge.id]), null)
        const [floatingLabel, ...others] = placeFloatingLabels(layout, edges, labeller, bounds)
        expect(others).toEqual([])
        if (machine !== nestedMachine)
          expect((edge.label ?? floatingLabel)?.lines.join(' ') ?? '', edge.id).toBe(labeller.words(edge))
        if (!floatingLabel || machine === nestedMachine) continue
        expect(
          endsOf(edge.points).filter((end) => overlaps(end, floatingLabel)),
          edge.id,
        ).toEqual([])
        expect(
          layout.boxes.filter((box) => !box.isCompound && overlaps(box, floatingLabel)).map(({ id }) => id),
        ).toEqual([])
        expect([floatingLabel.x >= bounds.left, floatingLabel.x + floatingLabel.width <= bounds.right]).toEqual([
          true,
          true,
        ])
      }
    },
  )
})

describe.each(cases)('floating labels: %s', (_, machine, content, chart) => {
  test('the outgoing edges of a hovered or selected state are labelled first, and no labels overlap', () => {
    const labeller = createLabeller(content, 'en')
    const { layout, zoom } = fitSmallChart(chart, labeller, PANEL_WIDTH)
    const bounds = boundsInPanel(layout, zoom)
    const leaves = layout.boxes.filter(({ isCompound }) => !isCompound)
    for (const { id } of layout.boxes) {
      const edges = chooseEdgesToLabel(layout, new Set(layout.edges.map((edge) => edge.id)), id)
      const floatingLabels = placeFloatingLabels(layout, edges, labeller, bounds)
      if (
        machine !== nestedMachine &&
        layout.edges.some((edge) => sourceBoxId(edge) === id && !edge.label && !isBareArrow(edge))
      ) {
        expect(sourceBoxId(floatingLabels[0]?.edge as PlacedEdge), id).toBe(id)
      }
      const rects = [...leaves, ...floatingLabels]
      expect(
        floatingLabels.flatMap((floatingLabel) =>
          rects.filter((rect) => rect !== floatingLabel && overlaps(rect, floatingLabel)),
        ),
      ).toEqual([])
    }
  })
})

describe('nested states', () => {
  const chart = statechartOf(nestedMachine)
  const labeller = createLabeller(noContent, 'en')
  const layouts = {
    small: fitSmallChart(chart, labeller, PANEL_WIDTH).layout,
    full: fitFullChart(chart, labeller, CHART_FRAME).layout,
  }
  const findBox = (layout: ChartLayout, id: string) =>
    layout.boxes.find((box) => box.id === id) as ChartLayout['boxes'][number]

  test.each(['small', 'full'] as const)('child states lie inside their parents in the %s layout', (detail) => {
    const layout = layouts[detail]
    for (const { state, isAnyState } of layout.boxes) {
      if (state.parent === null || state.parent === '' || isAnyState) continue
      const inner = findBox(layout, state.path)
      const outer = findBox(layout, state.parent)
      expect([inner.x > outer.x, inner.y > outer.y], state.path).toEqual([true, true])
      expect(inner.x + inner.width, state.path).toBeLessThan(outer.x + outer.width)
      expect(inner.y + inner.height, state.path).toBeLessThan(outer.y + outer.height)
    }
  })

  test('every edge starts on the border of its source and ends on the border of its target', () => {
    for (const detail of ['small', 'full'] as const) {
      const layout = layouts[detail]
      const isOnBorder = ({ x, y, width, height }: Box, point: { x: number; y: number } | undefined) =>
        point !== undefined &&
        point.x >= x &&
        point.x <= x + width &&
        [y, y + height].some((borderY) => Math.abs(borderY - point.y) < 0.01)
      for (const edge of layout.edges) {
        const name = `${edge.source} → ${edge.target}, ${detail}`
        expect(isOnBorder(findBox(layout, sourceBoxId(edge)), edge.points[0]), name).toBe(true)
        expect(isOnBorder(findBox(layout, edge.target), edge.points.at(-1)), name).toBe(true)
      }
    }
  })

  test('the layout is deterministic', () => {
    expect(fitFullChart(chart, labeller, CHART_FRAME).layout).toEqual(layouts.full)
  })
})

test.each([
  'leader-election, raftNode, raft {}',
  'circuit-breaker, breaker, rate {}',
  'two-phase-commit, coordinatorInstance, presumed-nothing {}',
  'two-phase-commit, participantInstance, presumed-nothing {}',
  'saga, orchestratorInstance, orchestration {}',
  'retry, service, immediate {}',
])('no arrows cross in %s', (title) => {
  const [, , content, chart] = shown.find(([name]) => name === title) ?? assert.fail()
  expect(countCrossings(fitFullChart(chart, createLabeller(content, 'en'), CHART_FRAME).layout)).toBe(0)
})

test('wraps state names to fit the available width', () => {
  const breaker = shown.find(([name]) => name === 'circuit-breaker, breaker, rate {} with an operator')
  assert(breaker)
  const [, , content, chart] = breaker
  const labeller = createLabeller(content, 'fr')
  const titleLinesIn = (width: number) =>
    fitSmallChart(chart, labeller, width).layout.boxes.flatMap((box) => box.content.title).length

  expect(titleLinesIn(288)).toBeGreaterThan(titleLinesIn(1000))
  expect(fitSmallChart(chart, labeller, 288).zoom).toBeGreaterThan(0.9)
})

test('a full chart shrinks to no less than 80%, and is enlarged beyond twice only on a larger screen', () => {
  const zoomOf = (machine: AnyStateMachine, width: number, height: number) =>
    fitFullChart(statechartOf(machine), createLabeller(noContent, 'en'), { width, height }).zoom
  expect(zoomOf(nestedMachine, 300, 300)).toBe(0.8)
  expect([zoomOf(statelessMachine, 960, 661), zoomOf(statelessMachine, 1500, 1021)]).toEqual([2, 3.08])
})
