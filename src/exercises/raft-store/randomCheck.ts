// Short runs in which clients share two keys while leaders change and responses are lost. Both keys are read at the end.
import { ids } from '../../pattern-parts/topologies.ts'
import { pick, type Random } from '../../sim/random.ts'
import { drawCrashOfSender, drawElectionRequests, drawLinkFaults } from '../common/electionFaults.ts'
import type { RandomCheck } from '../exercise.ts'
import type { ProgramTrace } from '../raft-election/trace.ts'
import type { LogSettings } from '../raft-log/cluster.ts'

const FAULTS_END_MS = 1300

const CLIENTS = ['client', 'client2', 'client3']

/** Each `put` has its own value, so a read identifies the write that it saw. */
function drawRequest(random: Random, value: number): string {
  const key = random.chance(75) ? 'x' : 'y'
  const write = random.chance(85) ? `put ${key}=${value}` : `delete key=${key}`
  const operation = random.chance(55) ? write : `get key=${key}`
  return `ask ${pick(random, CLIENTS)} ${operation} at ${random.int(80, FAULTS_END_MS)}ms`
}

export const randomCheck: RandomCheck<LogSettings> = {
  runs: 6,
  draw(random) {
    const nodes = ids('s', pick(random, [3, 3, 3, 4, 5]))
    const heartbeatInterval = random.int(90, 140)
    const electionTimeoutMin = heartbeatInterval + random.int(150, 300)
    const window = { fromMs: 100, toMs: FAULTS_END_MS }
    return {
      parameters: {
        nodes: nodes.length,
        clients: CLIENTS.length,
        latency: random.int(3, 20),
        heartbeatInterval,
        electionTimeoutMin,
        electionTimeoutMax: electionTimeoutMin + random.int(120, 250),
        requestTimeout: random.int(350, 600),
      },
      untilMs: FAULTS_END_MS + 1200,
      interventions: [
        `do ${pick(random, nodes)} startElection at 10ms`,
        ...Array.from({ length: random.int(6, 9) }, (_, index) => drawRequest(random, index + 1)),
        `cut *->${pick(random, CLIENTS)} from 100ms to ${random.int(400, FAULTS_END_MS)}ms`,
        ...drawElectionRequests(random, nodes, random.int(0, 2), FAULTS_END_MS),
        ...drawLinkFaults(random, nodes, random.int(0, 2), FAULTS_END_MS),
        `ask client get key=x at ${FAULTS_END_MS + 700}ms`,
        `ask client2 get key=y at ${FAULTS_END_MS + 700}ms`,
      ],
      randomFaults: [
        { kinds: ['crash'], count: random.int(0, 1), ...window, nodes },
        { kinds: ['partition', 'drop', 'duplicate', 'reorder'], count: random.int(1, 3), ...window },
      ],
      aimedFaults: [drawCrashOfSender<ProgramTrace>(random, ['response', 'AppendEntries'], FAULTS_END_MS / 2)],
    }
  },
}
