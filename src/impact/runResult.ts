// Lists how the result of a run differs from that of the run before a change, each difference as a clause. Times are in µs.
import type { UnmetAssumptions } from '../pattern-api/claimLookups.ts'
import { isServing, type Level, type Status } from '../pattern-api/status.ts'
import { quote, UNMET_ASSUMPTIONS } from '../runs/why/texts.ts'
import type { Claim } from '../sim/claim.ts'
import { US_PER_MS } from '../sim/time.ts'
import { formatDuration } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { counted } from '../text/sentences.ts'
import { isMoreThanChance } from './chance.ts'
import { slowAfter } from './kind.ts'
import type { RequestSummary } from './requestSummary.ts'
import type { StatusChange } from './status/statusHistory.ts'

/** What a run has come to by `t`. */
export interface Result {
  readonly t: number
  readonly violated: readonly Claim[]
  /** It leaves out the claims that the run has not tested, and those that its variant does not make. */
  readonly held: readonly Claim[]
  readonly pending: readonly Claim[]
  /** The claims that its variant makes, and whose assumptions hold in it. */
  readonly guaranteed: readonly Claim[]
  /** The other claims that its variant makes. */
  readonly unguaranteed: ReadonlyMap<Claim, UnmetAssumptions>
  readonly status: Status
  readonly changes: readonly StatusChange[]
  readonly requests: RequestSummary
}

export interface Difference {
  readonly kind: 'harm' | 'gain' | 'claimKept'
  readonly clause: LocalizedText
  /** The violated claim that it names. */
  readonly claim?: Claim
  /** Set if the clause only compares the statuses at the end, or the time spent at each level. */
  readonly compares?: 'statuses' | 'times'
  readonly isLatency?: true
  /** The claim that it calls no longer violated, if it adds that this claim is not guaranteed. */
  readonly unguaranteed?: Claim
  /** True if the run no longer tests that claim. */
  readonly isUntested?: boolean
  /** Set if it says that a claim is no longer guaranteed. */
  readonly isLostGuarantee?: true
}

type Comparison = (before: Result, after: Result) => Difference | undefined

const COMPARISONS: readonly Comparison[] = [
  findNewViolation,
  findEndedViolation,
  compareFailures,
  comparePartials,
  compareLevels,
  compareRecoveries,
  compareSuccesses,
  compareLatencies,
]

/**
 * Returns the differences, the most telling first. The time spent in trouble would only repeat the others, so it is a
 * last resort.
 */
export function listDifferences(before: Result, after: Result): Difference[] {
  const differences = COMPARISONS.flatMap((compare) => compare(before, after) ?? [])
  return differences.length > 0 ? differences : [compareTroubledTimes(before, after) ?? []].flat()
}

export function findNewViolation(before: Result, after: Result): Difference | undefined {
  const claim = after.violated.find((violated) => !before.violated.includes(violated))
  if (!claim) return undefined
  const { en, fr } = quote(claim.title)
  const clause = { en: `the claim ${en} is violated`, fr: `la propriété ${fr} est violée` }
  return { clause, kind: 'harm', claim }
}

/**
 * Names a claim that is no longer violated. One run without a violation does not show that a change is safe, so it says
 * if the claim is not guaranteed. Only with those words does it name a claim that the run no longer tests. A pending
 * claim has only had its deadline moved past the end.
 */
export function findEndedViolation(before: Result, after: Result): Difference | undefined {
  const ended = before.violated.filter((claim) => !after.violated.includes(claim) && !after.pending.includes(claim))
  const claim = ended.find((one) => after.held.includes(one)) ?? ended.find((one) => after.unguaranteed.has(one))
  if (!claim) return undefined
  const { en, fr } = quote(claim.title)
  const clause = { en: `the claim ${en} is no longer violated`, fr: `la propriété ${fr} n’est plus violée` }
  const unmet = after.unguaranteed.get(claim)
  if (!unmet) return { clause, kind: 'claimKept' }
  const qualified = {
    en: `${clause.en}, though it is not guaranteed ${UNMET_ASSUMPTIONS[unmet].en}`,
    fr: `${clause.fr}, sans être garantie ${UNMET_ASSUMPTIONS[unmet].fr}`,
  }
  return { clause: qualified, kind: 'claimKept', unguaranteed: claim, isUntested: !after.held.includes(claim) }
}

