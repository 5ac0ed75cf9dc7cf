import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type InterventionKind, startTime } from '../intervention.ts'
import { faultsAt } from '../interventions/activeFaults.ts'
import { printIntervention } from '../interventions/syntax/print.ts'
import { checkInterventions } from '../interventions/validation/checkInterventions.ts'
import type { NodeSpec, Topology } from '../model.ts'
import { randomStream } from '../random.ts'
import { toyModel } from '../toyModel.ts'
import { RANDOM_KINDS, randomInterventions } from './randomInterventions.ts'

const KINDS = [...RANDOM_KINDS, 'restart', 'heal', 'dropMessage', 'delayMessage'] as const satisfies InterventionKind[]
const window = { fromUs: 1_000_000, toUs: 20_000_000 }

/**
 * Returns a fully connected topology. With `mixed`, the first node starts outside the cluster, the second can leave it,
 * and the last two share a host.
 */
function topologyOf(size: number, mixed = false): Topology {
  const ids = Array.from({ length: size }, (_, index) => `n${index + 1}`)
  const links = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => ({ a, b, latencyMs: 10, jitterMs: 1 })))
  const nodes = ids.map((id, index): NodeSpec => {
    const member = (['away', 'present'] as const)[index]
    return {
      id,
      role: 'greeter',
      ...(mixed && member && { member }),
      ...(mixed && index >= size - 2 && { host: 'pod' }),
    }
  })
  return { nodes, links, arrangement: 'circle' }
}

const anyCase = fc.record({
  seed: fc.integer({ min: 0, max: 0xffff_ffff }),
  size: fc.integer({ min: 2, max: 9 }),
  kinds: fc.subarray<InterventionKind>(KINDS, { minLength: 1 }),
  count: fc.integer({ min: 0, max: 12 }),
  mixed: fc.boolean(),
})

test('draws valid interventions of the requested kinds that start and end within the window', {
  tags: 'long',
}, async () => {
  await fc.assert(
    fc.property(anyCase, ({ seed, size, kinds, count, mixed }) => {
      const topology = topologyOf(size, mixed)
      const interventions = randomInterventions(randomStream(seed, 'test'), topology, toyModel, kinds, window, count)

      expect(checkInterventions(interventions, topology, toyModel, window.toUs)).toEqual([])
      const allowed = [...kinds, 'heal', 'restart']
      for (const intervention of interventions) {
        expect(allowed).toContain(intervention.kind)
        expect(startTime(intervention)).toBeGreaterThanOrEqual(window.fromUs)
        // Times are whole milliseconds, so none is printed in µs.
        expect(printIntervention(intervention)).not.toMatch(/\dus\b/)
      }
      expect(interventions.map(startTime)).toEqual(interventions.map(startTime).sort((a, b) => a - b))
      // Every fault has ended by the end of the window, except clock skew, which is permanent.
      expect({ ...faultsAt(interventions, window.toUs), skewUs: {} }).toEqual(faultsAt([], 0))
      const crashCount = interventions.filter(({ kind }) => kind === 'crash').length
      const restartCount = interventions.filter(({ kind }) => kind === 'restart').length
      expect(restartCount).toBe(crashCount + interventions.filter(({ kind }) => kind === 'diskFull').length)
    }),
    { numRuns: 500 },
  )
})

test('draws the same faults for the same seed, and different ones for another seed', () => {
  const draw = (seed: number) =>
    randomInterventions(randomStream(seed, 'test'), topologyOf(5), toyModel, KINDS, window, 6)
  expect(draw(1)).toEqual(draw(1))
  expect(draw(1)).not.toEqual(draw(2))
})

test('injects errors only at nodes that support them', () => {
  const { links } = topologyOf(3)
  const nodes = ['greeter', 'asker', 'greeter'].map((role, index) => ({ id: `n${index + 1}`, role }))
  const draw = (topology: Topology) =>
    randomInterventions(randomStream(7, 'test'), topology, toyModel, ['fail'], window, 50)
  const failing = draw({ nodes, links, arrangement: 'circle' }).map(
    (intervention) => 'node' in intervention && intervention.node,
  )
  expect(failing).toHaveLength(50)
  expect([...new Set(failing)].sort()).toEqual(['n1', 'n3'])
  const clientsOnly = nodes.map(({ id }) => ({ id, role: 'asker' }))
  expect(draw({ nodes: clientsOnly, links, arrangement: 'circle' })).toEqual([])
})

test('draws every kind of fault', () => {
  const drawn = new Set(
    randomInterventions(randomStream(7, 'test'), topologyOf(9), toyModel, KINDS, window, 400).map(({ kind }) => kind),
  )
  expect(RANDOM_KINDS.filter((kind) => !drawn.has(kind))).toEqual([])
})
