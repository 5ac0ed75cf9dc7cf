import { expect, test } from 'vitest'
import type { LinkSpec } from '../../sim/model.ts'
import type { Point } from '../geometry/boxes.ts'
import type { TopologyPart } from '../selection.ts'
import { layOut } from '../stage/layout/layout.ts'
import { commandForKey, type Direction, findNextFocus, type KeyPress } from './keyBindings.ts'

const key = (name: string, modifiers: Partial<KeyPress> = {}): KeyPress => ({
  key: name,
  shiftKey: false,
  ctrlKey: false,
  metaKey: false,
  altKey: false,
  ...modifiers,
})

test('maps keys to commands for the focused node or link', () => {
  expect(commandForKey(key('c'), 'node')).toEqual({ type: 'crash' })
  expect(commandForKey(key('C'), 'node')).toEqual({ type: 'crash' })
  expect(commandForKey(key('r'), 'node')).toEqual({ type: 'restart' })
  expect(commandForKey(key('p'), 'node')).toEqual({ type: 'pause' })
  expect(commandForKey(key('x'), 'link')).toEqual({ type: 'cut' })
  expect(commandForKey(key('d'), 'link')).toEqual({ type: 'drop' })
  expect(commandForKey(key('L'), 'node')).toEqual({ type: 'delay' })
  expect(commandForKey(key('i'), 'node')).toEqual({ type: 'isolate' })
  expect(commandForKey(key('m'), 'node')).toEqual({ type: 'toggleMark' })
  expect(commandForKey(key('Enter'), 'link')).toEqual({ type: 'applyTool' })
  expect(commandForKey(key('Enter', { shiftKey: true }), 'node')).toEqual({ type: 'toggleMark' })
  expect(commandForKey(key('Escape'), 'node')).toEqual({ type: 'cancel' })
  expect(commandForKey(key('ArrowUp'), 'node')).toEqual({ type: 'move', direction: 'up' })
})

test('"." and "," select messages even with Shift; "A", the menu key and Shift+F10 open the menu', () => {
  for (const modifiers of [{}, { shiftKey: true }]) {
    expect(commandForKey(key('.', modifiers), 'link')).toEqual({ type: 'nextMessage' })
    expect(commandForKey(key(',', modifiers), 'node')).toEqual({ type: 'previousMessage' })
  }
  for (const pressed of [key('a'), key('ContextMenu'), key('F10', { shiftKey: true })])
    expect(commandForKey(pressed, 'link')).toEqual({ type: 'menu' })
  expect(commandForKey(key('F10'), 'node')).toBeNull()
})

test('ignores keys that do not apply to the focused element or that belong to the page', () => {
  for (const name of ['c', 'r', 'p', 'm']) expect(commandForKey(key(name), 'link')).toBeNull()
  expect(commandForKey(key('x'), 'node')).toBeNull()
  for (const name of [' ', 'f', 'z', '?', '[', 'Home', 'End', 'Tab'])
    expect(commandForKey(key(name), 'node')).toBeNull()
  expect(commandForKey(key('ArrowLeft', { shiftKey: true }), 'node')).toBeNull()
  expect(commandForKey(key('r', { ctrlKey: true }), 'node')).toBeNull()
  expect(commandForKey(key('c', { metaKey: true }), 'node')).toBeNull()
})

const row = new Map<string, Point>([
  ['client', { x: 0, y: 0 }],
  ['breaker', { x: 200, y: 0 }],
  ['service', { x: 400, y: 0 }],
])
const link = (a: string, b: string): LinkSpec => ({ a, b, latencyMs: 1, jitterMs: 0 })
const rowLinks = [link('client', 'breaker'), link('breaker', 'service')]

test('arrow keys move the focus alternately to nodes and links along a row', () => {
  const walk = (start: TopologyPart, ...directions: Direction[]) =>
    directions.reduce((focus, direction) => findNextFocus(focus, direction, row, rowLinks) ?? focus, start)

  const first: TopologyPart = { kind: 'node', id: 'client' }
  expect(walk(first, 'right')).toEqual({ kind: 'link', a: 'client', b: 'breaker' })
  expect(walk(first, 'right', 'right')).toEqual({ kind: 'node', id: 'breaker' })
  expect(walk(first, 'right', 'right', 'right', 'right')).toEqual({ kind: 'node', id: 'service' })
  expect(walk(first, 'right', 'left')).toEqual(first)
  expect(walk({ kind: 'node', id: 'service' }, 'left', 'left')).toEqual({ kind: 'node', id: 'breaker' })
  expect(findNextFocus(first, 'left', row, rowLinks)).toBeNull()
})

test('an arrow key perpendicular to a link moves the focus to the next link of the same node', () => {
  const star = new Map<string, Point>([
    ['hub', { x: 0, y: 0 }],
    ['east', { x: 100, y: 0 }],
    ['south', { x: 10, y: 100 }],
    ['west', { x: -100, y: 0 }],
  ])
  const spokes = [link('hub', 'east'), link('south', 'hub'), link('hub', 'west')]

  expect(findNextFocus({ kind: 'link', a: 'hub', b: 'east' }, 'down', star, spokes)).toEqual({
    kind: 'link',
    a: 'hub',
    b: 'south',
  })
  expect(findNextFocus({ kind: 'link', a: 'hub', b: 'east' }, 'up', star, spokes)).toEqual({
    kind: 'link',
    a: 'hub',
    b: 'west',
  })
})

test('an arrow key moves the focus to the nearest node if no link points in its direction', () => {
  expect(findNextFocus({ kind: 'node', id: 'client' }, 'right', row, [])).toEqual({ kind: 'node', id: 'breaker' })
})

test.each([3, 4, 5, 6, 7, 8, 9])('arrow keys can reach every node and link of a full mesh of %i nodes', (count) => {
  const specs = Array.from({ length: count }, (_, k) => ({ id: `n${k + 1}`, role: 'node' }))
  const links = specs.flatMap((a, k) => specs.slice(k + 1).map((b) => link(a.id, b.id)))
  const { nodes } = layOut({ nodes: specs, links, arrangement: 'circle' }, () => ({ client: false, kind: 'peer' }), {
    width: 770,
    height: 520,
  })
  const name = (part: TopologyPart) => (part.kind === 'node' ? part.id : [part.a, part.b].sort().join('--'))

  const visited = new Map<string, TopologyPart>()
  const queue: TopologyPart[] = [{ kind: 'node', id: 'n1' }]
  for (const part of queue) {
    const visitKey = part.kind === 'node' ? part.id : `${part.a}>${part.b}`
    if (visited.has(visitKey)) continue
    visited.set(visitKey, part)
    for (const direction of ['left', 'right', 'up', 'down'] as const) {
      const next = findNextFocus(part, direction, nodes, links)
      if (next) queue.push(next)
    }
  }

  expect(new Set([...visited.values()].map(name)).size).toBe(count + links.length)
})
