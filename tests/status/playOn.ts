// Checks a level by playing on from its instant. src/pattern-api/status.ts says what each level promises. Times are in µs.
import { healthyRunOf, playingOn } from '../../src/impact/faults.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { isServing, type Mark, type Status } from '../../src/pattern-api/status.ts'
import type { RunInstant } from '../../src/pattern-api/walkthrough.ts'
import { instantAt } from '../../src/runs/walkthroughs/evaluateStep.ts'
import { simulateAndRecord } from '../../src/runs/walkthroughs/rehearsal.ts'
import { faultsAt } from '../../src/sim/interventions/activeFaults.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../src/sim/time.ts'
import type { Untyped } from '../../src/sim/trace.ts'
import { type ClientCall, clientCalls } from '../crosscheck/naiveCheck.ts'
import type { LevelCheck, PlayedOn } from './levelCheck.ts'

/** The time that the last requests get to finish. */
const GRACE_US = 3 * US_PER_S
/** "About as often and as quickly" as without faults. */
const ENOUGH = 0.8
const LATE = { ratio: 1.5, marginUs: 20 * US_PER_MS }
/** A `degraded` system that loses this share of its messages, or fails this share of its calls, may be unlucky for long. */
const UNLUCKY_PERCENT = 40

interface Outcome {
  readonly played: PlayedOn
  readonly sent: number
  readonly partial: number
  /** Of the requests that succeeded, shortest first. */
  readonly latencies: readonly number[]
  readonly progress: number
}

/** Says how the run contradicts the level that it has at `t`, if it does. */
export function findContradictions(pattern: Pattern, check: LevelCheck, run: Run, t: number, status: Status): string[] {
  if (status.level === null) return []
  const actual = playOn(pattern, check, run, t)
  const { played, sent, latencies, partial, progress } = actual
  if (played.events.some(({ type }) => type === 'limit')) return []
  const successes = `${latencies.length} of ${sent} new requests succeed`
  const hasRequests = Number(played.settings.requestRate ?? 0) > 0 || pattern.requestStreams !== undefined
  if (!hasRequests && !check.countProgress)
    return ['a run without requests needs `countProgress` in tests/status/patterns/']
  if (status.level === 'stopped') {
    if (hasRequests) return latencies.length > 0 ? [successes] : []
    return progress > 0 ? [`it makes progress (${progress})`] : []
  }
  if (!isServing(status)) {
    const { drops, fail } = faultsAt(played.run.interventions, t)
    const isUnlucky = [...drops.map(({ percent }) => percent), ...Object.values(fail)].some(
      (percent) => percent >= UNLUCKY_PERCENT && percent < 100,
    )
    const isExcused = isUnlucky || check.exceptions?.some(({ applies }) => applies(played, status))
    return latencies.length + partial + progress > 0 || isExcused ? [] : [`${successes}, and nothing makes progress`]
  }
  const healthy = playOn(pattern, check, healthyRunOf(run, pattern), t)
  // Reads and writes can differ so much that their mix moves the median, hence the higher rank for the healthy run.
  const [median, usual] = [percentileOf(latencies, 0.5), percentileOf(healthy.latencies, 0.8)]
  const usualShare = healthy.latencies.length / Math.max(1, healthy.sent)
  return [
    latencies.length + 1 < ENOUGH * usualShare * sent &&
      `${successes}, against ${healthy.latencies.length} of ${healthy.sent}`,
    usual > 0 && median > usual * LATE.ratio + LATE.marginUs && `the median latency is ${median} µs, against ${usual}`,
    progress + 1 < ENOUGH * healthy.progress && `its progress is ${progress}, against ${healthy.progress}`,
    ...(check.findBrokenPromises?.(played) ?? []),
  ].filter((problem) => problem !== false)
}

function playOn(pattern: Pattern, check: LevelCheck, original: Run, t: number): Outcome {
  const lastSent = t + (check.playOnMs ?? 10_000) * US_PER_MS
  const run = playingOn(original, t, lastSent + GRACE_US)
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const recorded = simulateAndRecord(run, pattern)
  const [start, end] = [t, run.until].map((at) => instantAt(recorded, at)) as [RunInstant<Untyped>, RunInstant<Untyped>]
  const played = { run, settings, start, end, events: [...end.trace].filter((event) => event.t > t) }
  const markOf = pattern.impact?.(settings, run.variant).markOf
  const markOfCall = ({
    id,
    client,
    operation,
    start: invoked,
    end: ended,
    outcome,
    value = null,
  }: ClientCall): Mark => {
    if (!outcome) return 'waiting'
    const own = markOf?.({ id, client, operation, invoked, completed: { t: ended, outcome, value } })
    return own ?? (outcome === 'ok' ? 'succeeded' : 'failed')
  }
  const calls = clientCalls(played.events).filter((call) => call.start <= lastSent && markOfCall(call) !== 'refused')
  const succeeded = calls.filter((call) => markOfCall(call) === 'succeeded')
  return {
    played,
    sent: calls.length,
    partial: calls.filter((call) => markOfCall(call) === 'partial').length,
    latencies: succeeded.map((call) => call.end - call.start).sort((a, b) => a - b),
    progress: check.countProgress?.(played) ?? 0,
  }
}

const percentileOf = (sorted: readonly number[], rank: number) => sorted[Math.floor((sorted.length - 1) * rank)] ?? 0
