// Compares the cells of the table with those from before the last change of the design.
import { lastEndUs } from '../../../weakPoints/cases/faults.ts'
import type { CaseResult } from '../../../weakPoints/cases/table.ts'
import { type Counts, chancePoints, lostPercent } from '../../../weakPoints/damage/outage.ts'
import { isRate } from '../../../weakPoints/damage/severity.ts'
import { CLEAR_POINTS } from '../../../weakPoints/damage/violations.ts'
import { harmOf } from '../../../weakPoints/report/ranking.ts'
import { causedViolations, idsWith, type Outage } from '../../../weakPoints/weakPoints.ts'
import { type Cell, idOf } from './cells.ts'

/** The same case before a change. While a component had one replica, to slow that one was to slow them all. */
function counterpartOf({ id, fault }: Cell, previous: readonly Cell[]): Cell | undefined {
  const find = (wanted: string) => previous.find((other) => other.id === wanted)
  return find(id) ?? (fault?.kind === 'all-slow' ? find(idOf({ ...fault, kind: 'slow' })) : undefined)
}

/** A failover or an autoscaler lengthens the faults, whose figures then cannot be compared with the earlier ones. */
export function hasOtherLength(cell: Cell, previous: readonly Cell[]): boolean {
  const before = counterpartOf(cell, previous) ?? cell
  return cell.fault?.kind !== 'rolling-restart' && lastEndUs(before.interventions) !== lastEndUs(cell.interventions)
}

/** With `nowMisses` and `nowMeets`, a verdict has changed, but by so few requests that it may be chance. */
export type Change = 'better' | 'worse' | 'nowMeets' | 'nowMisses'

/**
 * A cell is `worse` if it loses a clearly larger share of its requests, or misses an objective that it did not, whichever it now
 * meets. So is a new cell that misses one, like a standby's. Then its figures decide.
 */
export function changeOf(cell: Cell, previous: readonly Cell[]): Change | null {
  const { result } = cell
  const before = counterpartOf(cell, previous)?.result
  if (!result || previous.length === 0) return null
  const missed = missedOnlyIn(result, before)
  if (!before || hasOtherLength(cell, previous)) return missed.length > 0 ? 'worse' : null
  const isCounted = result.isComplete && before.isComplete
  if (isCounted && losesClearlyMore(result.losses.overall, before.losses.overall)) return 'worse'
  if (missed.length > 0) return mayMissByChance(missed, result, before) ? 'nowMisses' : 'worse'
  const met = missedOnlyIn(before, result).filter((objective) => result.verdicts[objective] === 'held')
  if (met.length > 0) return mayMissByChance(met, before, result) ? 'nowMeets' : 'better'
  if (!isCounted) return null
  return compareHarms(result, before) ?? (savesRequests(result, before) ? 'better' : null)
}

const losesClearlyMore = (a: Counts, b: Counts): boolean => lostPercent(a) - lostPercent(b) > chancePoints(a, b)

/** The objectives and warnings that go wrong without faults, in either version of the design. They give no cell an arrow. */
function usualHarms(a: CaseResult, b: CaseResult | null | undefined): string[] {
  return [a, b].flatMap((one) => (one ? [...one.missedAnyway, ...one.sameWithoutFault] : []))
}

function missedOnlyIn(result: CaseResult, other: CaseResult | null | undefined): string[] {
  const usual = usualHarms(result, other)
  return idsWith('violated', result).filter((id) => other?.verdicts[id] !== 'violated' && !usual.includes(id))
}

/** Only weighs what both runs have tested, and what their fault is to blame for. */
function compareHarms(result: CaseResult, before: CaseResult): Change | null {
  const isUntested = (objective: string) => (result.verdicts[objective] ?? 'untested') === 'untested'
  const sameWithoutFault = [...usualHarms(result, before), ...Object.keys(before.verdicts).filter(isUntested)]
  // A system that is down even without faults cannot collapse.
  const mayCollapse = [result, before].every(({ recovers, collapse }) => recovers || collapse)
  const weigh = (one: CaseResult) =>
    harmOf({
      ...one,
      sameWithoutFault,
      collapse: mayCollapse ? one.collapse : null,
      pileUp: one.pileUp?.objective && sameWithoutFault.includes(one.pileUp.objective) ? null : one.pileUp,
    })
  const gain = weigh(before) - weigh(result)
  if (Math.abs(gain) <= Math.max(CLEAR_POINTS, chancePoints(before.outage, result.outage))) return null
  return gain > 0 ? 'better' : 'worse'
}

/** True if a fault that cost too many requests costs clearly fewer, beyond what the change saves without faults. */
function savesRequests(result: CaseResult, before: CaseResult): boolean {
  const [now, then] = [result.losses.overall, before.losses.overall]
  const usualGain = Math.max(0, lostPercent(before.usualLosses) - lostPercent(result.usualLosses))
  return (
    causedViolations(before).some(({ severity }) => isRate(severity)) &&
    lostPercent(then) - lostPercent(now) - usualGain > Math.max(CLEAR_POINTS, chancePoints(then, now))
  )
}

interface Cure {
  readonly objectives: readonly string[]
  /** True if so few requests have changed their verdicts that it may be chance. */
  readonly mayBeChance: boolean
}

/** The objectives that were missed without faults, or were bound to be, and that this run now meets. */
export function cureOf([normal]: readonly Cell[], [earlier]: readonly Cell[]): Cure | null {
  const [result, before] = [normal?.result, earlier?.result]
  if (!result || !before) return null
  const objectives = before.missedAnyway.filter((objective) => result.verdicts[objective] === 'held')
  return objectives.length > 0 ? { objectives, mayBeChance: mayMissByChance(objectives, before, result) } : null
}

/**
 * For a cell that has come to miss an objective although it loses fewer requests: how many, before and now. A brief total
 * outage can be within an objective's tolerance, while a milder and longer one is not.
 */
export function fewerLossesOf(cell: Cell, previous: readonly Cell[]): Record<'before' | 'now', number> | null {
  const before = counterpartOf(cell, previous)?.result
  const { result } = cell
  if (!before || !result || hasOtherLength(cell, previous) || missedOnlyIn(result, before).length === 0) return null
  return result.losses.missed < before.losses.missed
    ? { before: before.losses.missed, now: result.losses.missed }
    : null
}

/** True if these objectives, which only `missing` misses, are all success rates, and no route's losses differ by more than chance. */
function mayMissByChance(objectives: readonly string[], missing: CaseResult, other: CaseResult): boolean {
  const changed = missing.violations.filter(({ objective }) => objectives.includes(objective))
  if (changed.length === 0 || !changed.every(({ severity }) => isRate(severity))) return false
  const isAlike = (a: Counts, b: Counts) => Math.abs(lostPercent(a) - lostPercent(b)) <= chancePoints(a, b)
  const counterpart = ({ client, route }: Outage) =>
    other.losses.routes.find((one) => one.client === client && one.route === route)
  return (
    !missing.collapse === !other.collapse &&
    isAlike(missing.losses, other.losses) &&
    missing.losses.routes.every((route) => isAlike(route, counterpart(route) ?? route))
  )
}
