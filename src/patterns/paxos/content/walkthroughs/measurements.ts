// The values that the stories' conditions and captions read from an instant.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import { acceptorFields } from '../../protocol/acceptor.ts'
import { learnerFields } from '../../protocol/learner.ts'
import type { PaxosTrace } from '../../protocol/trace.ts'

export const hasReturned = (proposer: string, value: string) => (now: RunInstant) =>
  [...now.trace].some(
    (event) => event.type === 'operation.completed' && event.client === proposer && event.value === value,
  )

/** The length of the first backoff in the run, in whole ms. */
export function firstBackoffMs({ trace }: RunInstant<PaxosTrace>): number {
  for (const event of trace)
    if (event.type === 'timer.set' && event.timer === 'backoff') return Math.round((event.due - event.t) / US_PER_MS)
  return 0
}

export const hasChosen = (count: number) => (now: RunInstant) => now.metrics.chosenValues === count

export const hasLearned = (value: string | null) => (now: RunInstant) =>
  learnerFields.of(now.nodes.learner).learned === value

export const hasPromised = (acceptor: string, ballot: number) => (now: RunInstant) =>
  acceptorFields.of(now.nodes[acceptor]).promised === ballot
