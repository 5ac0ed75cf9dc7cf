// Clients broadcast integers, and read all those that their node knows. After the `broadcast` workload of Jepsen's
// Maelstrom.
import { SortedMap } from '../../../../sim/sortedMap.ts'
import type { GrowOnlyType } from '../grow-only/dataType.ts'
import { defineGrowOnlyWorkload } from '../grow-only/workload.ts'
import { claims, describeBadRead } from './claims.ts'

type Values = SortedMap<true>

const withAll = (set: Values, values: readonly number[]): Values =>
  values.reduce((all, value) => (all.has(value) ? all : all.set(value, true)), set)

const growOnlySet: GrowOnlyType<Values> = {
  write: 'broadcast',
  empty: SortedMap.EMPTY,
  apply: (set, { value }) => set.set(Number(value), true),
  fromRead: (result) => withAll(SortedMap.EMPTY, result as readonly number[]),
  merge: (a, b) => withAll(a, b.keys()),
  findShortfall: (set, expected) => expected.keys().find((value) => !set.has(value)),
  findRepeat: (result) =>
    (result as readonly number[]).toSorted((a, b) => a - b).find((value, index, sorted) => value === sorted[index + 1]),
}

const WRITE_PERCENT = 30

export const broadcast = defineGrowOnlyWorkload({
  variant: {
    id: 'broadcast',
    title: { en: 'Broadcast', fr: 'Diffusion' },
    summary: {
      en: 'A value that is given to one node must reach all the others.',
      fr: 'Une valeur confiée à un nœud doit parvenir à tous les autres.',
    },
  },
  type: growOnlySet,
  write: {
    title: { en: 'Broadcast a value', fr: 'Diffuser une valeur' },
    argument: 'value',
    label: { en: 'value {value}', fr: 'valeur {value}' },
    min: 0,
    isDue: (random) => random.chance(WRITE_PERCENT),
    draw: (_, count) => count + 1,
  },
  claims,
  describe: describeBadRead,
})
