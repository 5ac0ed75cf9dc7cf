// One random run of broadcast or of the counter: bursts of writes and reads during the faults, and then silence.
import type { BlankSettings } from '../../../patterns/blank-page/parameters.ts'
import { clientIds } from '../../../patterns/blank-page/protocol/cluster.ts'
import { pick, type Random, shuffle } from '../../../sim/random.ts'
import type { Scenario } from '../../exercise.ts'
import type { Level } from '../../levels.ts'
import { randomTimes } from '../randomTimes.ts'
import { drawFaults } from '../workloadFaults.ts'
import { readAll, thenSilence, type Write } from './script.ts'

export const NODES_MAX = 5

export function drawRun(write: Write, random: Random, level: Level): Scenario<BlankSettings> {
  const nodes = random.int(2, NODES_MAX)
  const times = randomTimes(random, random.int(10, 24), 50, 400)
  // Zero and repeated numbers are kept to one level, so that mishandling them does not cost all four.
  const distinct = shuffle(
    random,
    times.map((_, index) => index + 1),
  )
  const numbers = level === 'reliable' ? distinct.map((number) => number % 8) : distinct
  const requests = times.map((atMs, index) => {
    const client = pick(random, clientIds(nodes))
    return random.chance(50) ? write(client, numbers[index] ?? 0, atMs) : `ask ${client} read at ${atMs}ms`
  })
  const toMs = Math.max(600, ...times) + 50
  const faults = drawFaults(random, level, { nodes, fromMs: 50, toMs })
  return { ...faults, ...thenSilence(nodes, toMs, [...requests, ...faults.interventions, ...readAll(nodes, toMs)]) }
}
