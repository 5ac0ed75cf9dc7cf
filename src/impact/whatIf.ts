// Says in one sentence what a “what if?” has changed, by simulating its run and the story's own up to the same instant.
// Times are in µs.

import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultIn } from '../pattern-api/faultActions.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { isServing } from '../pattern-api/status.ts'
import { quote } from '../runs/why/texts.ts'
import { startTime } from '../sim/intervention.ts'
import type { Run } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { resolveMentions } from '../text/mentions.ts'
import { counted, inBoth, joinPhrases, toSentence } from '../text/sentences.ts'
import { faultsUntil } from './faults.ts'
import { createObserver } from './observer.ts'
import { summarizeRequests } from './requestSummary.ts'
import { describeCommonEnding, listDifferences, type Result } from './runResult.ts'
import { haveSameMessages } from './sameMessages.ts'

export interface WhatIfOutcome {
  readonly says: LocalizedText
  /** The id of the violated claim that it names, if there is one. */
  readonly claim?: string | undefined
}

const NO_EFFECT: LocalizedText = {
  en: 'Your change alters no message and no response in this run.',
  fr: 'Votre modification ne change aucun message ni aucune réponse dans cette exécution.',
}

const NO_NEW_VIOLATION: LocalizedText = {
  en: 'Your change causes no new violation.',
  fr: 'Votre modification ne provoque aucune nouvelle violation.',
}

const OTHER_REQUESTS: LocalizedText = {
  en: 'This variant does not take the story’s requests, so the two runs cannot be compared.',
  fr: 'Cette variante n’accepte pas les requêtes de l’histoire : les deux exécutions ne sont donc pas comparables.',
}

/** `run` is an edited version of `story`, and may be longer. */
export function describeWhatIf(story: Run, run: Run, pattern: Pattern): WhatIfOutcome {
  const after = play(run, pattern)
  const original = { ...story, until: after.t }
  const before = play(original, pattern)
  if (run.variant !== story.variant && before.takesRequests && !after.takesRequests) return { says: OTHER_REQUESTS }

  const differences = listDifferences(before, after)
  const [main] = differences
  if (!main) return haveSameMessages(original, run, pattern) ? { says: NO_EFFECT } : describeSameResult(before, after)
  // A gain is never told without its price, nor a violation without the one that it replaces.
  const other = differences.find(({ kind }) => (main.kind === 'harm' ? kind === 'claimKept' : kind === 'harm'))
  const change = describeChange(original, run, pattern)
  const but = other && { en: `, but ${other.clause.en}`, fr: `, mais ${other.clause.fr}` }
  const says = toSentence(inBoth((lang) => `${change[lang]}, ${main.clause[lang]}${but?.[lang] ?? ''}`))
  return { says, claim: main.claim }
}

/** It only says what the two runs have in common, since they may differ in ways that are not measured. */
function describeSameResult(before: Result, after: Result): WhatIfOutcome {
  const [claim] = after.violated
  if (!claim) {
    const ending = describeCommonEnding(before, after)
    if (!ending) return { says: NO_NEW_VIOLATION }
    const { en, fr } = ending
    return { says: { en: `With or without your change, ${en}.`, fr: `Avec ou sans votre modification, ${fr}.` } }
  }
  const { en, fr } = quote(claim.title)
  const says = {
    en: `Your change violates no further claim, and ${en} is violated with or without it.`,
    fr: `Votre modification ne viole aucune propriété de plus, et ${fr} est violée avec ou sans elle.`,
  }
  return { says, claim: claim.id }
}

function play(run: Run, pattern: Pattern): Result & { readonly takesRequests: boolean } {
  const { history, t, violated, held } = createObserver(run, pattern)(run, run.until)
  const { marks, sentAt, endedAt } = history.requests
  const status = history.statusAt(t)
  return {
    t,
    faults: faultsUntil(run, pattern, t),
    violated: pattern.claims.filter(({ id }) => violated.includes(id)),
    held: pattern.claims.filter(({ id }) => held.includes(id)),
    level: status?.level ?? null,
    isServing: status !== null && isServing(status),
    changes: history.changes,
    requests: summarizeRequests(history.requests, 0, t),
    // A client fails a request on the spot if its variant has no such operation.
    takesRequests: marks.some((mark, index) => mark !== 'failed' || endedAt[index] !== sentAt[index]),
  }
}

/**
 * A fault takes over from the story's later ones, and a setting drops the lines of the nodes that it removes. A difference
 * may only come from their absence, so the sentence counts them, or names the only crash.
 */
function describeChange(story: Run, { interventions }: Run, pattern: Pattern): LocalizedText {
  const dropped = story.interventions.filter(
    (line) => !interventions.some((kept) => kept.kind === line.kind && startTime(kept) === startTime(line)),
  )
  const faults = dropped.filter((line) => isFaultIn(pattern, line))
  const faultCount = faults.length
  const requestCount = dropped.filter(({ kind }) => kind === 'ask').length
  if (faultCount + requestCount === 0) return { en: 'with your change', fr: 'avec votre modification' }
  const [fault] = faults
  if (fault?.kind === 'crash' && faultCount + requestCount === 1) {
    const topology = pattern.topology(
      resolveSettings(pattern, story.variant, story.parameters),
      story.variant,
      story.seed,
    )
    const en = `with your change, and without the story’s crash of @${fault.node}`
    return resolveMentions(
      { en, fr: `avec votre modification, et sans le crash de @${fault.node} que prévoyait l’histoire` },
      topology,
    )
  }
  const { en, fr } = joinPhrases([
    faultCount > 0 && counted(faultCount, ['# fault', '# faults'], ['# panne', '# pannes']),
    requestCount > 0 && counted(requestCount, ['# request', '# requests'], ['# requête', '# requêtes']),
  ])
  return {
    en: `with your change, which cancels ${en} of the story`,
    fr: `avec votre modification, qui annule ${fr} de l’histoire`,
  }
}
