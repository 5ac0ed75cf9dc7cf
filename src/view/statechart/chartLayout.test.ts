// Lays out the machine of every role that has a statechart, plus two test machines. Each layout must contain all the
// states and transitions of the machine's definition, without overlaps.
// @module-tag long
import { describe, expect, test } from 'vitest'
import { type AnyStateMachine, setup } from 'xstate'
import { registry } from '../../patterns/registry.ts'
import { hasStatechart, statechartOf, UNNAMED } from '../../sim/machine/statechart.ts'
import type { Point } from '../geometry/boxes.ts'
import { type Detail, LOOP_WIDTH, labelSizeOf } from './boxContent.ts'
import { type ChartLayout, layOutChart, type PlacedEdge, type Rect, sourceBoxId } from './chartLayout.ts'
import { chooseEdgesToLabel, placeFloatingLabels } from './floatingLabels.ts'
import { createLabeller, type RoleMetadata } from './labeller.ts'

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

const noMetadata: RoleMetadata = { stateStyles: {}, messages: {}, actions: {} }
const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))
const machines: [name: string, machine: AnyStateMachine, metadata: RoleMetadata][] = [
  ['nested and parallel', nestedMachine, noMetadata],
  ['without states', statelessMachine, noMetadata],
  ...patterns.flatMap(({ card, roles, messages }) =>
    Object.entries(roles).flatMap(([role, { machine, states, actions = {} }]): typeof machines =>
      hasStatechart(machine) ? [[`${card.id}, ${role}`, machine, { stateStyles: states, messages, actions }]] : [],
    ),
  ),
  ...patterns.flatMap(({ card, roles, messages }) =>
    Object.values(roles).flatMap(({ instances, actions = {} }): typeof machines =>
      instances
        ? [[`${card.id}, instances`, instances.machine, { stateStyles: instances.states, messages, actions }]]
        : [],
    ),
  ),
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

/** Returns the ids of the transitions that have a label in the layout. */
function labelledTransitions({ boxes, edges }: ChartLayout): Set<number> {
  const lines = [
    ...boxes.flatMap(({ content }) => [...content.lines, ...content.loopLines]),
    ...edges.flatMap(({ label }) => label?.lines ?? []),
  ]
  return new Set(lines.map(({ label }) => label.id))
}

/** Returns the rectangles that must not overlap: leaf states, loop labels and edge labels. */
function obstaclesOf({ boxes, edges }: ChartLayout): { readonly name: string; readonly rect: Rect }[] {
  return [
    ...boxes.filter(({ isCompound }) => !isCompound).map((box) => ({ name: box.id, rect: box })),
    ...boxes
      .filter(({ content }) => content.loopLines.length > 0)
      .map((box) => {
        const { width, height } = labelSizeOf(box.content.loopLines)
        const x = box.x + box.width + LOOP_WIDTH
        const y = box.y + box.height / 2 - height / 2
        return { name: `loop of ${box.id}`, rect: { x, y, width, height } }
      }),
    ...edges.flatMap(({ id, label }) => (label ? [{ name: `label ${id}`, rect: label }] : [])),
  ]
}

/** Samples the curve that edgePaths.ts draws through the points. */
function sampleCurve(points: PlacedEdge['points']): Point[] {
  return points.slice(1).flatMap((to, index) => {
    const from = points[index] as Point
    return Array.from({ length: 21 }, (_, step) => {
      const u = step / 20
      // A cubic Bézier curve with both control points vertically halfway between its ends.
      const x = from.x + (to.x - from.x) * (3 * u * u - 2 * u * u * u)
      const y = from.y + (to.y - from.y) * (1.5 * u - 1.5 * u * u + u * u * u)
      return { x, y }
    })
  })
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

function containsPoint(point: Point, { x, y, width, height }: Rect): boolean {
  return point.x > x + 1 && point.x < x + width - 1 && point.y > y + 1 && point.y < y + height - 1
}

function findOverlaps(obstacles: ReturnType<typeof obstaclesOf>): string[] {
  return obstacles.flatMap(({ name, rect }, index) =>
    obstacles.slice(index + 1).flatMap((other) => (overlap(rect, other.rect) ? [`${name} over ${other.name}`] : [])),
  )
}

function overlap(a: Rect, b: Rect): boolean {
  return (
    a.x + 0.5 < b.x + b.width && b.x + 0.5 < a.x + a.width && a.y + 0.5 < b.y + b.height && b.y + 0.5 < a.y + a.height
  )
}

function isInside({ x, y, width, height }: Rect, layout: ChartLayout): boolean {
  return x >= 0 && y >= 0 && x + width <= layout.width && y + height <= layout.height
}

describe.each(machines)('statechart layout: %s', (_, machine, metadata) => {
  const chart = statechartOf(machine)
  const expectedCounts = countInConfig(machine.config as Config)

  test('all guards in a pattern’s machine have names', () => {
    if (machine === nestedMachine) return
    expect(chart.transitions.filter(({ guard }) => guard?.includes(UNNAMED))).toEqual([])
  })

  test.each(['en', 'fr'] as const)('the full layout (%s) shows every state and transition without overlaps', (lang) => {
    const layout = layOutChart(chart, createLabeller(metadata, lang), 'full')
    expect(layout.boxes.filter(({ isAnyState }) => !isAnyState)).toHaveLength(Math.max(1, expectedCounts.states))
    expect([...labelledTransitions(layout)].sort((a, b) => a - b)).toEqual([
      ...Array(expectedCounts.transitions).keys(),
    ])
    const obstacles = obstaclesOf(layout)
    expect(findOverlaps(obstacles)).toEqual([])
    expect(obstacles.filter(({ rect }) => !isInside(rect, layout))).toEqual([])
    expect(findEdgeCollisions(layout)).toEqual([])
  })

  test.each(['en', 'fr'] as const)(
    'the small layout (%s) shows every state and edge, and labels a highlighted transition',
    (lang) => {
      const labeller = createLabeller(metadata, lang)
      const layout = layOutChart(chart, labeller, 'small', 288)
      expect(layout.boxes.filter(({ isAnyState }) => !isAnyState)).toHaveLength(Math.max(1, expectedCounts.states))
      const external = chart.transitions.filter(({ source, targets }) => targets.some((target) => target !== source))
      expect(new Set(layout.edges.flatMap(({ ids }) => ids))).toEqual(new Set(external.map(({ id }) => id)))
      expect(findOverlaps(obstaclesOf(layout))).toEqual([])
      expect(findEdgeCollisions(layout)).toEqual([])
      const bounds = {
        left: Math.min(0, (layout.width - 288) / 2),
        right: Math.max(layout.width, (layout.width + 288) / 2),
      }
      for (const { ids } of layout.edges) {
        const highlighted = new Set(ids.slice(0, 1))
        const [floatingLabel, ...others] = placeFloatingLabels(
          layout,
          chooseEdgesToLabel(layout, chart, labeller, highlighted, null),
          bounds,
          String,
        )
        expect([floatingLabel?.lines[0]?.label.id, others]).toEqual([ids[0], []])
        if (!floatingLabel || machine === nestedMachine) continue
        expect(
          layout.boxes.filter((box) => !box.isCompound && overlap(box, floatingLabel)).map(({ id }) => id),
        ).toEqual([])
        expect([floatingLabel.x >= bounds.left, floatingLabel.x + floatingLabel.width <= bounds.right]).toEqual([
          true,
          true,
        ])
      }
    },
  )
})

describe.each(machines)('floating labels: %s', (_, machine, metadata) => {
  test('the outgoing edges of a hovered or selected state are labelled first, and no labels overlap', () => {
    const chart = statechartOf(machine)
    const labeller = createLabeller(metadata, 'en')
    const layout = layOutChart(chart, labeller, 'small', 288)
    const bounds = {
      left: Math.min(0, (layout.width - 288) / 2),
      right: Math.max(layout.width, (layout.width + 288) / 2),
    }
    const leaves = layout.boxes.filter(({ isCompound }) => !isCompound)
    for (const { id } of layout.boxes) {
      const allIds = new Set(chart.transitions.map((transition) => transition.id))
      const floatingLabels = placeFloatingLabels(
        layout,
        chooseEdgesToLabel(layout, chart, labeller, allIds, id),
        bounds,
        String,
      )
      if (machine !== nestedMachine && layout.edges.some((edge) => sourceBoxId(edge) === id)) {
        expect(sourceBoxId(floatingLabels[0]?.edge as PlacedEdge), id).toBe(id)
      }
      const rects = [...leaves, ...floatingLabels]
      expect(
        floatingLabels.flatMap((floatingLabel) =>
          rects.filter((rect) => rect !== floatingLabel && overlap(rect, floatingLabel)),
        ),
      ).toEqual([])
    }
  })
})

describe('nested states', () => {
  const chart = statechartOf(nestedMachine)
  const findBox = (layout: ChartLayout, id: string) =>
    layout.boxes.find((box) => box.id === id) as ChartLayout['boxes'][number]

  test.each(['small', 'full'] satisfies Detail[])(
    'child states lie inside their parents in the %s layout',
    (detail) => {
      const layout = layOutChart(chart, createLabeller(noMetadata, 'en'), detail)
      for (const { state, isAnyState } of layout.boxes) {
        if (state.parent === null || state.parent === '' || isAnyState) continue
        const inner = findBox(layout, state.path)
        const outer = findBox(layout, state.parent)
        expect([inner.x > outer.x, inner.y > outer.y], state.path).toEqual([true, true])
        expect(inner.x + inner.width, state.path).toBeLessThan(outer.x + outer.width)
        expect(inner.y + inner.height, state.path).toBeLessThan(outer.y + outer.height)
      }
    },
  )

  test('every edge starts on the border of its source and ends on the border of its target', () => {
    for (const detail of ['small', 'full'] satisfies Detail[]) {
      const layout = layOutChart(chart, createLabeller(noMetadata, 'en'), detail)
      const isOnBorder = ({ x, y, width, height }: Rect, point: { x: number; y: number } | undefined) =>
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
    const labeller = createLabeller(noMetadata, 'en')
    expect(layOutChart(chart, labeller, 'full')).toEqual(layOutChart(chart, labeller, 'full'))
  })
})

test('wraps state names to fit the available width', () => {
  const breaker = machines.find(([name]) => name === 'circuit-breaker, breaker') as (typeof machines)[number]
  const chart = statechartOf(breaker[1])
  const labeller = createLabeller(breaker[2], 'fr')

  expect(layOutChart(chart, labeller, 'small').width).toBeGreaterThan(288)
  expect(layOutChart(chart, labeller, 'small', 288).width).toBeLessThanOrEqual(288)
})
