// Finds which of several faults an impact is due to, by simulating the run without each, and names them.
import { describeFaultAction } from '../pattern-api/faultActions.ts'
import { type Cause, type Finding, isWorse } from '../pattern-api/impact.ts'
import { withValidInterventions } from '../runs/validInterventions.ts'
import type { Intervention } from '../sim/intervention.ts'
import { faultsAt } from '../sim/interventions/activeFaults.ts'
import { renameNodes } from '../sim/interventions/renameNodes.ts'
import { type FaultOrRepair, wordingOfKind } from '../sim/interventions/wording/kinds.ts'
import type { Run } from '../sim/run.ts'
import { uncapitalize } from '../text/grammar.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { mention, mentionAll } from '../text/mentions.ts'
import { counted, inBoth, joinPhrases } from '../text/sentences.ts'
import type { Comparer, Difference } from './comparer.ts'
import type { Damage } from './damage.ts'
import { endOf, targetsOf } from './faults.ts'

/** Each fault takes a simulation of its own, so they are only tested up to these limits. */
const FAULTS_MAX = 8
const EVENTS_MAX = 600_000
/** A fault is a cause if less than this share of the trouble remains without it. */
const REMAINING_SHARE = 0.75

export function findCauses(comparer: Comparer, run: Run, difference: Difference): Cause[] {
  const { nodes } = comparer.topology
  return findNeededFaults(comparer, run, difference).map((fault) => ({
    fault,
    nodes: targetsOf(fault, nodes),
    isActive: endOf(fault, run, nodes) > difference.runs.t,
  }))
}

/** Of two faults that each suffice, the one that is still active is named, or else the earlier one. */
function findNeededFaults(
  { compare, pattern, topology }: Comparer,
  run: Run,
  difference: Difference,
): readonly Intervention[] {
  const { faults, worst, work, runs, eventCount } = difference
  if (faults.length === 1 || !worst || !isWorse(worst.kind, 'unnoticed')) return faults
  if (faults.length > FAULTS_MAX || faults.length * eventCount > EVENTS_MAX) return []
  const remainsIn = (finding: Finding | null | undefined) =>
    finding?.kind === worst.kind
      ? finding.size >= worst.size * REMAINING_SHARE
      : isWorse(finding?.kind ?? 'untouched', worst.kind)
  const removed: Intervention[] = []
  const isActive = (fault: Intervention) => Number(endOf(fault, run, topology.nodes) > runs.t)
  for (const [index, fault] of [...faults.entries()].reverse().sort(([, a], [, b]) => isActive(a) - isActive(b))) {
    if (removed.length === faults.length - 1) break
    const without = compare(withValidInterventions(withoutLines(run, [...removed, fault]), pattern), runs.t, index + 1)
    if (remainsIn(worst === work ? without?.work : without?.clients.finding)) removed.push(fault)
  }
  return faults.filter((fault) => !removed.includes(fault))
}

/** A partition ends the one before it, which must not last longer once it is removed. */
function withoutLines(run: Run, removed: readonly Intervention[]): Run {
  const interventions = run.interventions.flatMap((line): Intervention[] => {
    if (!removed.includes(line)) return [line]
    const endsAnother = line.kind === 'partition' && faultsAt(run.interventions, line.at - 1).partition !== null
    return endsAnother ? [{ kind: 'heal', at: line.at }] : []
  })
  return { ...run, interventions }
}

const CLAUSES_MAX = 3

/** "@s1 and @s2 are down and a partition isolates @s3". Null if there is no cause, or too many for a sentence. */
export function describeCauses(causes: readonly Cause[], { pattern }: Comparer): LocalizedText | null {
  const clauses = [true, false].flatMap((isActive) => {
    const tense = (present: string, past: string) => (isActive ? present : past)
    const faults = causes.filter((cause) => cause.isActive === isActive).map(({ fault }) => fault)
    const crashed = [...new Set(faults.flatMap((fault) => (fault.kind === 'crash' ? [fault.node] : [])))]
    const others = faults
      .filter(({ kind }) => kind !== 'crash' || crashed.length === 1)
      .map((fault) => {
        const action = describeFaultAction(fault, pattern)
        if (action) return inBoth((lang) => uncapitalize(action[lang].slice(0, -1)))
        const named = renameNodes(fault, mention) as FaultOrRepair
        return wordingOfKind(named).cause?.(named, tense)
      })
    if (crashed.length < 2) return others
    const { en, fr } = mentionAll(crashed)
    return [{ en: `${en} ${tense('are', 'were')} down`, fr: `${fr} ${tense('sont', 'étaient')} en panne` }, ...others]
  })
  const distinct = clauses.filter((clause, index) => clauses.findIndex((other) => other?.en === clause?.en) === index)
  return distinct.length > 0 && distinct.length <= CLAUSES_MAX ? joinPhrases(distinct) : null
}

/** Counts the messages that these faults lost or held up, as a clause. */
export function describeDamage(causes: readonly Cause[], { lost, missed, held }: Damage): LocalizedText | null {
  const of = (...kinds: Intervention['kind'][]) => causes.filter(({ fault }) => kinds.includes(fault.kind))
  const sumOver = (counts: Damage['held'], struck: readonly Cause[]) =>
    [...new Set(struck.flatMap(({ nodes }) => nodes))].reduce((sum, node) => sum + (counts[node] ?? 0), 0)
  const lostCount =
    sumOver(missed, of('crash', 'kill')) +
    (of('partition').length > 0 ? (lost.partition ?? 0) : 0) +
    (of('cut').length > 0 ? (lost.cut ?? 0) : 0) +
    (of('drop').length > 0 ? (lost.loss ?? 0) : 0)
  const heldCount = sumOver(held, of('pause'))
  if (lostCount + heldCount === 0) return null
  return joinPhrases([
    lostCount > 0 &&
      counted(
        lostCount,
        ['# network message was lost', '# network messages were lost'],
        ['# message réseau a été perdu', '# messages réseau ont été perdus'],
      ),
    heldCount > 0 &&
      counted(
        heldCount,
        ['# message had to wait', '# messages had to wait'],
        ['# message a dû attendre', '# messages ont dû attendre'],
      ),
  ])
}
