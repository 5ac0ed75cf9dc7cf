// Sorts what faults have done into one of eight kinds. docs/claims.md gives their meanings. Times are in µs.
import { isServing, type Level, type Status } from '../pattern-api/status.ts'
import { US_PER_MS, US_PER_S } from '../sim/time.ts'
import { isMoreThanChance } from './chance.ts'
import { countFailures, type RequestSummary } from './requestSummary.ts'
import type { StatusChange } from './status/statusHistory.ts'

/** From the mildest to the worst. Where several fit, the worst applies. */
const IMPACT_KINDS = [
  'untouched',
  'unnoticed',
  'slower',
  'behind',
  'some-failed',
  'interrupted',
  'partly-down',
  'down',
] as const

export type ImpactKind = (typeof IMPACT_KINDS)[number]

export const isWorse = (a: ImpactKind, b: ImpactKind): boolean => IMPACT_KINDS.indexOf(a) > IMPACT_KINDS.indexOf(b)

/** True for the kinds that describe the present, and so can be repaired. */
export const isOngoing = (kind: ImpactKind): boolean => ['behind', 'partly-down', 'down'].includes(kind)

/** A part of a run, and its `status` at the end. */
export interface Period {
  readonly status: Status
  readonly levelChanges: readonly StatusChange[]
  readonly wasBehind: boolean
  readonly requests: RequestSummary
}

/** An outage is a second in which several requests are sent and none succeeds. */
const OUTAGE = { duration: US_PER_S, sent: 2 }
/** Fewer successes than this can be lost to any small change of timing. */
const FEW_SUCCESSES = 10
/** Any fault shifts the network's random delays, which changes a latency by at most this much. */
const SLOW = { ratio: 1.25, margin: 10 * US_PER_MS }

/** The duration above which something is slower than what took `usual`. */
export const slowAfter = (usual: number) => usual * SLOW.ratio + SLOW.margin

/** Returns the kind of impact. `unsent` counts the requests that clients could not send, because they were down. */
export function kindOf(run: Period, healthy: Period, unsent: number): ImpactKind {
  const { status, requests } = run
  const usual = healthy.requests
  const usualSilence = usual.pastSilences.reduce(
    (most, { duration }) => Math.max(most, duration),
    usual.lastSilence.duration,
  )
  const isOutage = ({ duration, sent }: RequestSummary['lastSilence']) =>
    duration >= Math.max(OUTAGE.duration, slowAfter(usualSilence)) && sent >= OUTAGE.sent
  // The last requests may only be as slow as the ones before.
  const isSilent = isOutage(requests.lastSilence) && requests.lastSilence.duration > slowAfter(requests.slowest)
  // Requests have come back after such a silence before, and the latest may still be on their way.
  const isAsLong = ({ duration }: RequestSummary['lastSilence']) =>
    slowAfter(duration + requests.slowest) >= requests.lastSilence.duration
  const wasStopped = hasBeen(run, 'stopped') && !hasBeen(healthy, 'stopped')
  const hasFailures = isMoreThanChance(countFailures(requests.counts) + unsent, countFailures(usual.counts))
  const hasLostMore = isMoreThanChance(status.lostCount ?? 0, healthy.status.lostCount ?? 0)
  const hasLostWork = status.kind === 'some-failed' && (healthy.status.kind !== status.kind || hasLostMore)
  const isOverdue = requests.longestWait > slowAfter(Math.max(requests.slowest, usual.slowest, usual.longestWait))
  const isSlower = requests.median > slowAfter(usual.median) || requests.slowest > slowAfter(usual.slowest)
  // An overloaded system ends `stopped` without the faults too, but may serve requests until then.
  const isWorseOff =
    healthy.status.level !== 'stopped' || (requests.counts.succeeded === 0 && usual.counts.succeeded >= FEW_SUCCESSES)

  if (status.level === 'stopped' && isWorseOff) return 'down'
  if (status.kind === 'partly-down') return status.kind
  if (isSilent && !isServing(status) && !requests.pastSilences.some(isAsLong)) return 'down'
  if (wasStopped || isSilent || requests.pastSilences.some(isOutage)) return 'interrupted'
  if (hasFailures || isOverdue || hasLostWork) return 'some-failed'
  if (status.kind === 'behind') return status.kind
  return isSlower || run.wasBehind ? 'slower' : 'unnoticed'
}

const hasBeen = ({ levelChanges }: Period, level: Level) => levelChanges.some((change) => change.level === level)
