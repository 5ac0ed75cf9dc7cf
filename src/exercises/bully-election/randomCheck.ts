// Short runs with any timeouts, in which nodes crash during elections. Most runs also have network faults. The others
// do not, because `one-leader` assumes a reliable network.
import { ids } from '../../pattern-parts/topologies.ts'
import type { ElectionSettings } from '../../patterns/leader-election/parameters.ts'
import type { ElectionTrace } from '../../patterns/leader-election/protocol/trace.ts'
import { drawCrashOfSender, drawElectionRequests, drawLinkFaults } from '../common/electionFaults.ts'
import type { RandomCheck } from '../exercise.ts'

const FAULTS_END_MS = 1200

export const randomCheck: RandomCheck<ElectionSettings> = {
  runs: 15,
  draw(random) {
    const nodes = ids('n', random.int(3, 5))
    const heartbeatInterval = random.int(70, 200)
    const answerTimeout = random.int(70, 140)
    // A leader that is challenged may hold a new election, and sends no heartbeat meanwhile.
    const electionTimeout = heartbeatInterval + answerTimeout + random.int(60, 150)
    const hasNetworkFaults = random.chance(70)
    const window = { fromMs: 0, toMs: FAULTS_END_MS }
    return {
      parameters: {
        nodes: nodes.length,
        latency: random.int(2, 15),
        heartbeatInterval,
        answerTimeout,
        electionTimeoutMin: electionTimeout,
        electionTimeoutMax: electionTimeout,
      },
      untilMs: FAULTS_END_MS + heartbeatInterval + electionTimeout + 6 * answerTimeout + 100,
      interventions: [
        ...drawElectionRequests(random, nodes, random.int(1, 3), FAULTS_END_MS),
        ...drawLinkFaults(random, nodes, hasNetworkFaults ? random.int(2, 5) : 0, FAULTS_END_MS),
      ],
      randomFaults: [
        { ...window, kinds: ['crash'], count: random.int(1, 3), nodes },
        { ...window, kinds: ['partition', 'drop', 'duplicate', 'reorder'], count: hasNetworkFaults ? 2 : 0 },
      ],
      aimedFaults: [drawCrashOfSender<ElectionTrace>(random, ['ANSWER', 'ELECTION', 'COORDINATOR'], FAULTS_END_MS / 2)],
    }
  },
}
