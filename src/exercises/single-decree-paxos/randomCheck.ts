// Rival requests in a short burst of faults. The burst is short so that a proposer that gets no rejections, and so has to
// climb one ballot at a time, can still catch up well before the deadline.
import { ids } from '../../pattern-parts/topologies.ts'
import type { PaxosSettings } from '../../patterns/paxos/parameters.ts'
import { majorityOf } from '../../patterns/paxos/protocol/messages.ts'
import type { PaxosTrace } from '../../patterns/paxos/protocol/trace.ts'
import { pick, type Random } from '../../sim/random.ts'
import { drawCrashOfSender, drawLinkFaults } from '../common/electionFaults.ts'
import type { RandomCheck, Scenario } from '../exercise.ts'
import { TERMINATION_MS } from './claims.ts'
import { scenes } from './scenes.ts'

const FAULTS_END_MS = 400

/** These scenes set their trap only if the first ballots of p1, p2 and p3 are in ascending order. */
const ORDERED_SCENES = scenes.filter(({ id }) =>
  ['highest-value', 'late-accept', 'late-rejection', 'duel'].includes(id),
)

export const randomCheck: RandomCheck<PaxosSettings> = {
  runs: 30,
  draw: (random) => (random.chance(30) ? reverseProposers(pick(random, ORDERED_SCENES)) : drawBurst(random)),
}

/** Sets the same trap for a program that numbers its ballots the other way round. */
function reverseProposers({ parameters, untilMs, interventions }: Scenario<PaxosSettings>): Scenario<PaxosSettings> {
  const reversed = interventions.map((line) => line.replace(/\bp(\d)/g, (_, number) => `p${4 - Number(number)}`))
  return { parameters: { ...parameters, proposers: 3 }, untilMs, interventions: reversed }
}

function drawBurst(random: Random): Scenario<PaxosSettings> {
  const proposers = ids('p', random.int(2, 3))
  const acceptors = ids('a', random.int(2, 5))
  const nodes = [...proposers, ...acceptors]
  const values = [...'ABCDEFGH'].slice(random.int(0, 3))
  const request = (proposer: string, toMs: number) =>
    `ask ${proposer} propose value=${values.shift()} at ${random.int(1, toMs)}ms`
  const minority = random.chance(50) ? acceptors.slice(majorityOf(acceptors.length)) : []
  const burst = { fromMs: 0, toMs: FAULTS_END_MS }
  return {
    parameters: { proposers: proposers.length, acceptors: acceptors.length, latency: random.int(5, 12), jitter: 2 },
    // An answer that retries forever makes a long run expensive.
    untilMs: 2000 + (random.chance(50) ? TERMINATION_MS : 0),
    interventions: [
      ...proposers.map((proposer) => request(proposer, 80)),
      request(pick(random, proposers), 2 * FAULTS_END_MS),
      `drop ${random.int(5, 35)}% on * from 0ms to ${FAULTS_END_MS}ms`,
      ...minority.map((acceptor) => `drop 100% on ${acceptor}--* from 100ms`),
      ...drawLinkFaults(random, nodes, random.int(1, 3), FAULTS_END_MS),
    ],
    randomFaults: [
      { kinds: ['crash'], count: random.int(0, 2), nodes, ...burst },
      { kinds: ['partition', 'duplicate', 'reorder'], count: random.int(1, 3), ...burst },
    ],
    aimedFaults: [drawCrashOfSender<PaxosTrace>(random, ['Promise', 'Accept', 'Accepted'], FAULTS_END_MS / 2)],
  }
}
