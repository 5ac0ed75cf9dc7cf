// Clients add to a counter, and read it. After the `g-counter` workload of Jepsen's Maelstrom.
import type { GrowOnlyType } from '../grow-only/dataType.ts'
import { defineGrowOnlyWorkload } from '../grow-only/workload.ts'
import { claims, describeBadRead } from './claims.ts'

const counter: GrowOnlyType<number> = {
  write: 'add',
  empty: 0,
  apply: (count, { amount }) => count + Number(amount),
  fromRead: Number,
  merge: Math.max,
  findShortfall: (count, expected) => (count < expected ? expected : undefined),
}

/**
 * New additions can hide a lost one, since a read is only a sum. So in each cycle of operations, they stop after the
 * busy part. At the default rate, that leaves the nodes time to converge.
 */
const CYCLE = 30
const BUSY_PART = 10

export const growOnlyCounter = defineGrowOnlyWorkload({
  variant: {
    id: 'grow-only-counter',
    title: { en: 'Grow-only counter', fr: 'Compteur croissant' },
    summary: {
      en: 'Clients add to a counter on any node, and all the nodes must reach the same total.',
      fr: 'Les clients incrémentent un compteur sur n’importe quel nœud, et tous les nœuds doivent arriver au même total.',
    },
  },
  type: counter,
  write: {
    title: { en: 'Add to the counter', fr: 'Ajouter au compteur' },
    argument: 'amount',
    label: { en: 'amount {value}', fr: 'quantité {value}' },
    min: 1,
    isDue: (_, count) => count % CYCLE < BUSY_PART && count % 2 === 0,
    draw: (random) => random.int(1, 5),
  },
  claims,
  describe: describeBadRead,
})
