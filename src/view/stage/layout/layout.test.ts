import { describe, expect, test } from 'vitest'
import type { NodeSpec, Topology } from '../../../sim/model.ts'
import type { Point, Size } from '../../geometry/boxes.ts'
import type { Layout, PlacedNode } from './geometry.ts'
import { layOut } from './layout.ts'
import type { RoleShape } from './sizeNodes.ts'
import { findLayoutProblems } from './testing.ts'
import { textWidth } from './textSize.ts'

const shapeOf = (role: string): RoleShape => ({
  client: role === 'client',
  kind: role === 'node' ? 'peer' : 'server',
  ...(role === 'breaker' && { glyph: { width: 112, height: 64 } }),
})

function circleTopology(servers: number, clients = 1): Topology {
  const nodes: NodeSpec[] = [
    ...Array.from({ length: servers }, (_, k) => ({ id: `n${k + 1}`, role: 'node' })),
    ...Array.from({ length: clients }, (_, k) => ({ id: clients === 1 ? 'client' : `client${k + 1}`, role: 'client' })),
  ]
  return { nodes, links: [], arrangement: 'circle' }
}

const columnsTopology = (...nodes: NodeSpec[]): Topology => ({ nodes, links: [], arrangement: 'columns' })

const wide: Size = { width: 770, height: 520 }
const small: Size = { width: 640, height: 380 }
const phone: Size = { width: 390, height: 460 }

const areas = { wide, small, phone }

describe.each(Object.entries(areas))('on a %s stage', (_, area) => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 20, 50])(
    'keeps %i servers and a client inside the area, without overlaps',
    (servers) => {
      const layout = layOut(circleTopology(servers), shapeOf, area)

      expect(layout.nodes.size).toBe(servers + 1)
      expect(findLayoutProblems(layout)).toEqual([])
      expect(layout).toMatchObject(area)
    },
  )
})

test('places the first server at the top and the others clockwise', () => {
  const { nodes } = layOut(circleTopology(4, 0), shapeOf, wide)
  const [n1, n2, n3, n4] = [...nodes.values()]

  expect(n1?.y).toBe(Math.min(...[...nodes.values()].map((node) => node.y)))
  expect(n2?.x).toBeGreaterThan(n1?.x ?? 0)
  expect(n3?.y).toBeGreaterThan(n2?.y ?? 0)
  expect(n4?.x).toBeLessThan(n3?.x ?? 0)
})

test('places clients outside the circle', () => {
  const { nodes } = layOut(circleTopology(5, 2), shapeOf, wide)

  const rightmost = Math.max(...[...nodes.values()].filter((node) => node.role === 'node').map((node) => node.x))
  for (const { role, x, halfWidth } of nodes.values())
    if (role === 'client') expect(x - halfWidth).toBeGreaterThan(rightmost)
})

test('lays out columns left to right, or top to bottom with rotated glyphs on a narrow stage', () => {
  const row = columnsTopology(
    { id: 'client', role: 'client' },
    { id: 'breaker', role: 'breaker' },
    { id: 'service', role: 'service' },
  )

  const horizontal = [...layOut(row, shapeOf, wide).nodes.values()]
  const narrow = layOut(row, shapeOf, phone)
  const vertical = [...narrow.nodes.values()]

  expect(horizontal.map((node) => node.x)).toEqual([...horizontal.map((node) => node.x)].sort((a, b) => a - b))
  expect(new Set(horizontal.map((node) => node.y)).size).toBe(1)
  expect(horizontal[1]).toMatchObject({ halfWidth: 56, halfHeight: 32, upright: false })
  expect(vertical.map((node) => node.y)).toEqual([...vertical.map((node) => node.y)].sort((a, b) => a - b))
  expect(new Set(vertical.map((node) => node.x)).size).toBe(1)
  expect(vertical[1]).toMatchObject({ halfWidth: 32, halfHeight: 56, upright: true })
  expect([...narrow.labels.values()].map(({ side }) => side)).toEqual(['right', 'right', 'right'])
})

test('puts consecutive nodes with the same role in one column', () => {
  const { nodes } = layOut(
    columnsTopology({ id: 'client', role: 'client' }, { id: 's1', role: 'service' }, { id: 's2', role: 'service' }),
    shapeOf,
    wide,
  )

  expect(nodes.get('s1')?.x).toBe(nodes.get('s2')?.x)
  expect(nodes.get('s1')?.y).toBeLessThan(nodes.get('s2')?.y ?? 0)
})

test('lays out explicit rows from top to bottom, in the given order', () => {
  const specs = ['client', 'leader', 's1', 's2', 's3'].map((id) => ({
    id,
    role: id === 'leader' ? 'breaker' : 'service',
  }))
  const rows = [
    ['client', 'leader'],
    ['s1', 's2', 's3'],
  ]
  for (const stage of [wide, phone]) {
    const { nodes } = layOut({ nodes: specs, links: [], arrangement: rows }, shapeOf, stage)
    const placed = rows.map((row) => row.map((id) => nodes.get(id) as PlacedNode))
    const [above, below] = placed.map((row) => row.map(({ y }) => y))
    expect(new Set(above).size + new Set(below).size).toBe(2)
    expect(above?.[0]).toBeLessThan(below?.[0] as number)
    for (const row of placed) expect(row.map(({ x }) => x)).toEqual(row.map(({ x }) => x).sort((a, b) => a - b))
    expect(nodes.get('leader')?.upright).toBe(false)
  }
})

