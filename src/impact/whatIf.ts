// Says what a “what if?” or a setting has changed, by simulating the run with and without it up to the same instant.
// Times are in µs.
import type { Pattern } from '../pattern-api/definePattern.ts'
import type { Status } from '../pattern-api/status.ts'
import { UNTIL_MAX_US } from '../runs/checkRun.ts'
import { fullTrace } from '../runs/fullTrace.ts'
import { accountIn } from '../runs/why/account.ts'
import { quote } from '../runs/why/texts.ts'
import { startTime } from '../sim/intervention.ts'
import type { Run } from '../sim/run.ts'
import { US_PER_MS, US_PER_S } from '../sim/time.ts'
import { formatDuration } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { joinSentences, toSentence } from '../text/sentences.ts'
import { countLines, findCancelledLines, nameStoryLines } from './cancelledLines.ts'
import { faultsUntil } from './faults.ts'
import { createObserver } from './observer.ts'
import { summarizeRequests } from './requestSummary.ts'
import { type Difference, listDifferences, type Result } from './runResult.ts'
import { haveSameMessages } from './sameMessages.ts'

export interface WhatIfOutcome {
  readonly says: LocalizedText
  /** The instant that it describes. The page extends the run up to there. */
  readonly until: number
  /** The id of the violated claim that it tells of, if there is one. */
  readonly claim?: string | undefined
  /** Set if it includes the sentence of the status. */
  readonly tellsStatus?: true
  /** Set if a setting alters no message. */
  readonly isIdle?: true
}

type Answer = Omit<WhatIfOutcome, 'until'>

const YOUR_CHANGE: LocalizedText = { en: 'your change', fr: 'votre modification' }

