// Short runs in which leaders change while clients write, so that the logs diverge. One in three goes on until the
// deadline for repairing them.
import { ids } from '../../pattern-parts/topologies.ts'
import { pick } from '../../sim/random.ts'
import { drawCrashOfSender, drawElectionRequests, drawLinkFaults } from '../common/electionFaults.ts'
import type { RandomCheck } from '../exercise.ts'
import type { ProgramTrace } from '../raft-election/trace.ts'
import type { LogSettings } from './cluster.ts'
import { allowedHeartbeats } from './monitors/progress.ts'

const FAULTS_END_MS = 1400

export const randomCheck: RandomCheck<LogSettings> = {
  runs: 16,
  draw(random) {
    const nodes = ids('s', pick(random, [3, 3, 4, 5]))
    const heartbeatInterval = random.int(90, 160)
    const electionTimeoutMin = heartbeatInterval + random.int(100, 250)
    const writes = Array.from(
      { length: random.int(3, 6) },
      (_, index) =>
        `ask ${pick(random, ['client', 'client2'])} put x=${index + 1} at ${random.int(80, FAULTS_END_MS)}ms`,
    )
    const heartbeatsAfter = random.chance(33) ? allowedHeartbeats(writes.length + 2) : 4
    const window = { fromMs: 100, toMs: FAULTS_END_MS }
    return {
      parameters: {
        nodes: nodes.length,
        clients: 2,
        initialLogs: pick(random, ['empty', 'empty', 'figure8'] as const),
        latency: random.int(3, 20),
        heartbeatInterval,
        electionTimeoutMin,
        electionTimeoutMax: electionTimeoutMin + random.int(120, 250),
        requestTimeout: random.int(400, 900),
      },
      untilMs: FAULTS_END_MS + heartbeatsAfter * heartbeatInterval,
      interventions: [
        `do ${pick(random, nodes)} startElection at 10ms`,
        ...writes,
        ...drawElectionRequests(random, nodes, random.int(1, 4), FAULTS_END_MS),
        ...drawLinkFaults(random, nodes, random.int(1, 4), FAULTS_END_MS),
      ],
      randomFaults: [
        { kinds: ['crash'], count: random.int(0, 2), ...window, nodes },
        { kinds: ['partition', 'drop', 'duplicate', 'reorder'], count: random.int(1, 3), ...window },
      ],
      aimedFaults: [
        drawCrashOfSender<ProgramTrace>(random, ['AppendEntries', 'AppendEntriesResponse'], FAULTS_END_MS / 2),
      ],
    }
  },
}
