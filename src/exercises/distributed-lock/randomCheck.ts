// Short and long turns on clusters of several sizes, under the faults of one level.
import type { BlankSettings } from '../../patterns/blank-page/parameters.ts'
import { clientIds } from '../../patterns/blank-page/protocol/cluster.ts'
import { pick, type Random } from '../../sim/random.ts'
import { drawFaults } from '../common/workloadFaults.ts'
import type { Scenario } from '../exercise.ts'
import type { Level } from '../levels.ts'
import { script, type Turn } from './script.ts'

const TURNS = 7
const HOLDS_MS = [1, 50, 200, 400, 700]
const FAULTS_END_MS = 2500

function draw(random: Random, level: Level): Scenario<BlankSettings> {
  const nodes = random.int(2, 5)
  const drawTurn = (atMs: number): Turn => [pick(random, clientIds(nodes)), atMs, pick(random, HOLDS_MS)]
  const turns = Array.from({ length: TURNS }, () => drawTurn(10 + 200 * random.int(0, 10)))
  const faults = drawFaults(random, level, { nodes, fromMs: 1, toMs: FAULTS_END_MS })
  return {
    ...faults,
    ...script([...turns, drawTurn(FAULTS_END_MS)], faults.interventions, FAULTS_END_MS),
    parameters: { nodes },
  }
}

export const randomCheck = { runs: 16, draw }