const SAME_MESSAGES: LocalizedText = {
  en: 'Your change alters no message and no response in this run.',
  fr: 'Votre modification ne change aucun message ni aucune réponse dans cette exécution.',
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

/** `run` is an edited version of `story`, and may be longer. */
export function describeWhatIf(story: Run, run: Run, pattern: Pattern): WhatIfOutcome {
  const until = findSettledEnd(story, run, pattern)
  const after = play({ ...run, until }, pattern)
  const before = play({ ...story, until: after.t }, pattern)
  if (run.variant !== story.variant && before.takesRequests && !after.takesRequests)
    return { says: OTHER_REQUESTS, until: run.until }
  const answer = tellWhatHappened(before, after, pattern)
  const cancelled = findCancelledLines(story, run)
  if (cancelled.length === 0) return { ...answer, until }
  const { en, fr } = nameStoryLines(cancelled, story, pattern)
  const note = { en: `Your change cancels ${en}.`, fr: `Votre modification annule ${fr}.` }
  return { ...answer, until, says: joinSentences([answer.says, note]) }
}

/** It stands beside the setting and the status, so it is short. `setting` names the edit: "100 ms instead of 800 ms". */
export function describeNewSetting(original: Run, run: Run, pattern: Pattern, setting: LocalizedText): WhatIfOutcome {
  const after = play(run, pattern)
  const before = play({ ...original, until: after.t }, pattern)
  const { until } = run
  const [main, other] = pickDifferences(before, after)
  if (!main) {
    if (!haveSameMessages(before.run, run, pattern)) return { says: RUN_CHANGES, until }
    const { en, fr } = formatDuration(after.t)
    const says = { en: `No message changes up to ${en}.`, fr: `Aucun message ne change jusqu’à ${fr}.` }
    return { says, until, isIdle: true }
  }
  const cancelled = findCancelledLines(original, run)
  const { en, fr } = countLines(cancelled, pattern)
  const cancelling = { en: `${setting.en}, which cancels ${en}`, fr: `${setting.fr}, ce qui annule ${fr}` }
  return { says: withChange(cancelled.length > 0 ? cancelling : setting, main, other), until }
}

/** How long a system may take to settle, after the story's end and the user's last line. */
const SETTLING_US = 10 * US_PER_S
/** The run goes on for this long after the last change of level, so that it can be seen. */
const AFTERMATH_US = 200 * US_PER_MS

/** Returns an end that is past the last change of level in that time. It does not move once the run has been extended. */
function findSettledEnd(story: Run, run: Run, pattern: Pattern): number {
  const until = Math.min(Math.max(story.until, ...run.interventions.map(startTime)) + SETTLING_US, UNTIL_MAX_US)
  if (until <= run.until) return run.until
  const longer = { ...run, until }
  const { changes } = createObserver(longer, pattern)(longer, until).history
  const last = changes.findLast(({ level }, index) => {
    const former = changes[index - 1]?.level
    return level && former && level !== former
  })
  return last && last.t > run.until ? Math.min(last.t + AFTERMATH_US, until) : run.until
}

/** A gain is never told without its price, nor a violation without the one that it replaces. */
function pickDifferences(
  before: Result,
  after: Result,
): [main?: Difference | undefined, other?: Difference | undefined] {
  const differences = listDifferences(before, after)
  const [main] = differences
  return [main, differences.find(({ kind }) => kind === (main?.kind === 'harm' ? 'claimKept' : 'harm'))]
}

function withChange(change: LocalizedText, { clause }: Difference, other?: Difference): LocalizedText {
  return {
    en: `With ${change.en}, ${clause.en}${other ? `, but ${other.clause.en}` : ''}.`,
    fr: `Avec ${change.fr}, ${clause.fr}${other ? `, mais ${other.clause.fr}` : ''}.`,
  }
}

/** A class has met neither the claims' names nor the levels, so a violation and the status speak for themselves. */
function tellWhatHappened(before: Played, after: Played, pattern: Pattern): Answer {
  const [main, other] = pickDifferences(before, after)
  const withStatus = (...sentences: LocalizedText[]): Answer => ({ says: joinSentences(sentences), tellsStatus: true })
  const status = after.status.says
  if (main?.claim) {
    const { what } = accountIn(after.run, pattern, fullTrace(after.run, pattern), main.claim)
    return { says: joinSentences([what, other && toSentence(other.clause)]), claim: main.claim.id }
  }
  if (main?.compares === 'statuses') return withStatus(status)
  if (main?.compares === 'times') return withStatus(status, withChange(YOUR_CHANGE, main))
  if (main && other?.compares) return withStatus(withChange(YOUR_CHANGE, main), status)
  if (main) return { says: withChange(YOUR_CHANGE, main, other) }
  if (haveSameMessages(before.run, after.run, pattern)) return { says: SAME_MESSAGES }
  const [claim] = after.violated
  // Alone, the story's own status would pass for the effect of the change.
  if (!claim) return status.en === before.status.says.en ? withStatus(SAME_STATUS, status) : withStatus(status)
  const { en, fr } = quote(claim.title)
  const says = {
    en: `Your change violates no further claim, and ${en} is violated with or without it.`,
    fr: `Votre modification ne viole aucune propriété de plus, et ${fr} est violée avec ou sans elle.`,
  }
  return { says, claim: claim.id }
}

interface Played extends Result {
  readonly run: Run
  readonly takesRequests: boolean
}

function play(run: Run, pattern: Pattern): Played {
  const { history, t, violated, held } = createObserver(run, pattern)(run, run.until)
  const { marks, sentAt, endedAt } = history.requests
  return {
    run,
    t,
    faults: faultsUntil(run, pattern, t),
    violated: pattern.claims.filter(({ id }) => violated.includes(id)),
    held: pattern.claims.filter(({ id }) => held.includes(id)),
    status: history.statusAt(t) as Status,
    changes: history.changes,
    requests: summarizeRequests(history.requests, 0, t),
    // A client fails a request on the spot if its variant has no such operation.
    takesRequests: marks.some((mark, index) => mark !== 'failed' || endedAt[index] !== sentAt[index]),
  }
}
