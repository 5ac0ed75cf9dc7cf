import { expect, test } from 'vitest'
import type { Intervention } from '../../../sim/intervention.ts'
import { faultsAt } from '../../../sim/interventions/activeFaults.ts'
import { initialSnapshot, type RunSnapshot } from '../../../sim/replay/runSnapshot.ts'
import type { Selection, TopologyPart } from '../../selection.ts'
import {
  type ActionContext,
  applyGlobalTool,
  applyTool,
  applyToolToNodes,
  createPartitionAction,
  flightsOf,
  type Tool,
  type ToolKind,
} from './tools.ts'

const n1: Selection = { kind: 'node', id: 'n1' }
const link: TopologyPart = { kind: 'link', a: 'n1', b: 'n2' }
const message: Selection = { kind: 'message', id: 7 }

function createSnapshot(): RunSnapshot {
  const blank = initialSnapshot(['n1', 'n2', 'n3'])
  const flight = (id: number, from: string, to: string, due: number) =>
    [id, { id, from, to, message: { type: 'PING' }, sent: 0, due }] as const
  return {
    ...blank,
    flights: new Map([flight(7, 'n2', 'n3', 90), flight(8, 'n3', 'n2', 80), flight(9, 'n1', 'n3', 70)]),
  }
}

const flight7 = { id: 7, from: 'n2', to: 'n3', message: { type: 'PING' }, sent: 0, due: 2000 }

/** The playhead is paused at 1000.4 µs, so new interventions start at 1001. */
function contextWith(...interventions: Intervention[]): ActionContext {
  return { t: 1000.4, playing: false, speed: 1, faults: faultsAt(interventions, 1000.4), snapshot: createSnapshot() }
}

const resultOf = (kind: ToolKind, target: Selection, choice?: string, from?: string) => {
  const action = applyTool(choice ? { kind, choice } : { kind }, target, contextWith(), from)
  return action?.type === 'intervene' ? action.interventions : action
}

test('the select tool selects its target or clears the selection', () => {
  expect(applyTool({ kind: 'select' }, n1, contextWith())).toEqual({ type: 'select', selection: n1 })
  expect(applyTool({ kind: 'select' }, null, contextWith())).toEqual({ type: 'select', selection: null })
})

test('a tool used on a node creates an intervention at the playhead', () => {
  expect(resultOf('crash', n1)).toEqual([{ kind: 'crash', node: 'n1', at: 1001 }])
  expect(resultOf('pause', n1)).toEqual([{ kind: 'pause', node: 'n1', from: 1001 }])
  expect(resultOf('slow', n1)).toEqual([{ kind: 'slow', node: 'n1', factor: 4, from: 1001 }])
  expect(resultOf('slow', n1, 'once')).toEqual([{ kind: 'slowCall', node: 'n1', byUs: 2_000_000, calls: 1, at: 1001 }])
  expect(resultOf('skew', n1, 'behind')).toEqual([{ kind: 'skew', node: 'n1', at: 1001, byUs: -500_000 }])
  expect(resultOf('skew', n1, 'fast')).toEqual([{ kind: 'drift', node: 'n1', rate: 1.2, from: 1001 }])
  expect(resultOf('disk', n1)).toEqual([{ kind: 'diskLose', node: 'n1', at: 1001 }])
  expect(resultOf('disk', n1, 'corrupt')).toEqual([{ kind: 'diskCorrupt', node: 'n1', at: 1001 }])
  expect(resultOf('disk', n1, 'full')).toEqual([{ kind: 'diskFull', node: 'n1', from: 1001 }])
  expect(resultOf('fail', n1, '100')).toEqual([{ kind: 'fail', node: 'n1', percent: 100, from: 1001 }])
  expect(resultOf('partition', n1)).toEqual({ type: 'toggleMark', node: 'n1' })
})

test('the crash tool restarts a crashed node', () => {
  const { nodes, ...rest } = createSnapshot()
  const crashed = { ...rest, nodes: { ...nodes, n1: { ...nodes.n1, status: 'crashed' } } } as RunSnapshot

  expect(applyTool({ kind: 'crash' }, n1, { ...contextWith(), snapshot: crashed })).toEqual({
    type: 'intervene',
    interventions: [{ kind: 'restart', node: 'n1', at: 1001 }],
  })
})

