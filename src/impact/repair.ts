// Finds the smallest repair that brings a system back, by playing on after each one. Times are in µs.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { isServing, type Level } from '../pattern-api/status.ts'
import { UNTIL_MAX_US } from '../runs/checkRun.ts'
import { fullTrace } from '../runs/fullTrace.ts'
import type { Intervention } from '../sim/intervention.ts'
import { CRASHING } from '../sim/interventionCategory.ts'
import type { Run } from '../sim/run.ts'
import { US_PER_MS, US_PER_S } from '../sim/time.ts'
import { isMoreThanChance } from './chance.ts'
import type { Comparer, Difference } from './comparer.ts'
import { endOf, playingOn } from './faults.ts'
import type { Observation } from './observer.ts'
import { countAll, countFailures } from './requestSummary.ts'
import { countMarks, countSent } from './status/requestLog.ts'
import { withRepairs } from './withRepairs.ts'

export interface Repair {
  /** The faults that it ends. */
  readonly faults: readonly Intervention[]
  /** The level that the system then reaches. */
  readonly level: Exclude<Level, 'stopped'>
  /** The run with the repair, which lasts long enough to show the recovery. */
  readonly run: Run
}

/** How long a step may take to work: half of the pattern's default run, and at least 10 s. */
export const horizonOf = ({ untilMs }: Pattern): number => Math.max(untilMs / 2, 10_000) * US_PER_MS

const TRIALS_MAX = 12

/** The repair takes place just after the instant of `difference`. */
export function findRepair(
  { pattern, topology, observe }: Comparer,
  run: Run,
  difference: Difference,
): Repair | undefined {
  const { t, faults, healthy } = difference
  const at = (Math.floor(t / US_PER_MS) + 1) * US_PER_MS
  const until = Math.ceil((at + horizonOf(pattern)) / US_PER_S) * US_PER_S
  // A fault that is about to end needs no repair, so the script is followed until then.
  const soon = at + US_PER_S
  if (isServing(difference.run.status)) return undefined
  const lasting = [...faults, ...findDiskCrashes(run, pattern, t)].filter(
    (fault) => isRepairable(fault) && endOf(fault, run, topology.nodes) > soon,
  )
  if (lasting.length === 0) return undefined
  const usualFailureShare = countFailures(healthy.requests.counts) / Math.max(1, countAll(healthy.requests.counts))
  const playOn = (version: Run) => {
    const observation = observe(playingOn(version, soon, until), until)
    const hasHitLimit = observation.t < until
    const level = hasHitLimit ? null : levelOf(observation, (at + until) / 2, usualFailureShare)
    return { level, violated: observation.violated }
  }
  const unrepaired = playOn(run)
  if (unrepaired.level === 'working') return undefined

  let partial: Repair | undefined
  // Any way out of a stop can violate a claim, as when a paused node gets its whole backlog at once.
  let lastResort: Repair | undefined
  for (const candidate of listCandidates(lasting)) {
    const repaired = withRepairs(
      { ...run, until: Math.min(Math.max(run.until, until), UNTIL_MAX_US) },
      pattern,
      candidate,
      at,
    )
    const { level, violated } = playOn(repaired)
    if (violated.some((claim) => !unrepaired.violated.includes(claim))) {
      if (level === 'working' && unrepaired.level === 'stopped')
        lastResort ??= { faults: candidate, level, run: repaired }
      continue
    }
    if (level === 'working') return { faults: candidate, level, run: repaired }
    if (level === 'degraded' && unrepaired.level === 'stopped') partial ??= { faults: candidate, level, run: repaired }
  }
  return partial ?? lastResort
}

/** The crashes that full disks have caused by `t`. The run has no line for them, but they need a restart like any other. */
function findDiskCrashes(run: Run, pattern: Pattern, t: number): Intervention[] {
  if (!run.interventions.some(({ kind }) => kind === 'diskFull')) return []
  const crashes = new Map<string, Intervention>()
  for (const event of fullTrace(run, pattern)) {
    if (event.t > t) break
    if (event.type === 'node.crashed' && event.reason === 'disk full')
      crashes.set(event.node, { kind: 'crash', node: event.node, at: event.t })
  }
  return [...crashes.values()]
}

/** The level at the end, whatever work was lost. Without one, it is judged by the marks of the requests that were sent since `from`. */
function levelOf({ history, t }: Observation, from: number, usualFailureShare: number): Level | null {
  const { requests } = history
  const status = history.statusAt(t)
  const level = status && (isServing(status) ? 'working' : status.level)
  if (level !== null || requests.sentAt.length === 0) return level
  const counts = countMarks(requests, countSent(requests, from), countSent(requests, t), t)
  if (counts.succeeded === 0) return 'stopped'
  const isTroubled = isMoreThanChance(countFailures(counts), usualFailureShare * countAll(counts))
  return isTroubled || counts.waiting > counts.succeeded ? 'degraded' : 'working'
}

const isRepairable = (fault: Intervention) => 'from' in fault || [...CRASHING, 'partition'].includes(fault.kind)

/** Each fault alone, then each pair, and finally all of them. */
function listCandidates(faults: readonly Intervention[]): (readonly Intervention[])[] {
  const pairs = faults.flatMap((first, index) => faults.slice(index + 1).map((second) => [first, second]))
  const smaller = [...faults.map((fault) => [fault]), ...pairs].filter(({ length }) => length < faults.length)
  return [...smaller.slice(0, TRIALS_MAX - 1), faults]
}
