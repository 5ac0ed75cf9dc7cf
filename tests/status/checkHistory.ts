// Checks what only a whole history shows: a level that flaps or miscounts, lost work that goes unsaid, and missing levels. Times are in µs.
import { maskNumbers } from '../../src/app/display/status/holdStatus.ts'
import type { StatusHistory } from '../../src/impact/status/statusHistory.ts'
import { isServing } from '../../src/pattern-api/status.ts'
import { startTime } from '../../src/sim/intervention.ts'
import { isFault } from '../../src/sim/interventionCategory.ts'
import { faultsAt } from '../../src/sim/interventions/activeFaults.ts'
import { boundariesOf } from '../../src/sim/interventions/boundaries.ts'
import type { Recording } from '../../src/sim/replay/recording.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../src/sim/time.ts'
import type { LevelCheck } from './levelCheck.ts'

interface Finding {
  readonly t: number
  readonly problem: string
}

/** One recovery is one change, and a second one may be a true relapse. So may a third, if each has its own cause. */
const RECOVERIES_MAX = 2
const STEP_US = 100 * US_PER_MS

export function findFlap({ changes }: StatusHistory, run: Run): Finding | undefined {
  const actions = boundariesOf(run.interventions).map(({ at }) => at)
  const recoveries = changes.flatMap((change, index) => {
    const before = changes[index - 1] ?? change
    return isServing(change) && !isServing(before) ? { t: change.t, from: maskNumbers(before.says.en) } : []
  })
  const flap = recoveries.find(({ t }, index) => {
    const series = recoveries.slice(Math.max(0, index - RECOVERIES_MAX), index + 1)
    const isRepeated = new Set(series.map(({ from }) => from)).size < series.length
    return series.length > RECOVERIES_MAX && isRepeated && !actions.some((at) => (series[0]?.t ?? 0) < at && at <= t)
  })
  return flap && { t: flap.t, problem: `it has recovered ${RECOVERIES_MAX + 1} times since the latest action` }
}

const COUNTS_HARM = /\blast [^.]* (failed|incomplete)\.| overdue\.| (take about|request took) [^,]* instead of /

/** Checks each level that comes from the marks against those marks, and that a status which counts harm has a level. */
export function findMiscount({ changes, requests }: StatusHistory, { interventions }: Run): Finding | undefined {
  const { sentAt, endedAt, marks, endOrder } = requests
  const isServed = (index: number) => marks[index] === 'succeeded' || marks[index] === 'partial'
  const firstFault = Math.min(...interventions.filter(isFault).map(startTime))
  for (const { t, level, says, countedFrom } of changes) {
    if (level === null && COUNTS_HARM.test(says.en)) return { t, problem: 'it counts harm without a level' }
    if (countedFrom === undefined) continue
    const ended = endOrder.filter((index) => Number(sentAt[index]) >= countedFrom && Number(endedAt[index]) <= t)
    // Only a system that was already stopped counts the requests from before its first fault.
    if (countedFrom < firstFault && firstFault <= t) {
      const isBack = ended.some((index) => isServed(index) && Number(endedAt[index]) >= firstFault)
      if (level !== 'stopped' || isBack) return { t, problem: 'it counts from before the first fault' }
      continue
    }
    const { drops, fail } = faultsAt(interventions, t)
    const isRandom = [...drops.map(({ percent }) => percent), ...Object.values(fail)].some((percent) => percent < 100)
    const latest = ended.slice(-100)
    const isSilent = !latest.some((index) => isServed(index) && t - Number(endedAt[index]) < US_PER_S)
    const needed = latest.some(isServed) ? 20 : 10
    const hasStopped = ended.length >= needed && !ended.slice(-needed).some(isServed)
    const expected = hasStopped && isSilent && !isRandom ? 'stopped' : 'degraded'
    if (level !== expected) return { t, problem: `the marks make it ${expected}` }
    if (!sentAt.some((at) => countedFrom <= at && at <= t)) return { t, problem: 'there is no request to count' }
  }
  return undefined
}

export function findHiddenLoss(
  history: StatusHistory,
  recording: Recording,
  { until }: Run,
  { lossClaims = [] }: LevelCheck,
): Finding | undefined {
  const { claims } = recording.snapshotAt(until)
  const claim = lossClaims.find((id) => claims[id]?.verdict === 'violated')
  const { kind } = history.statusAt(until) ?? {}
  const isSaid = kind === 'some-failed' || kind === 'partly-down'
  return claim && !isSaid ? { t: until, problem: `${claim} is violated, and \`findLoss\` names no loss` } : undefined
}

/** The share of the instants, 100 ms apart, at which the status has no level. */
export function shareWithoutLevel({ changes, knownUntil }: StatusHistory): number {
  const instants = Array.from({ length: Math.floor(knownUntil / STEP_US) + 1 }, (_, index) => index * STEP_US)
  return instants.filter((at) => changes.findLast(({ t }) => t <= at)?.level === null).length / instants.length
}
