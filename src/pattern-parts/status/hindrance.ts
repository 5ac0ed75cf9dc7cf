// What is wrong in a system whose requests take several routes. An outage lets no call through, whereas a hindrance makes
// calls late or unreliable, and leaves it to the marks to say how much.

import { describeErrors } from '../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../pattern-api/joinClauses.ts'
import type { Explanation } from '../../pattern-api/say.ts'
import type { Present } from '../../pattern-api/status.ts'
import type { Faults } from '../../sim/interventions/activeFaults.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { findBreak, nodesOn, type Route } from './routes.ts'
import { describeStrain, findStrainOn, type Hop, roundTrip } from './strain.ts'
import { findTrouble } from './trouble.ts'

/** A caller, and then the nodes that its call goes through. */
type Path = readonly string[]

export interface Hindrance extends Explanation {
  /** True if calls are lost or get errors, and are not merely late. */
  readonly isLossy?: boolean
}

/** Names what lets no call along the path succeed, however long its caller waits. */
export function findOutage(present: Present, path: Path): LocalizedText | undefined {
  const failing = path.slice(1).find((node) => present.faults.fail[node] === 100)
  return findBreak(present, path) ?? (failing ? describeErrors(failing, 100) : undefined)
}

const hopsOf = (path: Path): Hop[] => path.slice(1).flatMap((to, index) => roundTrip(path[index] as string, to))

/** Names the loss, delay, slow nodes and errors along the paths, after the outage elsewhere that is in `out`. */
export function findImpairment(present: Present, paths: readonly Path[], out?: LocalizedText): Hindrance | undefined {
  const { drops, delays, slow, fail } = present.faults
  if (drops.length + delays.length + Object.keys({ ...slow, ...fail }).length === 0) return undefined
  const failing = paths.flatMap((path) => path.slice(1)).find((node) => fail[node])
  const errors = failing ? describeErrors(failing, fail[failing] ?? 0) : undefined
  const hops = paths.flatMap(hopsOf)
  const strainWith = (fewer: Partial<Faults>) =>
    findStrainOn({ ...present, faults: { ...present.faults, ...fewer } }, hops)
  // After another clause, there is room only for the worst kind of strain.
  const worst = (out ?? errors) && (strainWith({ delays: [], slow: {} }) ?? strainWith({ slow: {} }))
  const strain = worst ?? findStrainOn(present, hops)
  const cause = strain ? describeStrain(strain, out ?? errors) : errors && joinClauses([out, errors])
  return cause && { level: null, cause, isLossy: Boolean(errors || strain?.lossPercent) }
}

/** The same for the routes that have no outage, with their queues and their capacities. */
export function findHindrance(present: Present, routes: readonly Route[], out?: LocalizedText): Hindrance | undefined {
  const open = routes.filter((route) => !findOutage(present, nodesOn(route)))
  const impairment = findImpairment(present, open.map(nodesOn), out)
  if (impairment && (out || impairment.isLossy || present.faults.delays.length > 0)) return impairment
  const troubles = open.flatMap((route) => findTrouble(present, route) ?? [])
  const load = troubles.find(({ symptom }) => symptom === 'overload' || symptom === 'backlog')
  if (load?.level === 'degraded' && !out) return load
  const trouble = load ?? impairment ?? troubles[0]
  return trouble && { level: null, cause: joinClauses([out, trouble.cause]) }
}
