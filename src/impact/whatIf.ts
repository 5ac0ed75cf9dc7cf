// Says in one sentence what a “what if?” or a setting has changed, by simulating the run with and without it up to the same
// instant. Times are in µs.

import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultIn } from '../pattern-api/faultActions.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { isServing } from '../pattern-api/status.ts'
import { quote } from '../runs/why/texts.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { categoryOf } from '../sim/interventionCategory.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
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
  /** Set if the change alters no message. */
  readonly isIdle?: true
}

const NO_EFFECT: LocalizedText = {
  en: 'alters no message and no response in this run',
  fr: 'ne change aucun message ni aucune réponse dans cette exécution',
}

const NO_NEW_VIOLATION: LocalizedText = { en: 'causes no new violation', fr: 'ne provoque aucune nouvelle violation' }

const OTHER_REQUESTS: LocalizedText = {
  en: 'This variant does not take the story’s requests, so the two runs cannot be compared.',
  fr: 'Cette variante n’accepte pas les requêtes de l’histoire : les deux exécutions ne sont donc pas comparables.',
}

/** These stand beside a setting, so they need not name it. */
const IDLE_SETTING: LocalizedText = { en: 'No effect in this run.', fr: 'Aucun effet dans cette exécution.' }
const SUBTLE_SETTING: LocalizedText = {
  en: 'The run changes, with no clear effect on its requests or its claims.',
  fr: 'L’exécution change, sans effet net sur ses requêtes ni sur ses propriétés.',
}

/**
 * `run` is an edited version of `story`, and may be longer. Outside a story, `setting` names the edit: "100 ms instead of
 * 800 ms".
 */
export function describeWhatIf(story: Run, run: Run, pattern: Pattern, setting?: LocalizedText): WhatIfOutcome {
  const after = play(run, pattern)
  const original = { ...story, until: after.t }
  const before = play(original, pattern)
  if (run.variant !== story.variant && before.takesRequests && !after.takesRequests) return { says: OTHER_REQUESTS }

  const change = describeChange(original, run, pattern, setting)
  const differences = listDifferences(before, after)
  const [main] = differences
  if (!main && haveSameMessages(original, run, pattern))
    return setting ? { says: IDLE_SETTING, isIdle: true } : { says: sayOf(change, NO_EFFECT) }
  if (!main) return setting ? { says: SUBTLE_SETTING } : describeSameResult(change, before, after)
  // A gain is never told without its price, nor a violation without the one that it replaces.
  const other = differences.find(({ kind }) => (main.kind === 'harm' ? kind === 'claimKept' : kind === 'harm'))
  const says = {
    en: `With ${change.en}, ${main.clause.en}${other ? `, but ${other.clause.en}` : ''}.`,
    fr: `Avec ${change.fr}, ${main.clause.fr}${other ? `, mais ${other.clause.fr}` : ''}.`,
  }
  return { says, claim: main.claim }
}

/** A sentence whose subject is the change. A relative clause ends with a comma, as it begins. */
function sayOf(change: LocalizedText, predicate: LocalizedText): LocalizedText {
  return toSentence(inBoth((lang) => `${change[lang]}${change === YOUR_CHANGE ? '' : ','} ${predicate[lang]}`))
}

/** It only says what the two runs have in common, since they may differ in ways that are not measured. */
function describeSameResult(change: LocalizedText, before: Result, after: Result): WhatIfOutcome {
  const [claim] = after.violated
  if (!claim) {
    const ending = describeCommonEnding(before, after)
    if (!ending) return { says: sayOf(change, NO_NEW_VIOLATION) }
    const { en, fr } = ending
    return { says: { en: `With or without ${change.en}, ${en}.`, fr: `Avec ou sans ${change.fr}, ${fr}.` } }
  }
  const { en, fr } = quote(claim.title)
  const says = sayOf(change, {
    en: `violates no further claim, and ${en} is violated with or without it`,
    fr: `ne viole aucune propriété de plus, et ${fr} est violée avec ou sans elle`,
  })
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

const YOUR_CHANGE: LocalizedText = { en: 'your change', fr: 'votre modification' }

/**
 * A fault drops the story's lines that cannot go with it, and a setting those of the nodes that it removes. A difference
 * may only come from their absence, so the sentence mentions them.
 */
function describeChange(story: Run, run: Run, pattern: Pattern, setting: LocalizedText | undefined): LocalizedText {
  const changed = linesOnlyIn(run, story)
  const dropped = linesOnlyIn(story, run).filter(
    // A line whose end has moved, or whose nodes another variant has renamed, is still there.
    (line) => !changed.some((other) => other.kind === line.kind && startTime(other) === startTime(line)),
  )
  if (dropped.length === 0) return setting ?? YOUR_CHANGE
  const count = countLines(dropped, pattern)
  if (setting) return { en: `${setting.en}, which cancels ${count.en}`, fr: `${setting.fr}, ce qui annule ${count.fr}` }
  const { en, fr } = nameOutage(dropped, story, pattern) ?? {
    en: `${count.en} of the story`,
    fr: `${count.fr} de l’histoire`,
  }
  return { en: `${YOUR_CHANGE.en}, which cancels ${en}`, fr: `${YOUR_CHANGE.fr}, qui annule ${fr}` }
}

function linesOnlyIn(run: Run, other: Run): Intervention[] {
  const known = other.interventions.map(printIntervention)
  return run.interventions.filter((line) => !known.includes(printIntervention(line)))
}

const OUTAGES: Readonly<Record<string, LocalizedText>> = {
  crash: { en: 'crash', fr: 'le crash' },
  restart: { en: 'restart', fr: 'le redémarrage' },
  'crash,restart': { en: 'crash and restart', fr: 'le crash et le redémarrage' },
}

/** Returns undefined unless the lines are one node's crash, its restart, or both. */
function nameOutage(lines: readonly Intervention[], story: Run, pattern: Pattern): LocalizedText | undefined {
  const outage = OUTAGES[lines.map(({ kind }) => kind).join()]
  const [node, ...others] = new Set(lines.flatMap((line) => ('node' in line ? line.node : [])))
  if (!outage || others.length > 0) return undefined
  const { variant, parameters, seed } = story
  return resolveMentions(
    { en: `the story’s ${outage.en} of @${node}`, fr: `${outage.fr} de @${node} que prévoyait l’histoire` },
    pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed),
  )
}

const NOUNS = {
  fault: [
    ['# fault', '# faults'],
    ['# panne', '# pannes'],
  ],
  repair: [
    ['# repair', '# repairs'],
    ['# réparation', '# réparations'],
  ],
  request: [
    ['# request', '# requests'],
    ['# requête', '# requêtes'],
  ],
  action: [
    ['# operator action', '# operator actions'],
    ['# action d’opérateur', '# actions d’opérateur'],
  ],
} as const

function countLines(lines: readonly Intervention[], pattern: Pattern): LocalizedText {
  const categories = lines.map((line) => (isFaultIn(pattern, line) ? 'fault' : categoryOf(line)))
  return joinPhrases(
    Object.entries(NOUNS).map(([category, [en, fr]]) => {
      const count = categories.filter((one) => one === category).length
      return count > 0 && counted(count, en, fr)
    }),
  )
}