test('groups nodes into columns by `line` instead of role when the topology sets it', () => {
  const { nodes } = layOut(
    columnsTopology(
      { id: 'b1', role: 'broker', line: 'cluster' },
      { id: 'controller', role: 'controller', line: 'cluster' },
      { id: 'c1', role: 'consumer', line: 'g1' },
      { id: 'c2', role: 'consumer', line: 'g1' },
      { id: 'c3', role: 'consumer', line: 'g2' },
    ),
    shapeOf,
    wide,
  )

  const x = (id: string) => nodes.get(id)?.x ?? Number.NaN
  expect(x('b1')).toBe(x('controller'))
  expect(x('c1')).toBe(x('c2'))
  expect([x('b1'), x('c1'), x('c3')]).toEqual([x('b1'), x('c1'), x('c3')].sort((a, b) => a - b))
  expect(x('c3')).toBeGreaterThan(x('c2'))
})

test('wraps long columns on a short stage instead of squeezing the nodes', () => {
  const consumers = Array.from({ length: 24 }, (_, index) => ({
    id: `c${index + 1}`,
    role: 'consumer',
    line: index < 12 ? 'g1' : 'g2',
  }))
  const row = columnsTopology({ id: 'b1', role: 'broker' }, ...consumers, { id: 'db', role: 'database' })
  for (const width of [700, 380]) {
    const layout = layOut(row, shapeOf, { width, height: 370 }, { top: 200 })
    expect(findLayoutProblems(layout)).toEqual([])
    expect(layout).toMatchObject({ width, height: 370 })
    for (const { y, halfHeight } of layout.nodes.values()) expect(y - halfHeight).toBeGreaterThan(200)
    expect(layout.labels.has('c1')).toBe(false)
  }
})

test('becomes taller than the stage, rather than pile up nodes that do not fit', () => {
  const stage = { width: 300, height: 120 }
  const layout = layOut({ ...circleTopology(16), arrangement: 'ring' }, shapeOf, stage)
  expect(findLayoutProblems(layout)).toEqual([])
  expect(layout.width).toBe(stage.width)
  expect(layout.height).toBeGreaterThan(stage.height)
})

test('bends a link that would run behind a node and its links, and leaves the others straight', () => {
  const nodes = ['b1', 'b2', 'b3'].map((id) => ({ id, role: 'broker' }))
  const links = ['b1 b3', 'b1 b2', 'b2 b3'].map((ends) => {
    const [a = '', b = ''] = ends.split(' ')
    return { a, b, latencyMs: 1, jitterMs: 0 }
  })
  const layout = layOut({ nodes, links, arrangement: 'columns' }, shapeOf, wide)
  expect(layout.links.map(({ bend }) => bend !== 0)).toEqual([true, false, false])
  expect(findLayoutProblems(layout)).toEqual([])
})

describe('node names', () => {
  const nameSizesOf = ({ nodes }: Layout, role: string) =>
    new Set([...nodes.values()].filter((node) => node.role === role).map(({ nameSize }) => nameSize))

  test('have the same size for all nodes of a role, and shrink or disappear when they do not fit', () => {
    const ringTopology = (servers: number): Topology => ({ ...circleTopology(servers), arrangement: 'ring' })
    expect(nameSizesOf(layOut(ringTopology(9), shapeOf, wide), 'node')).toEqual(new Set([15]))
    expect(nameSizesOf(layOut(ringTopology(50), shapeOf, { width: 960, height: 620 }), 'node')).toEqual(new Set([13]))
    expect(nameSizesOf(layOut(ringTopology(50), shapeOf, phone), 'node')).toEqual(new Set([null]))
    expect(nameSizesOf(layOut(ringTopology(50), shapeOf, phone), 'client')).toEqual(new Set([13]))
  })

  const paymentOn = (stage: Size, role: string) => {
    const topology = columnsTopology({ id: 'payments', role }, { id: 'db', role: 'database' })
    return layOut(topology, shapeOf, stage).nodes.get('payments') as PlacedNode
  }

  test('go outside a square that holds the icon, however long they are', () => {
    expect(paymentOn(wide, 'service')).toMatchObject({
      isNameInside: false,
      halfWidth: 32,
      halfHeight: 32,
      iconSize: 32,
    })
  })

  test('go inside a peer, and widen it when they are long', () => {
    const peer = paymentOn(wide, 'node')
    expect(peer).toMatchObject({ isNameInside: true, iconSize: 0 })
    expect(peer.halfWidth).toBeGreaterThan(textWidth(['payments'], 15) / 2 + 4)
  })
})

