// Names the causes of an impact, and says why they did no harm. All are clauses.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { describeFaultAction } from '../pattern-api/faultActions.ts'
import type { Cause } from '../pattern-api/impact.ts'
import type { Intervention } from '../sim/intervention.ts'
import { isCrash, STOPPING } from '../sim/interventionCategory.ts'
import { renameNodes } from '../sim/interventions/renameNodes.ts'
import type { Tense } from '../sim/interventions/wording/kindPhrases.ts'
import { type FaultOrRepair, wordingOfKind } from '../sim/interventions/wording/kinds.ts'
import { joinWithAnd, uncapitalize } from '../text/grammar.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { mention, mentionAll } from '../text/mentions.ts'
import { counted, inBoth } from '../text/sentences.ts'
import type { Comparer } from './comparer.ts'
import type { Damage } from './damage.ts'

const CLAUSES_MAX = 3

/**
 * "@s1 and @s2 are down and a partition isolates @s3". Null if there is no cause, or too many for a sentence. `inPresent`
 * can mark the verbs of the faults that are active.
 */
export function describeCauses(
  causes: readonly Cause[],
  { pattern }: Comparer,
  inPresent = (verb: string) => verb,
): LocalizedText | null {
  const clauses = [true, false].flatMap((isActive) => {
    const tense = (present: string, past: string) => (isActive ? inPresent(present) : past)
    const faults = causes
      .filter((cause) => cause.isActive === isActive && !isSuperseded(cause, causes, pattern))
      .map(({ fault }) => fault)
    const crashed = [...new Set(faults.flatMap((fault) => (isCrash(fault) ? [fault.node] : [])))]
    const others = faults
      .filter((fault) => !isCrash(fault) || crashed.length === 1)
      .map((fault) => describeFault(fault, pattern, tense))
    if (crashed.length < 2) return others
    const { en, fr } = mentionAll(crashed)
    return [{ en: `${en} ${tense('are', 'were')} down`, fr: `${fr} ${tense('sont', 'étaient')} en panne` }, ...others]
  })
  const distinct = clauses.filter((clause, index) => clauses.findIndex((other) => other?.en === clause?.en) === index)
  return distinct.length > 0 && distinct.length <= CLAUSES_MAX ? listClauses(distinct) : null
}

/** The same clause, for those of the causes that are over. */
export function describePastCauses(causes: readonly Cause[], comparer: Comparer): LocalizedText | null {
  const past = causes.filter((cause) => !cause.isActive && !isSuperseded(cause, causes, comparer.pattern))
  return describeCauses(past, comparer)
}

/** A pattern describes its own kinds of fault in sentences. Returns undefined for any other fault. */
export function describeOwnFault(fault: Intervention, pattern: Pattern): LocalizedText | undefined {
  const sentence = describeFaultAction(fault, pattern)
  return sentence && inBoth((lang) => uncapitalize(sentence[lang].slice(0, -1)))
}

function describeFault(fault: Intervention, pattern: Pattern, tense: Tense): LocalizedText | undefined {
  const own = describeOwnFault(fault, pattern)
  if (own) return own
  const named = renameNodes(fault, mention) as FaultOrRepair
  return wordingOfKind(named).cause?.(named, tense)
}

/** A fault that is over is left out if the same one is active again. So is the slowness of a node that is now down. */
function isSuperseded({ fault, isActive }: Cause, causes: readonly Cause[], pattern: Pattern): boolean {
  const wordsOf = (line: Intervention) => describeFault(line, pattern, (present) => present)?.en
  const replaces = (other: Intervention) =>
    isCrash(other) && (isCrash(fault) || fault.kind === 'slow')
      ? other.node === fault.node
      : wordsOf(other) === wordsOf(fault)
  return !isActive && causes.some((other) => other.isActive && replaces(other.fault))
}

/** A subject that two clauses in a row share is said once. A comma sets apart clauses that have an "and" of their own. */
function listClauses(clauses: readonly (LocalizedText | undefined)[]): LocalizedText {
  return inBoth((lang) => {
    const words = clauses.flatMap((clause) => clause?.[lang] ?? [])
    const subjectOf = (clause = '') => /^@\S+ (?!and |et )/.exec(clause)?.[0]
    const parts = words.map((clause, index) => {
      const subject = subjectOf(clause)
      return subject && subject === subjectOf(words[index - 1]) ? clause.slice(subject.length) : clause
    })
    const hasList = parts.length === 2 && parts.some((part) => / (?:and|et) /.test(part))
    return joinWithAnd(hasList ? [`${parts[0]},`, ...parts.slice(1)] : parts, lang)
  })
}

/** How to end a fault that lasts, other than a crash: "resume @n1". */
export function describeEnding(fault: Intervention): LocalizedText {
  const named = renameNodes(fault, mention) as FaultOrRepair
  return wordingOfKind(named).repair?.(named) as LocalizedText
}

/** Counts the messages that pauses held up, as a clause. */
export function describeHeld(causes: readonly Cause[], { held }: Damage): LocalizedText | null {
  const paused = new Set(causes.flatMap(({ fault, nodes }) => (fault.kind === 'pause' ? nodes : [])))
  const count = [...paused].reduce((sum, node) => sum + (held[node] ?? 0), 0)
  if (count === 0) return null
  return counted(
    count,
    ['this only made # message wait', 'this only made # messages wait'],
    ['cela n’a fait que retarder # message', 'cela n’a fait que retarder # messages'],
  )
}

/** Why faults of these kinds changed no message at all. */
export function describeMiss(causes: readonly Cause[]): LocalizedText | null {
  const areAll = (...kinds: Intervention['kind'][]) => causes.every(({ fault }) => kinds.includes(fault.kind))
  const [them, les] = causes.length > 1 ? ['them', 'les '] : ['it', 'l’']
  if (areAll(...STOPPING, 'slow'))
    return { en: `no other node had to wait for ${them}`, fr: `aucun autre nœud n’a eu à ${les}attendre` }
  if (areAll('partition', 'cut', 'delay'))
    return { en: 'no message came that way', fr: 'aucun message n’est passé par là' }
  return null
}
