// Bursts of requests on clusters of any size, under the faults of one level.
import type { BlankSettings } from '../../patterns/blank-page/parameters.ts'
import { ANSWER_MS } from '../../patterns/blank-page/workloads/unique-ids/claims.ts'
import type { Random } from '../../sim/random.ts'
import { randomTimes } from '../common/randomTimes.ts'
import { drawFaults } from '../common/workloadFaults.ts'
import type { Scenario } from '../exercise.ts'
import type { Level } from '../levels.ts'

const REQUESTS = 30

function draw(random: Random, level: Level): Scenario<BlankSettings> {
  const isAboutLinks = level === 'loss' || level === 'partitions'
  const nodes = isAboutLinks ? random.int(2, 5) : random.chance(25) ? 1 : random.int(2, 9)
  const times = randomTimes(random, REQUESTS, 1, 300)
  const toMs = Math.max(1000, ...times)
  const faults = drawFaults(random, level, { nodes, fromMs: 1, toMs })
  const skew = `skew n${random.int(1, nodes)} -${random.int(1, toMs)}ms at ${random.int(1, toMs)}ms`
  return {
    ...faults,
    parameters: { nodes },
    untilMs: toMs + ANSWER_MS + 100,
    interventions: [
      ...times.map((atMs) => `ask c${random.int(1, nodes)} generate at ${atMs}ms`),
      ...faults.interventions,
      ...(level === 'crashes' ? [skew] : []),
    ],
  }
}

export const randomCheck = { runs: 24, draw }
