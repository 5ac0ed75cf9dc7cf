// A setting drops the lines of the nodes that it removes. A difference may only come from their absence, so its answer
// names them, and compares nothing.

import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultIn } from '../pattern-api/faultActions.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { categoryOf, isFault } from '../sim/interventionCategory.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import { KIND_WORDING } from '../sim/interventions/wording/kinds.ts'
import type { Run } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { resolveMentions } from '../text/mentions.ts'
import { counted, inBoth, joinPhrases } from '../text/sentences.ts'

export function findCancelledLines(original: Run, run: Run): Intervention[] {
  const changed = linesOnlyIn(run, original)
  return linesOnlyIn(original, run).filter(
    // A line whose end has moved, or whose nodes another variant has renamed, is still there.
    (line) => !changed.some((other) => other.kind === line.kind && startTime(other) === startTime(line)),
  )
}

/** Names these lines: "the story's restart of Server A", or "1 fault of the story (network partition)". */
export function nameStoryLines(lines: readonly Intervention[], story: Run, pattern: Pattern): LocalizedText {
  const { en, fr } = countLines(lines, pattern)
  const kinds = nameFaultKinds(lines)
  const counts = { en: `${en} of the story${kinds.en}`, fr: `${fr} de l’histoire${kinds.fr}` }
  return nameOutage(lines, story, pattern) ?? counts
}

/** Returns the kinds of the faults among these lines, in brackets after a space, or nothing if there is no fault. */
export function nameFaultKinds(lines: readonly Intervention[]): LocalizedText {
  const names = [...new Set(lines.filter(isFault).map(({ kind }) => KIND_WORDING[kind].name))]
  return inBoth((lang) => (names.length > 0 ? ` (${names.map((name) => name[lang]).join(', ')})` : ''))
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

export function countLines(lines: readonly Intervention[], pattern: Pattern): LocalizedText {
  const categories = lines.map((line) => (isFaultIn(pattern, line) ? 'fault' : categoryOf(line)))
  return joinPhrases(
    Object.entries(NOUNS).map(([category, [en, fr]]) => {
      const count = categories.filter((one) => one === category).length
      return count > 0 && counted(count, en, fr)
    }),
  )
}
