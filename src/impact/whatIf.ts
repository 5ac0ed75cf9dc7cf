// Says what a “what if?” or a setting has changed, by simulating the run with and without it up to the same instant.
// Times are in µs.
import { findUnmetAssumptions } from '../pattern-api/claimLookups.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultIn, isFaultOrRepairIn } from '../pattern-api/faultActions.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import type { Status } from '../pattern-api/status.ts'
import { fullTrace } from '../runs/report/fullTrace.ts'
import {
  baselineOf,
  findTakeOverTime,
  listOwnLines,
  stopsBaselineScript,
  type TimedLine,
} from '../runs/scripts/storyScript.ts'
import { accountIn } from '../runs/why/account.ts'
import { quote } from '../runs/why/texts.ts'
import type { Claim } from '../sim/claim.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import type { Run } from '../sim/run.ts'
import { formatDuration } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { joinSentences, toSentence } from '../text/sentences.ts'
import { type ComparedEnds, compareEnds, isSameStatus } from './baselineEnd.ts'
import { countLines, findCancelledLines, nameFaultKinds, nameStoryLines } from './cancelledLines.ts'
import { type Consequence, findConsequences } from './consequences.ts'
import { createObserver } from './observer.ts'
import { summarizeRequests } from './requestSummary.ts'
import {
  compareBadResponses,
  type Difference,
  findEndedViolation,
  findLostGuarantee,
  findNewViolation,
  findRemainingViolation,
  listDifferences,
  type Result,
} from './runResult.ts'
import { claimsOf } from './safeguard.ts'
import { haveSameMessages } from './sameMessages.ts'
import { findSettledEnd } from './settledEnd.ts'

export interface WhatIfOutcome extends ComparedEnds {
  readonly says: LocalizedText
  /** The instant that it describes. The page extends the run up to there. */
  readonly until: number
  /** The id of the violated claim that it tells of, if there is one. */
  readonly claim?: string | undefined
  /** The id of the claim that it calls no longer violated, though not guaranteed. */
  readonly unguaranteed?: string | undefined
  /** Set if it includes the sentence of the status. */
  readonly tellsStatus?: true
  /** The events that a fault or a repair has led to, in order of time. */
  readonly consequences?: readonly Consequence[]
  /** Set if the change alters no message. */
  readonly isIdle?: true
}

type Answer = Omit<WhatIfOutcome, 'until'>

const YOUR_CHANGE: LocalizedText = { en: 'your change', fr: 'votre modification' }

/** For several lines, and after a setting: the baseline keeps the user's settings, so it says nothing about those. */
const YOUR_LINES: LocalizedText = { en: 'your faults and repairs', fr: 'vos pannes et réparations' }

/** It needs no baseline beside it. */
const IDLE: Answer = {
  says: {
    en: 'Your change alters no message and no response in this run.',
    fr: 'Votre modification ne change aucun message ni aucune réponse dans cette exécution.',
  },
  isIdle: true,
}

const SAME_STATUS: LocalizedText = {
  en: 'Your change alters the run, but not its last status.',
  fr: 'Votre modification change l’exécution, mais pas son dernier état.',
}

const OTHER_REQUESTS: LocalizedText = {
  en: 'This variant does not take the story’s requests, so the two runs cannot be compared.',
  fr: 'Cette variante n’accepte pas les requêtes de l’histoire : les deux exécutions ne sont donc pas comparables.',
}

const RUN_CHANGES: LocalizedText = { en: 'The run changes.', fr: 'L’exécution change.' }

/** Answers a “what if?”. `run` is an edited version of `story`, and may be longer. */
export function describeWhatIf(story: Run, run: Run, pattern: Pattern): WhatIfOutcome {
  const hasTakenOver = findTakeOverTime(story, run, pattern) !== undefined
  // If the story itself ends with requests waiting, a longer run would have other counts than its text.
  const awaitsRequests = hasTakenOver || play(story, pattern).requests.counts.waiting === 0
  const until = findSettledEnd(story, run, pattern, { awaitsRequests })
  const after = play({ ...run, until }, pattern)
  const playAsLong = (other: Run) => play({ ...other, until: after.t }, pattern)
  if (run.variant !== story.variant && !after.takesRequests && playAsLong(story).takesRequests)
    return { says: OTHER_REQUESTS, until: run.until }
  if (hasTakenOver) {
    const before = playAsLong(baselineOf(story, run, pattern))
    const own = listOwnLines(story, run, pattern)
    const consequences = findConsequences(before.run, after.run, pattern, own)
    const answer = answerTakeOver(before, after, pattern, own, haveSameSettings(story, run, pattern))
    const outcome = { ...answer, until, consequences }
    if (!answer.baseline || !stopsBaselineScript(story, run, pattern)) return outcome
    return { ...outcome, baseline: { ...answer.baseline, hasStoppedScript: true } }
  }
  const before = playAsLong(story)
  const cancelled = findCancelledLines(story, run)
  if (cancelled.length > 0) return { ...answerCancelling(before, after, pattern, cancelled), until }
  const headline = answerChange(before, after, pattern)
  const unguaranteed = findEndedViolation(before, after)?.unguaranteed?.id
  const ends = compareEnds(before.status, after.status, YOUR_CHANGE)
  return { ...(headline.isIdle ? headline : { ...headline, ...ends, unguaranteed }), until }
}

