import { range } from 'd3-array'
import { flow, node, ring, row, values, valueToken } from '../../src/drawing/kit.ts'
import type { Specimen } from '../specimen.ts'
import { CLIENT, peers, SERVER, stepAt } from './common.ts'

const WRITE_MS = 2000

const copyOf = (holder: string, version: number) => valueToken(holder, { version, text: String(version) })

export const valueSpecimens: readonly Specimen[] = [
  {
    title: 'A value rides on a message and lands in a node',
    nodes: [CLIENT, SERVER],
    links: [{ a: 'client', b: 'server', everyMs: WRITE_MS }],
    scene: ({ t, snapshot }) => {
      const [flight] = snapshot.flights.values()
      const sent = stepAt(t, WRITE_MS)
      const holds = values({ tokens: [copyOf('server', flight ? Math.max(0, sent - 1) : sent)] })
      return { content: flow([node('client'), node('server', { holds })]), message: () => copyOf('server', sent) }
    },
  },
  {
    title: 'Siblings beside the peers of a ring, and a peer that has no value',
    nodes: peers(4),
    scene: ({ topology }) => {
      const nodes = topology.nodes.map(({ id }, count) => {
        const tokens = range(1, count + 1).map((version) => copyOf(id, version))
        return node(id, { beside: values({ tokens, keepsOneCell: true, capacity: 2 }) })
      })
      return { content: ring(nodes) }
    },
  },
  {
    title: 'Several keys in two rows, and large cells',
    scene: () => {
      const keys = ['a', 'b', 'c'].map((key, version) => valueToken('left', { of: key, version, text: key }))
      const large = valueToken('right', { version: 2, text: 'x=12', isHollow: true })
      const parts = [
        values({ tokens: [...keys, undefined], capacity: 4, perRow: 2 }),
        values({ tokens: [large], hasLargeCells: true }),
      ]
      return { content: row(parts, { gap: 'group' }) }
    },
  },
]