test('shrinks the nodes before it shortens their labels, and omits the labels last', () => {
  const withStates = (role: string): RoleShape => ({ ...shapeOf(role), states: ['waiting for a response'] })
  const layOutFive = (width: number, height: number) => layOut(circleTopology(5), withStates, { width, height })
  const large = layOutFive(770, 520)
  const medium = layOutFive(320, 280)
  const tiny = layOutFive(260, 140)
  expect([large, medium, tiny].map(({ labels }) => labels.size)).toEqual([6, 6, 0])
  expect(medium.labelsRoutineStates).toBe(true)
  expect(medium.nodes.get('n1')?.halfHeight).toBeLessThan(large.nodes.get('n1')?.halfHeight ?? 0)
})

describe('ring layout', () => {
  const ringTopology = (servers: number): Topology => ({ ...circleTopology(servers), arrangement: 'ring' })

  test.each([3, 5, 20, 50])('spaces %i servers evenly on the perimeter, without overlaps', (servers) => {
    const { nodes, ringPoint } = layOut(ringTopology(servers), shapeOf, wide)
    const allNodes = [...nodes.values()].slice(0, servers)

    expect(allNodes.map(({ x, y }) => ({ x, y }))).toEqual(allNodes.map((_, k) => ringPoint?.(k / servers)))
    expect(findLayoutProblems({ ...layOut(ringTopology(servers), shapeOf, wide) })).toEqual([])
  })

  test('keeps servers on the perimeter even when there are 50 of them', () => {
    const { nodes, ringPoint } = layOut(ringTopology(50), shapeOf, wide)
    const top = ringPoint?.(0) as Point
    const bottom = ringPoint?.(0.5) as Point
    const centre = { x: (top.x + bottom.x) / 2, y: (top.y + bottom.y) / 2 }
    const distances = [...nodes.values()].slice(0, 50).map(({ x, y }) => Math.hypot(x - centre.x, y - centre.y))

    expect(Math.min(...distances)).toBeGreaterThan((bottom.y - top.y) / 2 - 1)
  })
})

test('omits the links when there are too many to distinguish', () => {
  const fullMesh = (servers: number): Topology => {
    const topology = circleTopology(servers)
    const ids = topology.nodes.map(({ id }) => id)
    const links = ids.flatMap((a, k) => ids.slice(k + 1).map((b) => ({ a, b, latencyMs: 1, jitterMs: 0 })))
    return { ...topology, links }
  }
  expect(layOut(fullMesh(9), shapeOf, wide).links).toHaveLength(45)
  expect(layOut(fullMesh(50), shapeOf, wide).links).toEqual([])
})

describe.each(Object.entries({ ...areas, phone: { ...phone, height: 560 } }))(
  'two rows of glyphs on a %s stage',
  (_, area) => {
    const glyphs = { director: { width: 140, height: 68 }, worker: { width: 118, height: 68 } }
    const tierShapeOf = (role: string): RoleShape =>
      role === 'client'
        ? { client: true, kind: 'client' }
        : { client: false, kind: 'server', glyph: glyphs[role as keyof typeof glyphs] }

    test.each([1, 2, 3])('keeps %i workers under their director and inside the area, without overlaps', (count) => {
      const workers = Array.from({ length: count }, (_, index) => ({ id: `w${index + 1}`, role: 'worker' }))
      const above = [
        { id: 'client', role: 'client' },
        { id: 'd', role: 'director' },
      ]
      const arrangement = [['client', 'd', ''], workers.map(({ id }) => id)]
      const layout = layOut({ nodes: [...above, ...workers], links: [], arrangement }, tierShapeOf, area)
      const [client, director, ...below] = [...layout.nodes.values()] as [PlacedNode, PlacedNode, ...PlacedNode[]]

      expect(findLayoutProblems(layout)).toEqual([])
      const middle = ((below[0]?.x ?? 0) + (below.at(-1)?.x ?? 0)) / 2
      expect(Math.abs(director.x - middle)).toBeLessThan(director.halfWidth / 2)
      expect(client.y).toBe(director.y)
      for (const { y } of below) expect(y).toBeGreaterThan(director.y)
      for (const { x, halfWidth } of layout.nodes.values()) {
        expect(x - halfWidth).toBeGreaterThanOrEqual(0)
        expect(x + halfWidth).toBeLessThanOrEqual(area.width)
      }
    })
  },
)

test('splits a long row of glyphs into lines of similar length', () => {
  const workers = Array.from({ length: 5 }, (_, index) => ({ id: `w${index + 1}`, role: 'breaker' }))
  const arrangement = [['client'], workers.map(({ id }) => id)]
  const topology = { nodes: [...workers, { id: 'client', role: 'client' }], links: [], arrangement }
  const layout = layOut(topology, shapeOf, { width: 390, height: 360 })
  const yCoordinates = workers.map(({ id }) => layout.nodes.get(id)?.y)

  expect(findLayoutProblems(layout)).toEqual([])
  expect([...new Set(yCoordinates)].map((y) => yCoordinates.filter((other) => other === y).length)).toEqual([3, 2])
})
