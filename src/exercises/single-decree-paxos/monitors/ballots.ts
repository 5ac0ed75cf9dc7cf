// The rules that make a ballot number stand for one proposal ("Paxos Made Simple", §2.2 and §2.5).
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { PaxosTrace } from '../../../patterns/paxos/protocol/trace.ts'
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { sending } from '../sending.ts'

interface Owners {
  readonly crashes: Readonly<Record<string, number>>
  /** An owner is a proposer between two crashes. `id` is its first Prepare. */
  readonly byBallot: PersistentMap<{ readonly owner: string; readonly id: number }>
}

type FirstAccepts = PersistentMap<{ readonly value: string; readonly id: number }>

const isPrepare = sending('Prepare')
const isAccept = sending('Accept')

/** A proposer may send the same Prepare again, until it crashes and forgets what it did with that ballot. */
export function uniqueBallots(): Monitor<unknown> {
  const monitor = safetyMonitor<Owners, PaxosTrace>(
    { crashes: {}, byBallot: EMPTY },
    (before, event, id, reportViolation) => {
      const { crashes, byBallot } = before
      if (event.type === 'node.crashed')
        return { byBallot, crashes: withKey(crashes, event.node, (crashes[event.node] ?? 0) + 1) }
      if (!isPrepare(event)) return before
      const { ballot } = event.message
      if (ballot < 1) reportViolation(id)
      const owner = `${event.from} ${crashes[event.from] ?? 0}`
      const first = lookUp(byBallot, String(ballot))
      if (!first) return { crashes, byBallot: put(byBallot, String(ballot), { owner, id }) }
      if (first.owner !== owner) reportViolation(first.id, id)
      return before
    },
  )
  return exercisedBy(isPrepare, monitor)
}

export function oneValuePerBallot(): Monitor<unknown> {
  const monitor = safetyMonitor<FirstAccepts, PaxosTrace>(EMPTY, (accepts, event, id, reportViolation) => {
    if (!isAccept(event)) return accepts
    const key = `${event.from} ${event.message.ballot}`
    const value = JSON.stringify(event.message.value)
    const first = lookUp(accepts, key)
    if (!first) return put(accepts, key, { value, id })
    if (first.value !== value) reportViolation(first.id, id)
    return accepts
  })
  return exercisedBy(isAccept, monitor)
}