/** The price of a gain that has no other. It is no difference, so the list of differences leaves it out. */
export function findRemainingViolation({ violated: [claim] }: Result): Difference | undefined {
  if (!claim) return undefined
  const { en, fr } = quote(claim.title)
  const clause = { en: `the claim ${en} is still violated`, fr: `la propriété ${fr} est toujours violée` }
  return { clause, kind: 'harm', claim }
}

/** The price of a gain that gives up a guarantee. It names no claim that `gain` already calls not guaranteed. */
export function findLostGuarantee(before: Result, after: Result, gain: Difference): Difference | undefined {
  const claim = before.guaranteed.find((one) => after.unguaranteed.has(one) && one !== gain.unguaranteed)
  if (!claim) return undefined
  const { en, fr } = quote(claim.title)
  const clause = { en: `${en} is no longer guaranteed`, fr: `la propriété ${fr} n’est plus garantie` }
  return { clause, kind: 'harm', isLostGuarantee: true }
}

type Forms = readonly [none: string, one: string, several: string]

function describeCount(count: number, was: number, [noneEn, ...en]: Forms, [noneFr, ...fr]: Forms): LocalizedText {
  if (count === 0) return { en: `${noneEn}, against ${was} before`, fr: `${noneFr}, contre ${was} auparavant` }
  const now = counted(count, en, fr)
  const then = was === 0 ? { en: 'none', fr: 'd’aucune' } : { en: was, fr: `de ${was}` }
  return { en: `${now.en} instead of ${then.en}`, fr: `${now.fr} au lieu ${then.fr}` }
}

/**
 * Says whether a count has grown or fallen by more than chance. Fewer failures are no gain if the requests only wait
 * instead, or are no longer sent.
 */
function judgeFailures(was: number, is: number, before: Result, after: Result): Difference['kind'] | undefined {
  if (isMoreThanChance(is, was)) return 'harm'
  const hasMoreSuccesses = after.requests.counts.succeeded > before.requests.counts.succeeded
  return isMoreThanChance(was, is) && hasMoreSuccesses ? 'gain' : undefined
}

const failuresOf = ({ requests: { counts } }: Result): number => counts.failed + counts.unknown

/** True if no more requests are failed or waiting than before, and not just because a crashed client has stopped sending. */
function onlyWaitedBefore(before: Result, after: Result): boolean {
  const unservedOf = (result: Result) => failuresOf(result) + result.requests.counts.waiting
  return unservedOf(after) <= unservedOf(before) && after.requests.counts.succeeded >= before.requests.counts.succeeded
}

function compareFailures(before: Result, after: Result): Difference | undefined {
  const [was, is] = [failuresOf(before), failuresOf(after)]
  const kind = judgeFailures(was, is, before, after)
  if (kind === 'harm' && onlyWaitedBefore(before, after)) return undefined
  const en: Forms = ['no request fails', '# request fails', '# requests fail']
  const fr: Forms = ['aucune requête n’échoue', '# requête échoue', '# requêtes échouent']
  return kind && { kind, clause: describeCount(is, was, en, fr) }
}

function comparePartials(before: Result, after: Result): Difference | undefined {
  const [was, is] = [before.requests.counts.partial, after.requests.counts.partial]
  const kind = judgeFailures(was, is, before, after)
  const en: Forms = ['no response is incomplete', '# response is incomplete', '# responses are incomplete']
  const fr: Forms = ['aucune réponse n’est incomplète', '# réponse est incomplète', '# réponses sont incomplètes']
  return kind && { kind, clause: describeCount(is, was, en, fr) }
}

/** Compares the requests that fail, or else the responses that are incomplete. */
export function compareBadResponses(before: Result, after: Result): Difference | undefined {
  return compareFailures(before, after) ?? comparePartials(before, after)
}

/** Of many requests, a few more or fewer are always on their way at the end. */
const SUCCESS_MARGIN = 0.1

