// When a node owes an answer. A linearizable register cannot answer on both sides of a partition (Gilbert and Lynch,
// "Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services", 2002).
import type { Monitor } from '../../../../sim/claim.ts'
import { type InterventionKind, startTime } from '../../../../sim/intervention.ts'
import { findBarrier } from '../../../../sim/interventions/activeFaults.ts'
import { type Disturbance, faultFreeSince, isFaultFree } from '../../../../sim/interventions/disturbance.ts'
import { answeredMonitor } from '../../claims/answered.ts'
import { nodeIds } from '../../protocol/cluster.ts'

/** Long enough for several elections. */
export const ANSWER_MS = 3000

const CLUSTER_CHANGES: readonly InterventionKind[] = ['crash', 'restart', 'partition', 'heal']

/** A change of the cluster excuses the requests in progress. Any other fault only postpones their deadline. */
export function majorityAnswers(nodes: number): Monitor<unknown> {
  return answeredMonitor(
    ANSWER_MS,
    (node, disturbance, receivedAt) =>
      isInMajority(node, nodes, disturbance) &&
      !disturbance.interventions.some((fault) => CLUSTER_CHANGES.includes(fault.kind) && startTime(fault) > receivedAt),
    (disturbance) => (isFaultFree(disturbance, ['crash', 'partition']) ? faultFreeSince(disturbance) : null),
  )
}

/** A side does not count if one of its nodes also reaches another side, since that can disrupt elections forever. */
function isInMajority(node: string, nodes: number, { faults, down }: Disturbance): boolean {
  const sideOf = (from: string) =>
    nodeIds(nodes).filter((to) => !(to in down) && findBarrier(faults, from, to) !== 'partition')
  const side = sideOf(node)
  return side.length > nodes / 2 && side.every((other) => sideOf(other).join() === side.join())
}