test('using a tool again ends the fault that it started', () => {
  const cases: [Tool, Selection, Intervention][] = [
    [{ kind: 'pause' }, n1, { kind: 'pause', node: 'n1', from: 0 }],
    [{ kind: 'slow' }, n1, { kind: 'slow', node: 'n1', factor: 2, from: 0 }],
    [{ kind: 'disk', choice: 'full' }, n1, { kind: 'diskFull', node: 'n1', from: 0 }],
    [{ kind: 'skew', choice: 'slow' }, n1, { kind: 'drift', node: 'n1', rate: 1.5, from: 0 }],
    [{ kind: 'fail' }, n1, { kind: 'fail', node: 'n1', percent: 10, from: 0 }],
    [{ kind: 'cut' }, link, { kind: 'cut', link: { a: 'n2', b: 'n1', way: 'one' }, from: 0 }],
    [{ kind: 'drop' }, link, { kind: 'drop', link: { a: 'n1', b: 'n2', way: 'both' }, percent: 5, from: 0 }],
    [{ kind: 'delay', choice: 'reorder' }, link, { kind: 'reorder', link: { a: 'n1', b: 'n2', way: 'both' }, from: 0 }],
  ]

  for (const [tool, target, active] of cases) {
    expect(applyTool(tool, target, contextWith(active))).toEqual({ type: 'end', kind: active.kind, part: target })
  }
})

test('a fault on all links is not ended by clicking one link', () => {
  const everywhere: Intervention = { kind: 'drop', link: { a: '*', b: '*', way: 'both' }, percent: 5, from: 0 }

  expect(applyTool({ kind: 'drop' }, link, contextWith(everywhere))?.type).toBe('intervene')
})

test('link faults last two seconds, except for cuts, which last until healed', () => {
  const both = { a: 'n1', b: 'n2', way: 'both' }
  expect(resultOf('cut', link)).toEqual([{ kind: 'cut', link: both, from: 1001 }])
  expect(resultOf('cut', link, 'one', 'n2')).toEqual([
    { kind: 'cut', link: { a: 'n2', b: 'n1', way: 'one' }, from: 1001 },
  ])
  expect(resultOf('drop', link)).toEqual([{ kind: 'drop', link: both, percent: 20, from: 1001, to: 2_001_001 }])
  expect(resultOf('delay', link)).toEqual([{ kind: 'delay', link: both, byUs: 300_000, from: 1001, to: 2_001_001 }])
  expect(resultOf('duplicate', link)).toEqual([
    { kind: 'duplicate', link: both, percent: 50, from: 1001, to: 2_001_001 },
  ])
})

test('a tool skips nodes that already have its fault, and crash restarts nodes only if all have crashed', () => {
  const paused = contextWith({ kind: 'pause', node: 'n1', from: 0 })
  expect(applyToolToNodes({ kind: 'pause' }, ['n1', 'n2', 'n3'], paused)).toMatchObject({
    interventions: [{ node: 'n2' }, { node: 'n3' }],
  })
  expect(applyToolToNodes({ kind: 'pause' }, ['n1'], paused)).toBeNull()
  const withCrashed = (...ids: string[]): ActionContext => {
    const { nodes, ...rest } = createSnapshot()
    const crashed = ids.map((id) => [id, { ...nodes[id], status: 'crashed' }])
    return { ...contextWith(), snapshot: { ...rest, nodes: { ...nodes, ...Object.fromEntries(crashed) } } }
  }
  expect(applyToolToNodes({ kind: 'crash' }, ['n1', 'n2'], withCrashed('n1'))).toMatchObject({
    interventions: [{ kind: 'crash', node: 'n2' }],
  })
  expect(applyToolToNodes({ kind: 'crash' }, ['n1', 'n2'], withCrashed('n1', 'n2'))).toMatchObject({
    interventions: [{ kind: 'restart' }, { kind: 'restart' }],
  })
})

test('a node that is away joins only if no marked node is running, and is never paused', () => {
  const withStatuses = (statuses: Readonly<Record<string, string>>): ActionContext => {
    const { nodes, ...rest } = createSnapshot()
    const changed = Object.entries(statuses).map(([id, status]) => [id, { ...nodes[id], status }])
    return { ...contextWith(), snapshot: { ...rest, nodes: { ...nodes, ...Object.fromEntries(changed) } } }
  }
  for (const kind of ['crash', 'pause'] as const)
    expect(applyToolToNodes({ kind }, ['n1', 'n2'], withStatuses({ n1: 'away' }))).toMatchObject({
      interventions: [{ kind, node: 'n2' }],
    })
  expect(applyToolToNodes({ kind: 'crash' }, ['n1', 'n2'], withStatuses({ n1: 'away', n2: 'crashed' }))).toMatchObject({
    interventions: [{ kind: 'do', action: 'join' }, { kind: 'restart' }],
  })
})