function compareSuccesses(before: Result, after: Result): Difference | undefined {
  const [was, is] = [before.requests.counts.succeeded, after.requests.counts.succeeded]
  if (Math.abs(is - was) <= SUCCESS_MARGIN * Math.max(was, is)) return undefined
  const en: Forms = ['no request succeeds', '# request succeeds', '# requests succeed']
  const fr: Forms = ['aucune requête n’aboutit', '# requête aboutit', '# requêtes aboutissent']
  return { kind: is < was ? 'harm' : 'gain', clause: describeCount(is, was, en, fr) }
}

/** From the best to the worst. */
const LEVEL_WORDS: Readonly<Record<Level, LocalizedText>> = {
  working: { en: 'working', fr: 'en service' },
  degraded: { en: 'degraded', fr: 'dégradé' },
  stopped: { en: 'stopped', fr: 'à l’arrêt' },
}

function compareLevels({ status: before }: Result, { status: after, t }: Result): Difference | undefined {
  if (!before.level || !after.level || before.level === after.level) return undefined
  const [was, is, time] = [LEVEL_WORDS[before.level], LEVEL_WORDS[after.level], formatDuration(t)]
  const levels = Object.keys(LEVEL_WORDS)
  return {
    kind: levels.indexOf(after.level) > levels.indexOf(before.level) ? 'harm' : 'gain',
    compares: 'statuses',
    clause: {
      en: `the system is ${is.en} instead of ${was.en} at ${time.en}`,
      fr: `le système est ${is.fr} à ${time.fr}, au lieu d’être ${was.fr}`,
    },
  }
}

/** Compares two runs that lost work leaves `degraded`, if only one of them is back to normal. */
function compareRecoveries({ status: before }: Result, { status: after, t }: Result): Difference | undefined {
  if (before.level !== 'degraded' || after.level !== 'degraded' || isServing(before) === isServing(after))
    return undefined
  const [kind, en, fr] = isServing(after)
    ? (['gain', 'is back to normal', 'est revenu à la normale'] as const)
    : (['harm', 'is not back to normal', 'n’est pas revenu à la normale'] as const)
  const time = formatDuration(t)
  return {
    kind,
    compares: 'statuses',
    clause: {
      en: `the system ${en} at ${time.en}, unlike before`,
      fr: `le système ${fr} à ${time.fr}, à la différence de l’exécution d’origine`,
    },
  }
}

const LATENCIES = [
  ['median', { en: 'the median latency is', fr: 'la latence médiane est de' }],
  ['slowest', { en: 'the highest latency is', fr: 'la latence maximale est de' }],
] as const

/**
 * Compares the median latencies, or else the highest. Only the requests that succeed have a latency, so both runs must
 * have about as many.
 */
function compareLatencies(before: Result, after: Result): Difference | undefined {
  if (compareSuccesses(before, after)) return undefined
  for (const [measure, { en, fr }] of LATENCIES) {
    const [was, is] = [before.requests[measure], after.requests[measure]]
    if (Math.max(was, is) > slowAfter(Math.min(was, is)))
      return { ...describeDurations({ en, fr }, was, is), isLatency: true }
  }
  return undefined
}

function describeDurations({ en, fr }: LocalizedText, was: number, is: number): Difference {
  const [then, now] = [formatDuration(was), formatDuration(is)]
  const clause = { en: `${en} ${now.en} instead of ${then.en}`, fr: `${fr} ${now.fr} au lieu de ${then.fr}` }
  return { kind: is > was ? 'harm' : 'gain', clause }
}

/** The status is sampled, so a shorter difference means nothing. */
const TROUBLE_MARGIN_US = 200 * US_PER_MS

function compareTroubledTimes(before: Result, after: Result): Difference | undefined {
  if ([...before.changes, ...after.changes].some(({ level }) => level === null)) return undefined
  const [was, is] = [troubledTimeOf(before), troubledTimeOf(after)]
  if (Math.max(was, is) <= slowAfter(Math.min(was, is)) + TROUBLE_MARGIN_US) return undefined
  const subject = { en: 'the system is degraded or stopped for', fr: 'le système est dégradé ou à l’arrêt pendant' }
  return { ...describeDurations(subject, was, is), compares: 'times' }
}

function troubledTimeOf({ changes, t }: Result): number {
  return changes.reduce(
    (sum, change, index) => (change.level === 'working' ? sum : sum + (changes[index + 1]?.t ?? t) - change.t),
    0,
  )
}
