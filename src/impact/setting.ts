// Finds a setting that removes the harm of a run's faults, by simulating each candidate. Times are in µs.
import { assumptionsHoldIn } from '../pattern-api/claimLookups.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { yourTurnOf } from '../pattern-api/initialRuns.ts'
import type { Parameter } from '../pattern-api/parameter.ts'
import { appliesToVariant, resolveSettings } from '../pattern-api/settings.ts'
import { isServing } from '../pattern-api/status.ts'
import { twinOf } from '../runs/comparison.ts'
import { checkRun } from '../runs/reading/checkRun.ts'
import type { ParameterValue, Run } from '../sim/run.ts'
import { type Comparer, createComparer, type Difference } from './comparer.ts'
import { EVENTS_MAX } from './counterexample.ts'
import { isOngoing, isWorse } from './kind.ts'
import { horizonOf } from './repair.ts'
import { countFailures } from './requestSummary.ts'
import { claimsOf } from './safeguard.ts'

export interface BetterSetting {
  readonly parameter: Parameter
  readonly value: ParameterValue
  /** The run with that value, and what it gains. */
  readonly run: Run
  readonly gain: 'noHarm' | 'recovers' | 'onlyDelay' | 'fewerFailures'
}

/** A setting must save all but this share of the requests that went bad. */
const REMAINING_SHARE_MAX = 0.25

const PACE = ['requestRate', 'arrivals', 'latency', 'jitter', 'serviceTime']

/**
 * Returns a setting that removes most of the harm. Both runs are judged some time after `t`, since a safeguard can take
 * a while to work.
 */
export function findBetterSetting({ pattern, compare }: Comparer, run: Run, t: number): BetterSetting | undefined {
  const now = compare(run, t)
  if (!now || !isWorse(now.kind, 'unnoticed')) return undefined
  // A mere delay is worth a step only if it shows what a safeguard is for.
  const candidates = listCandidates(run, pattern).filter(([{ safeguard }]) => safeguard || now.kind !== 'slower')
  const until = Math.min(run.until, t + horizonOf(pattern))
  const original = candidates.length > 0 && compare(run, until)
  if (!original) return undefined
  const guaranteed = claimsOf(run, pattern).filter((claim) => assumptionsHoldIn(run, pattern, claim))
  const remedies = candidates.filter(([parameter]) => !helpsOnlyByLuck(parameter, original))
  for (const [parameter, value] of remedies.slice(0, EVENTS_MAX / (2 * original.eventCount))) {
    const twin = twinOf(run, { parameters: { [parameter.id]: value } }, pattern)
    if (checkRun(twin, pattern).length > 0 || !guaranteed.every((claim) => assumptionsHoldIn(twin, pattern, claim)))
      continue
    const changed = createComparer(twin, pattern).compare(twin, until)
    const gain = changed && changed.violated.length === 0 && measureGain(original, changed)
    if (gain) return { parameter, value, run: twin, gain }
  }
  return undefined
}

function helpsOnlyByLuck(parameter: Parameter, { violated }: Difference): boolean {
  const harm = parameter.kind === 'number' && parameter.isNoRemedyFor
  return harm === 'anything' || (harm === 'violations' && violated.length > 0)
}

/** Any setting shifts the timers, which can turn a short outage into a mere delay. If it cost only time, that must be halved. */
function isOnlyLuckier({ kind, violated, run: { requests } }: Difference, changed: Difference): boolean {
  const costsOnlyTime = kind === 'interrupted' && countFailures(requests.counts) === 0 && violated.length === 0
  return costsOnlyTime && changed.run.requests.slowest > requests.slowest / 2
}

function measureGain(original: Difference, changed: Difference): BetterSetting['gain'] | undefined {
  const [before, after] = [original.run.requests.counts, changed.run.requests.counts]
  // A setting that makes requests fail with or without faults would also leave no difference.
  if (after.succeeded < before.succeeded || isOngoing(changed.kind)) return undefined
  if (isOnlyLuckier(original, changed)) return undefined
  // The harm may pass by itself, without the setting.
  const isMilder = isWorse(original.kind, changed.kind)
  // Its kind ignores a few more failures, if many requests fail anyway.
  const isSpared = isMilder && countFailures(after) <= countFailures(changed.healthy.requests.counts)
  if (isSpared && changed.kind === 'unnoticed') return 'noHarm'
  if (isSpared && changed.kind === 'slower') return 'onlyDelay'
  if (isOngoing(original.kind) && isServing(changed.run.status)) return 'recovers'
  const isFarFewer = countFailures(before) > 0 && countFailures(after) <= countFailures(before) * REMAINING_SHARE_MAX
  return isFarFewer ? 'fewerFailures' : undefined
}

/**
 * The default of each setting that was changed, then each protection that is off. The traffic, the network and what "Your turn"
 * chooses only set the pace of the scene, and a milder scene is no remedy.
 */
function listCandidates(run: Run, pattern: Pattern): (readonly [Parameter, ParameterValue])[] {
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const defaults = resolveSettings(pattern, run.variant, {})
  const pace = [...PACE, ...Object.keys(yourTurnOf(pattern)?.parameters ?? {})]
  const parameters = pattern.parameters.filter((parameter) => appliesToVariant(parameter, run.variant))
  const changed = parameters.filter(
    ({ id, safeguard }) => settings[id] !== defaults[id] && (safeguard || !pace.includes(id)),
  )
  const off = parameters.filter(({ id }) => !settings[id] && !defaults[id])
  return [
    ...changed.map((parameter) => [parameter, defaults[parameter.id] as ParameterValue] as const),
    ...off.flatMap((parameter) => {
      const value = onValueOf(parameter)
      return value ? [[parameter, value] as const] : []
    }),
  ]
}

function onValueOf(parameter: Parameter): ParameterValue | undefined {
  if (parameter.kind === 'number') return parameter.onValue
  return parameter.kind === 'switch' && parameter.safeguard && !parameter.isUnsafeWhenOn
}