test('drop and delay act on a message, whereas reorder and cut act on its link', () => {
  expect(resultOf('delay', message)).toEqual([{ kind: 'delayMessage', message: 7, byUs: 300_000, at: 1001 }])
  expect(resultOf('delay', message, 'reorder')).toMatchObject([{ kind: 'reorder', link: { a: 'n2', b: 'n3' } }])
  expect(resultOf('drop', message)).toEqual([{ kind: 'dropMessage', message: 7, at: 1001 }])
  expect(resultOf('cut', message)).toEqual([{ kind: 'cut', link: { a: 'n2', b: 'n3', way: 'both' }, from: 1001 }])
})

test('a tool does nothing on an invalid target', () => {
  expect(applyTool({ kind: 'crash' }, link, contextWith())).toBeNull()
  expect(applyTool({ kind: 'cut' }, n1, contextWith())).toBeNull()
  expect(applyTool({ kind: 'crash' }, null, contextWith())).toBeNull()
  expect(applyTool({ kind: 'cut' }, { kind: 'message', id: 99 }, contextWith())).toBeNull()
})

test('the heal and traffic tools need no target', () => {
  expect(applyGlobalTool({ kind: 'heal' }, contextWith())).toMatchObject({
    interventions: [{ kind: 'heal', at: 1001 }],
  })
  expect(applyGlobalTool({ kind: 'traffic', choice: 'rise' }, contextWith())).toMatchObject({
    interventions: [{ kind: 'traffic', first: 1, factor: 5, from: 1001, to: 10_001_001 }],
  })
  expect(applyGlobalTool({ kind: 'traffic', choice: '10' }, contextWith())).toMatchObject({
    interventions: [{ kind: 'traffic', factor: 10, from: 1001, to: 2_001_001 }],
  })
  expect(applyGlobalTool({ kind: 'crash' }, contextWith())).toBeNull()
})

test('a partition is created only if there are at least two groups', () => {
  expect(createPartitionAction([['n1'], ['n2', 'n3']], contextWith())).toMatchObject({
    interventions: [{ kind: 'partition', at: 1001, groups: [['n1'], ['n2', 'n3']] }],
  })
  expect(createPartitionAction([['n1', 'n2', 'n3']], contextWith())).toBeNull()
})

test('lists the messages of a link or node in order of arrival', () => {
  const ids = (part: TopologyPart) => flightsOf(part, contextWith()).map(({ id }) => id)

  expect(ids({ kind: 'link', a: 'n2', b: 'n3' })).toEqual([8, 7])
  expect(ids({ kind: 'node', id: 'n3' })).toEqual([9, 8, 7])
  expect(ids(link)).toEqual([])
})

test('rounds the intervention time up during playback, and uses the playhead when paused', () => {
  const actionWhen = (playing: boolean, speed: number) =>
    applyTool({ kind: 'crash' }, n1, { ...contextWith(), t: 12_830_799.5, playing, speed })
  expect(actionWhen(false, 1)).toEqual({
    type: 'intervene',
    interventions: [{ kind: 'crash', node: 'n1', at: 12_830_800 }],
  })
  expect(actionWhen(true, 1)).toEqual({
    type: 'intervene',
    interventions: [{ kind: 'crash', node: 'n1', at: 12_840_000 }],
  })
  expect(actionWhen(true, 0.1)).toEqual({
    type: 'intervene',
    interventions: [{ kind: 'crash', node: 'n1', at: 12_831_000 }],
  })
})

// Interventions run before other events with the same timestamp, so the message would not have been sent yet.
test('a message sent at the playhead is dropped 1 µs later', () => {
  const justSent = {
    ...contextWith(),
    t: 1001,
    snapshot: { ...createSnapshot(), flights: new Map([[7, { ...flight7, sent: 1001 }]]) },
  }
  expect(applyTool({ kind: 'drop' }, message, justSent)).toMatchObject({ interventions: [{ message: 7, at: 1002 }] })
  expect(applyTool({ kind: 'drop' }, message, contextWith())).toMatchObject({
    interventions: [{ message: 7, at: 1001 }],
  })
})