/** Answers a change that has dropped some of the story's lines. It compares nothing, since their absence would get no credit. */
function answerCancelling(before: Played, after: Played, pattern: Pattern, cancelled: readonly Intervention[]): Answer {
  const { en, fr } = nameStoryLines(cancelled, before.run, pattern)
  const note = { en: `Your change cancels ${en}.`, fr: `Votre modification annule ${fr}.` }
  const claim = findNewViolation(before, after)?.claim ?? after.violated[0]
  return claim
    ? { says: joinSentences([tellViolation(claim, after.run, pattern), note]), claim: claim.id }
    : { says: joinSentences([after.status.says, note]), tellsStatus: true }
}

/** Returns one short sentence on what a setting has changed. `setting` names the edit: "100 ms instead of 800 ms". */
export function describeNewSetting(original: Run, run: Run, pattern: Pattern, setting: LocalizedText): WhatIfOutcome {
  const { until } = run
  const cancelled = findCancelledLines(original, run)
  if (cancelled.length > 0) {
    const [count, kinds] = [countLines(cancelled, pattern), nameFaultKinds(cancelled)]
    const says = {
      en: `This setting cancels ${count.en}${kinds.en}, so the two runs cannot be compared.`,
      fr: `Ce réglage annule ${count.fr}${kinds.fr}\u00a0: les deux exécutions ne sont donc pas comparables.`,
    }
    return { says, until }
  }
  const after = play(run, pattern)
  const before = play({ ...original, until: after.t }, pattern)
  const [main, other] = pickDifferences(before, after)
  if (!main) {
    if (!haveSameMessages(before.run, run, pattern)) return { says: RUN_CHANGES, until }
    const { en, fr } = formatDuration(after.t)
    const says = { en: `No message changes up to ${en}.`, fr: `Aucun message ne change jusqu’à ${fr}.` }
    return { says, until, isIdle: true }
  }
  return { says: withChange(setting, main, other), until }
}

function haveSameSettings(story: Run, run: Run, pattern: Pattern): boolean {
  const settingsOf = ({ variant, parameters }: Run) => resolveSettings(pattern, variant, parameters)
  return story.variant === run.variant && JSON.stringify(settingsOf(story)) === JSON.stringify(settingsOf(run))
}

/** Answers the user's faults and repairs with a new violation or the final status, and at most one comparison. */
function answerTakeOver(
  before: Played,
  after: Played,
  pattern: Pattern,
  own: readonly TimedLine[],
  hasStorySettings: boolean,
): Answer {
  const hasFault = own.some(({ line, t }) => isFaultIn(pattern, line) && t === startTime(line))
  // Some may be the story's lines, which the user has added back. One change would take the blame for them all.
  const areSeveral = own.filter(({ line }) => isFaultOrRepairIn(pattern, line)).length > 1
  const change = hasStorySettings && !areSeveral ? YOUR_CHANGE : YOUR_LINES
  const { level, says } = after.status
  const count = level === 'stopped' ? undefined : compareBadResponses(before, after)
  // A fault gets no credit for a gain.
  const harm = count?.kind === 'harm' ? count : undefined
  const ended = findEndedViolation(before, after)
  // A repair often leaves a claim untested, and a count then says more.
  const difference = hasFault ? harm : ended?.isUntested ? (count ?? ended) : (ended ?? count)
  const comparison = difference && (areSeveral ? againstBaseline(difference) : withChange(change, difference))
  const claim = findNewViolation(before, after)?.claim
  const panel = { ...compareEnds(before.status, after.status, change), unguaranteed: difference?.unguaranteed?.id }
  if (claim)
    return { says: joinSentences([tellViolation(claim, after.run, pattern), comparison]), claim: claim.id, ...panel }
  if (hasStorySettings && isSameStatus(before.status, after.status) && haveSameMessages(before.run, after.run, pattern))
    return IDLE
  return { says: joinSentences([says, comparison]), tellsStatus: true, ...panel }
}

function againstBaseline({ clause }: Difference): LocalizedText {
  return {
    en: `Compared with a run without ${YOUR_LINES.en}, ${clause.en}.`,
    fr: `Par rapport à une exécution sans ${YOUR_LINES.fr}, ${clause.fr}.`,
  }
}

