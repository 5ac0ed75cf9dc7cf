// Transition coverage of a model's state machines. The kernel records it separately, because the trace shows neither
// which guard passed nor a transition that changes nothing.
import { isDerived, transitionDefinitions } from './machine/transitionIds.ts'
import type { Model } from './model.ts'
import type { TraceEvent } from './trace.ts'

/** Maps a transition's id in `statechartOf` to the time at which it was first taken (µs). */
export type RoleCoverage = Readonly<Record<number, number>>

/**
 * Coverage by role. A role gets its entry when its first node starts. This is immutable plain data, and `{}` means that
 * nothing was reached.
 */
export type Coverage = Readonly<Record<string, RoleCoverage>>

/**
 * Records that `transitions` were taken at `t` (µs). Returns the same object if none of them is new, which is the usual
 * case.
 */
export function addCoverage(coverage: Coverage, role: string, transitions: readonly number[], t: number): Coverage {
  const before = coverage[role]
  let after = before ?? {}
  for (const id of transitions) if (after[id] === undefined) after = { ...after, [id]: t }
  return after === before ? coverage : { ...coverage, [role]: after }
}

/** Returns the transitions that the instances of some nodes took. `owners` gives the key of each of those nodes, by its id. */
export function instanceCoverageOf(trace: readonly TraceEvent[], owners: ReadonlyMap<string, string>): Coverage {
  let coverage: Coverage = {}
  for (const { instances = [] } of owners.size > 0 ? trace : [])
    for (const { node, step, t } of instances) {
      const owner = owners.get(node)
      if (owner) coverage = addCoverage(coverage, owner, step.transitions, t)
    }
  return coverage
}

/** Returns the union of `a` and `b`, preferring the times in `a`. Returns `a` itself if `b` adds nothing. */
export function mergeCoverage(a: Coverage, b: Coverage): Coverage {
  let merged = a
  for (const [role, firstTimes] of Object.entries(b)) {
    const existing = a[role]
    if (!existing || Object.keys(firstTimes).some((id) => !(id in existing)))
      merged = { ...merged, [role]: { ...firstTimes, ...existing } }
  }
  return merged
}

/** Removes the transitions that were first taken after `t` (µs). */
export function coverageUntil(coverage: Coverage, t: number): Coverage {
  const filterRole = (firstTimes: RoleCoverage) =>
    Object.fromEntries(Object.entries(firstTimes).filter(([, firstUs]) => firstUs <= t))
  return Object.fromEntries(Object.entries(coverage).map(([role, firstTimes]) => [role, filterRole(firstTimes)]))
}

export interface CoverageCount {
  readonly reached: number
  readonly total: number
}

/**
 * Counts the reached and total transitions of the roles that ran, so that the roles of other variants do not count as
 * uncovered. Derived transitions (see `isDerived`) are left out.
 */
export function countCoverage({ roles }: Pick<Model, 'roles'>, coverage: Coverage): CoverageCount {
  const count = { reached: 0, total: 0 }
  for (const [role, { machine }] of Object.entries(roles)) {
    const firstTimes = coverage[role]
    // A machine with `step` is a reducer, which has no transitions to count.
    if (!firstTimes || 'step' in machine) continue
    for (const [id, definition] of transitionDefinitions(machine).entries()) {
      if (isDerived(definition)) continue
      count.total += 1
      if (id in firstTimes) count.reached += 1
    }
  }
  return count
}
