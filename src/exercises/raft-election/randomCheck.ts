// Short runs with many elections, in which any node may crash or lose some of its links. They end before the deadline
// of `a-leader-emerges`, which the scenes check: a broken rule shows much sooner.
import { ids } from '../../pattern-parts/topologies.ts'
import type { ElectionSettings } from '../../patterns/leader-election/parameters.ts'
import { drawCrashOfSender, drawElectionRequests, drawLinkFaults } from '../common/electionFaults.ts'
import type { RandomCheck } from '../exercise.ts'
import type { ProgramTrace } from './trace.ts'

const FAULTS_END_MS = 1600

export const randomCheck: RandomCheck<ElectionSettings> = {
  runs: 30,
  draw(random) {
    const nodes = ids('n', random.int(3, 6))
    const heartbeatInterval = random.int(80, 250)
    const electionTimeoutMin = heartbeatInterval + random.int(80, 250)
    const electionTimeoutMax = electionTimeoutMin + random.int(120, 250)
    return {
      parameters: {
        nodes: nodes.length,
        latency: random.int(3, 20),
        heartbeatInterval,
        electionTimeoutMin,
        electionTimeoutMax,
      },
      untilMs: FAULTS_END_MS + electionTimeoutMax + 100,
      interventions: [
        ...drawElectionRequests(random, nodes, random.int(2, 7), FAULTS_END_MS),
        ...drawLinkFaults(random, nodes, random.int(2, 5), FAULTS_END_MS),
      ],
      randomFaults: [
        { kinds: ['crash', 'skew'], count: random.int(0, 3), fromMs: 0, toMs: FAULTS_END_MS, nodes },
        {
          kinds: ['partition', 'drop', 'duplicate', 'reorder'],
          count: random.int(1, 3),
          fromMs: 0,
          toMs: FAULTS_END_MS,
        },
      ],
      aimedFaults: [drawCrashOfSender<ProgramTrace>(random, ['RequestVote', 'RequestVoteResponse'], FAULTS_END_MS / 2)],
    }
  },
}
