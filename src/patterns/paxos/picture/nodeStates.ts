// What an acceptor and the learner hold. For a crashed node, that is what it will find on its disk.
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import { acceptorFields, STATE_KEY, stateRecord } from '../protocol/acceptor.ts'
import { LEARNED_KEY, learnedRecord, learnerFields } from '../protocol/learner.ts'
import type { Proposal, Value } from '../protocol/messages.ts'

export function acceptorStateOf(node: NodeSnapshot | undefined): { promised: number; accepted: Proposal | null } {
  const state =
    node?.status === 'crashed' ? stateRecord.read(STATE_KEY, node.disk[STATE_KEY]?.value) : acceptorFields.of(node)
  const { promised = 0, acceptedBallot = 0, acceptedValue = null } = state ?? {}
  return { promised, accepted: acceptedValue === null ? null : { ballot: acceptedBallot, value: acceptedValue } }
}

export function learnedValueOf(node: NodeSnapshot | undefined): Value | null {
  if (node?.status !== 'crashed') return learnerFields.of(node).learned ?? null
  return learnedRecord.read(LEARNED_KEY, node.disk[LEARNED_KEY]?.value) ?? null
}