/**
 * Returns the most telling difference, and another. A gain is told with its price, and a violation with the one that it
 * replaces. A claim that is no longer tested says little, so it can be followed by what the change has gained.
 */
function pickDifferences(
  before: Result,
  after: Result,
): [main?: Difference | undefined, other?: Difference | undefined] {
  const differences = listDifferences(before, after)
  const [main] = differences
  if (!main) return []
  if (main.kind === 'harm') return [main, differences.find(({ kind }) => kind === 'claimKept')]
  const lost = findLostGuarantee(before, after, main)
  // A claim that is not guaranteed leaves no room for a price in latency.
  const skipsLatency = main.unguaranteed !== undefined || lost !== undefined
  const harm = differences.find(({ kind, isLatency }) => kind === 'harm' && !(isLatency && skipsLatency))
  const gain = main.isUntested ? differences.find(({ kind, compares }) => kind === 'gain' && !compares) : undefined
  return [main, harm ?? findRemainingViolation(after) ?? lost ?? gain]
}

function withChange(change: LocalizedText, { clause, unguaranteed }: Difference, other?: Difference): LocalizedText {
  // “But” reads badly after “though”.
  const conjunction = unguaranteed ? 'and' : 'but'
  const french = other?.kind === 'gain' ? 'et' : 'mais'
  return {
    en: `With ${change.en}, ${clause.en}${other ? `, ${conjunction} ${other.clause.en}` : ''}.`,
    fr: `Avec ${change.fr}, ${clause.fr}${other ? `, ${french} ${other.clause.fr}` : ''}.`,
  }
}

/** Answers a change that keeps the script. A class knows neither claims nor levels by name, so both get their sentence. */
function answerChange(before: Played, after: Played, pattern: Pattern): Answer {
  const [main, other] = pickDifferences(before, after)
  const withStatus = (...sentences: (LocalizedText | undefined)[]): Answer => ({
    says: joinSentences(sentences),
    tellsStatus: true,
  })
  const status = after.status.says
  if (main?.claim) {
    const what = tellViolation(main.claim, after.run, pattern)
    return { says: joinSentences([what, other && toSentence(other.clause)]), claim: main.claim.id }
  }
  const remaining = other?.claim && { claim: other.claim.id }
  if (main?.compares === 'statuses') {
    const price = other?.isLostGuarantee ? withChange(YOUR_CHANGE, other) : other?.claim && toSentence(other.clause)
    return { ...withStatus(status, price), ...remaining }
  }
  if (main?.compares === 'times') return { ...withStatus(status, withChange(YOUR_CHANGE, main, other)), ...remaining }
  if (main && other?.compares) return withStatus(withChange(YOUR_CHANGE, main), status)
  if (main) return { says: withChange(YOUR_CHANGE, main, other), ...remaining }
  if (haveSameMessages(before.run, after.run, pattern)) return IDLE
  const [claim] = after.violated
  // The panel leaves out a baseline that works, and its status would then pass for the effect of the change.
  const isStoryStatus = before.status.level === 'working' && isSameStatus(before.status, after.status)
  if (!claim) return withStatus(isStoryStatus ? SAME_STATUS : undefined, status)
  const { en, fr } = quote(claim.title)
  const says = {
    en: `Your change violates no further claim, and ${en} is violated with or without it.`,
    fr: `Votre modification ne viole aucune propriété de plus, et ${fr} est violée avec ou sans elle.`,
  }
  return { says, claim: claim.id }
}

function tellViolation(claim: Claim, run: Run, pattern: Pattern): LocalizedText {
  return accountIn(run, pattern, fullTrace(run, pattern), claim).what
}

interface Played extends Result {
  readonly run: Run
  readonly takesRequests: boolean
}

function play(run: Run, pattern: Pattern): Played {
  const { history, t, violated, held, pending } = createObserver(run, pattern)(run, run.until)
  const { marks, sentAt, endedAt } = history.requests
  const claims = claimsOf(run, pattern)
  const unguaranteed = new Map(
    claims.flatMap((claim) => {
      const unmet = findUnmetAssumptions(run, pattern, claim)
      return unmet ? [[claim, unmet] as const] : []
    }),
  )
  return {
    run,
    t,
    violated: pattern.claims.filter(({ id }) => violated.includes(id)),
    held: pattern.claims.filter(({ id }) => held.includes(id)),
    pending: pattern.claims.filter(({ id }) => pending.includes(id)),
    guaranteed: claims.filter((claim) => !unguaranteed.has(claim)),
    unguaranteed,
    status: history.statusAt(t) as Status,
    changes: history.changes,
    requests: summarizeRequests(history.requests, 0, t),
    // A client fails a request on the spot if its variant has no such operation.
    takesRequests: marks.some((mark, index) => mark !== 'failed' || endedAt[index] !== sentAt[index]),
  }
}
