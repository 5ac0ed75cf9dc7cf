// Rival requests in a short burst of faults. The burst is short so that a proposer that gets no rejections, and so has to
// climb one ballot at a time, can still catch up well before the deadline.
import { ids } from '../../pattern-parts/topologies.ts'
import type { PaxosSettings } from '../../patterns/paxos/parameters.ts'
import { pick } from '../../sim/random.ts'
import { drawCrashOfSender, drawLinkFaults } from '../common/electionFaults.ts'
import type { RandomCheck } from '../exercise.ts'
import { TERMINATION_MS } from './claims.ts'

const FAULTS_END_MS = 400

export const randomCheck: RandomCheck<PaxosSettings> = {
  runs: 24,
  draw(random) {
    const proposers = ids('p', random.int(2, 3))
    const acceptors = ids('a', random.int(2, 5))
    const nodes = [...proposers, ...acceptors]
    const values = [...'ABCDEFGH'].slice(random.int(0, 3))
    const request = (proposer: string, toMs: number) =>
      `ask ${proposer} propose value=${values.shift()} at ${random.int(1, toMs)}ms`
    const burst = { fromMs: 0, toMs: FAULTS_END_MS }
    return {
      parameters: { proposers: proposers.length, acceptors: acceptors.length, latency: random.int(5, 12), jitter: 2 },
      // An answer that retries forever makes a long run expensive.
      untilMs: 2000 + (random.chance(50) ? TERMINATION_MS : 0),
      interventions: [
        ...proposers.map((proposer) => request(proposer, 80)),
        request(pick(random, proposers), 2 * FAULTS_END_MS),
        `drop ${random.int(5, 35)}% on * from 0ms to ${FAULTS_END_MS}ms`,
        ...drawLinkFaults(random, nodes, random.int(1, 3), FAULTS_END_MS),
      ],
      randomFaults: [
        { kinds: ['crash'], count: random.int(0, 2), nodes, ...burst },
        { kinds: ['partition', 'duplicate', 'reorder'], count: random.int(1, 3), ...burst },
      ],
      aimedFaults: [drawCrashOfSender(random, ['Promise', 'Accept', 'Accepted'], FAULTS_END_MS / 2)],
    }
  },
}
