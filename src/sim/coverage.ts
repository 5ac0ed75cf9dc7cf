// Which transitions of a model's machines have been taken. The kernel records it beside the trace, which cannot tell:
// it shows neither which guard held nor a transition that changes nothing.
import { definitionsOf } from './definitions.ts'
import type { Model } from './model.ts'

/** When each transition was first taken (µs), by its id in `statechartOf`. */
export type RoleCoverage = Readonly<Record<number, number>>

/** By role, from when its first node starts. Plain data that is never mutated; `{}` is nothing reached. */
export type Coverage = Readonly<Record<string, RoleCoverage>>

/** With `transitions` taken at `t`; the same object where none is new, as in nearly every step. */
export function withTaken(coverage: Coverage, role: string, transitions: readonly number[], t: number): Coverage {
  const before = coverage[role]
  let after = before ?? {}
  for (const id of transitions) if (after[id] === undefined) after = { ...after, [id]: t }
  return after === before ? coverage : { ...coverage, [role]: after }
}

/** What either has reached, with the times of `a` where both have; `a` itself where `b` adds nothing. */
export function mergeCoverage(a: Coverage, b: Coverage): Coverage {
  let merged = a
  for (const [role, taken] of Object.entries(b)) {
    const known = a[role]
    if (!known || Object.keys(taken).some((id) => !(id in known)))
      merged = { ...merged, [role]: { ...taken, ...known } }
  }
  return merged
}

/** Without the transitions first taken after `t` (µs). */
export function coverageUntil(coverage: Coverage, t: number): Coverage {
  const until = (taken: RoleCoverage) => Object.fromEntries(Object.entries(taken).filter(([, first]) => first <= t))
  return Object.fromEntries(Object.entries(coverage).map(([role, taken]) => [role, until(taken)]))
}

export interface CoverageCount {
  readonly reached: number
  readonly total: number
}

/** Counts the transitions of the roles that ran, so that those of other variants do not count as missed. */
export function countCoverage({ roles }: Pick<Model, 'roles'>, coverage: Coverage): CoverageCount {
  const count = { reached: 0, total: 0 }
  for (const [role, { machine }] of Object.entries(roles)) {
    const taken = coverage[role]
    if (!taken || 'step' in machine) continue
    count.reached += Object.keys(taken).length
    count.total += definitionsOf(machine).length
  }
  return count
}
