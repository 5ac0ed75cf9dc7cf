// Overlapping reads and writes on clusters of 1 to 5 nodes, under the faults of one level.
import type { BlankSettings } from '../../patterns/blank-page/parameters.ts'
import { type Random, shuffle } from '../../sim/random.ts'
import { drawFaults } from '../common/workloadFaults.ts'
import type { Scenario } from '../exercise.ts'
import type { Level } from '../levels.ts'
import { pastDeadline, read, reads, write } from './script.ts'

const WINDOW = { fromMs: 500, toMs: 2000 }

/** Distinct, so that the checker always reaches a verdict. */
const VALUES = [0, 1, 2, 3]

function draw(random: Random, level: Level): Scenario<BlankSettings> {
  const nodes = level === 'reliable' && random.chance(50) ? 1 : random.int(2, 5)
  const faults = drawFaults(random, level, { nodes, ...WINDOW })
  const client = () => random.int(1, nodes)
  const requests = shuffle(random, VALUES).flatMap((value) => {
    const atMs = random.int(WINDOW.fromMs, WINDOW.toMs - 400)
    return [write(client(), value, atMs), read(client(), atMs + random.int(0, 400))]
  })
  return {
    ...faults,
    parameters: { nodes },
    untilMs: pastDeadline(WINDOW.toMs),
    interventions: [...requests, ...reads([1, nodes], WINDOW.toMs + 10, 0), ...faults.interventions],
  }
}

export const randomCheck = { runs: 12, draw }
