// Sums up what a run's faults have done by an instant, from its statuses and its marks, beside those of the healthy run.
// Times are in µs.

import type { Pattern } from '../pattern-api/definePattern.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import type { Status } from '../pattern-api/status.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import type { Topology } from '../sim/model.ts'
import type { Run } from '../sim/run.ts'
import type { CaptionReader } from './consequences.ts'
import { faultsUntil, healthyRunOf } from './faults.ts'
import { type ImpactKind, kindOf, type Period } from './kind.ts'
import { createObserver, type Observation, type Observer } from './observer.ts'
import { summarizeRequests } from './requestSummary.ts'
import { countSent, countServed } from './status/requestLog.ts'
import type { StatusChange, StatusHistory } from './status/statusHistory.ts'

export interface Difference extends Omit<Observation, 'history'> {
  /** It is never `untouched`, which only the whole traces can tell. */
  readonly kind: ImpactKind
  /** The faults so far, oldest first. */
  readonly faults: readonly Intervention[]
  /** Both cover the time since the first fault. */
  readonly run: Period
  readonly healthy: Period
  readonly healthyNodes: Observation['lastNodes']
  /** True if the healthy run is `stopped` too, and has never served a request. */
  readonly isAlreadyDown: boolean
}

export type Readers = Readonly<Record<'run' | 'healthy', CaptionReader>>

/** Serves one run and its edited versions, which may differ in their lines and their end. */
export interface Comparer {
  readonly pattern: Pattern
  readonly topology: Topology
  readonly observe: Observer
  /** Returns null before the first fault. Only the first call may have `readers`, which then get both traces. */
  compare(run: Run, t: number, readers?: Readers): Difference | null
}

export function createComparer(first: Run, pattern: Pattern): Comparer {
  const settings = resolveSettings(pattern, first.variant, first.parameters)
  const observe = createObserver(first, pattern)
  const observeHealthy = createObserver(healthyRunOf(first, pattern), pattern)

  function compare(run: Run, requested: number, readers?: Readers): Difference | null {
    const { history, ...observed } = observe(run, requested, readers?.run.read)
    const faults = faultsUntil(run, pattern, observed.t)
    if (!faults[0]) return null
    const since = startTime(faults[0])
    const usual = observeHealthy(healthyRunOf(run, pattern), observed.t, readers?.healthy.read)
    const periods = { run: periodOf(history, since, observed.t), healthy: periodOf(usual.history, since, usual.t) }
    // Both runs have the same requests, unless their traffic differs or a client is down.
    const hasSameTraffic = faults.every(({ kind }) => kind !== 'traffic')
    const sentBy = ({ requests }: StatusHistory) => countSent(requests, usual.t)
    const unsent = hasSameTraffic ? Math.max(0, sentBy(usual.history) - sentBy(history)) : 0
    return {
      ...observed,
      ...periods,
      faults,
      healthyNodes: usual.lastNodes,
      isAlreadyDown: periods.healthy.status.level === 'stopped' && countServed(usual.history.requests, usual.t) === 0,
      kind: kindOf(periods.run, periods.healthy, unsent),
    }
  }

  return { pattern, topology: pattern.topology(settings, first.variant, first.seed), observe, compare }
}

function periodOf(history: StatusHistory, from: number, to: number): Period {
  const { changes, requests, resolve } = history
  const isNewLevel = ({ t, level }: StatusChange, index: number) =>
    t >= from && t <= to && level !== changes[index - 1]?.level
  return {
    status: history.statusAt(to) as Status,
    levelChanges: changes.filter(isNewLevel).map((change) => ({ ...resolve(change), t: change.t })),
    wasBehind: changes.some(({ t, kind }) => t >= from && t <= to && kind === 'behind'),
    requests: summarizeRequests(requests, from, to),
  }
}
