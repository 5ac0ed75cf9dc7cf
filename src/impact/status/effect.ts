// Says in one clause what the latest requests show, beside the same kind of request before the first fault. Times are in µs.
import { US_PER_MS } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted } from '../../text/sentences.ts'
import { isMoreThanChance } from '../chance.ts'
import {
  type Baseline,
  COUNTED,
  durationsOf,
  ENDED_MAX,
  type Ended,
  type Group,
  groupByKind,
  hasSucceeded,
  PATIENCE_US,
  percentileOf,
  type Recent,
} from './recentRequests.ts'
import { REQUESTS } from './requestLog.ts'

/** How many of the latest requests give a duration. */
const TIMED = 10
/** A duration is given if more than this share of the requests are slow. */
const MOST = 0.6
/** From this number on, overdue requests tell more than those that ended. */
const MANY_OVERDUE = 3

const lateAfter = (usual: number) => 1.1 * usual + 10 * US_PER_MS

export interface Harm extends LocalizedText {
  /** Set if it counts requests that failed, even in part. */
  readonly countsFailures?: true
}

/** Returns nothing while the marks show no harm. */
export function describeHarm(recent: Recent, baseline: Baseline): Harm | undefined {
  const groups = groupByKind(recent.ended)
  const failures = findFailures(recent, groups, baseline, COUNTED)
  const slowness = findSlowness(groups, baseline)
  // A single failure tells less than the duration of all the other requests.
  if (failures && !(slowness && failuresIn(recent.ended).length === 1)) return failures
  const overdue = countOverdue(recent, groups, baseline)
  const ofEnded = slowness ?? findFailures(recent, groups, baseline, ENDED_MAX)
  if (overdue >= (ofEnded ? MANY_OVERDUE : 1))
    return counted(
      overdue,
      ['# request is overdue', '# requests are overdue'],
      ['une requête tarde à aboutir', '# requêtes tardent à aboutir'],
    )
  return ofEnded
}

/** The harm of a fault that hits only some requests. It is too weak a sign to begin with, but shows that the harm goes on. */
export function describeSlowShare({ ended }: Recent, baseline: Baseline): Harm | undefined {
  const latest = ended.filter(({ kind }) => kind).slice(0, COUNTED)
  const isSlow = ({ kind, duration }: Ended) => duration > lateAfter(baseline.get(kind?.en ?? '')?.high ?? Infinity)
  const count = latest.filter(isSlow).length
  return count > 0 ? describeShare(count, latest.length, REQUESTS, OUTCOMES.slow) : undefined
}

export function describeSuccesses({ ended }: Recent): LocalizedText | undefined {
  const latest = ended.filter(({ kind }) => kind).slice(0, TIMED)
  const count = latest.filter(hasSucceeded).length
  return count > 0 ? describeShare(count, latest.length, REQUESTS, OUTCOMES.succeeded) : undefined
}

/** The predicate in English and in French, each in the singular and in the plural. */
type Outcome = readonly [en: readonly [string, string], fr: readonly [string, string]]

const OUTCOMES = {
  succeeded: [
    ['succeeded', 'succeeded'],
    ['a abouti', 'ont abouti'],
  ],
  failed: [
    ['failed', 'failed'],
    ['a échoué', 'ont échoué'],
  ],
  slow: [
    ['was slow', 'were slow'],
    ['a été lente', 'ont été lentes'],
  ],
  partial: [
    ['was incomplete', 'were incomplete'],
    ['a reçu une réponse partielle', 'ont reçu une réponse partielle'],
  ],
  both: [
    ['failed or was incomplete', 'failed or were incomplete'],
    ['n’a pas pleinement abouti', 'n’ont pas pleinement abouti'],
  ],
} as const satisfies Record<string, Outcome>

function describeShare(count: number, total: number, kind: LocalizedText, outcome: Outcome): LocalizedText {
  const { en, fr } = counted(count, ...outcome)
  if (total === 1) return { en: `the last request ${en}`, fr: `la dernière requête ${fr}` }
  if (count === total)
    return { en: `the last ${total} ${kind.en} ${en}`, fr: `les ${total} dernières ${kind.fr} ${fr}` }
  return {
    en: `${count} of the last ${total} ${kind.en} ${en}`,
    fr: `${count === 1 ? 'une' : count} des ${total} dernières ${kind.fr} ${fr}`,
  }
}

const failuresIn = (ended: readonly Ended[]) => ended.filter((request) => !hasSucceeded(request))

/** Describes the failures that exceed the usual share, and names the kind if only one suffers. */
function findFailures(recent: Recent, groups: readonly Group[], baseline: Baseline, size: number): Harm | undefined {
  const [first, ...others] = groups
    .map(({ kind, ended }) => ({ kind, ended: ended.slice(0, size) }))
    .filter(({ kind, ended }) =>
      isMoreThanChance(failuresIn(ended).length, ended.length * (baseline.get(kind.en)?.failureShare ?? 0)),
    )
  if (!first) return undefined
  const all = { kind: REQUESTS, ended: recent.ended.filter(({ kind }) => kind).slice(0, size) }
  const { kind, ended } = others.length === 0 && first.ended.length > 1 ? first : all
  const failures = failuresIn(ended)
  if (failures.length === 0) return undefined
  const partial = failures.filter(({ mark }) => mark === 'partial').length
  const outcome = partial === 0 ? 'failed' : partial === failures.length ? 'partial' : 'both'
  return { ...describeShare(failures.length, ended.length, kind, OUTCOMES[outcome]), countsFailures: true }
}

/** Of the kinds whose requests are mostly slow, it gives the one that has slowed down the most. */
function findSlowness(groups: readonly Group[], baseline: Baseline): LocalizedText | undefined {
  const slow = groups.flatMap(({ kind, ended }) => {
    const usual = baseline.get(kind.en)
    const durations = durationsOf(ended.slice(0, TIMED))
    const late = durations.filter((duration) => usual && duration > lateAfter(usual.high))
    if (!usual || late.length <= MOST * durations.length) return []
    return { kind, count: durations.length, now: percentileOf(durations, 0.5), before: usual.median }
  })
  const [worst] = slow.sort((a, b) => b.now - b.before - (a.now - a.before))
  if (!worst) return undefined
  const [now, before] = [formatRoughly(worst.now), formatRoughly(worst.before)]
  if (now.en === before.en) return undefined
  const [en, fr] = [`${now.en} instead of ${before.en}`, `${now.fr} au lieu de ${before.fr}`]
  return worst.count === 1
    ? { en: `a request took ${en}`, fr: `une requête a pris ${fr}` }
    : { en: `${worst.kind.en} take about ${en}`, fr: `les ${worst.kind.fr} prennent environ ${fr}` }
}

const formatRoughly = (us: number) => formatDuration(Number(us.toPrecision(2)))

/** Counts the requests that have waited longer than their kind took before the first fault, and than it takes now. */
function countOverdue(recent: Recent, groups: readonly Group[], baseline: Baseline): number {
  const limits = new Map(
    [...baseline].map(([name, { high }]) => {
      const latest = groups.find(({ kind }) => kind.en === name)?.ended.slice(0, COUNTED) ?? []
      return [name, lateAfter(Math.max(high, ...latest.map(({ duration }) => duration)))]
    }),
  )
  return recent.countWaiting((kind, duration) => kind !== null && duration > (limits.get(kind.en) ?? PATIENCE_US))
}
