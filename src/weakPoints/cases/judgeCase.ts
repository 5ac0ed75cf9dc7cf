// Judges one cell of the table, by comparing the run under its fault with the run without any.
//
// Take a shop whose Search service is overloaded even on a quiet day, and the cell in which its cache goes silent:
//
// 1. Both runs miss the latency objective, about as badly. The cache is not to blame, so that objective goes in
//    `sameWithoutFault`, and the miss is reported once, for the run without faults.
// 2. Only the run with the fault misses the success objective. The cell is blamed for that, and does not pass.
// 3. The order queue grows by a message a second. It only misses its objective after a minute, and the run with the fault is
//    shorter. A tick would be luck, so that verdict becomes `untested`.

import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design } from '../../designer/design.ts'
import { objectivesById, outlastedIds } from '../../designer/objectives/claimsOf.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'
import { findBystander } from '../damage/bystander.ts'
import { exceedsChance, hasRecovered } from '../damage/figures.ts'
import { outageBeside, sparesLastRequests } from '../damage/outage.ts'
import { ownOutageOf } from '../damage/severity.ts'
import { isWorse, withFault } from '../damage/violations.ts'
import { describeCollapse, describeOutage, exceptTheLast } from '../report/tableTexts.ts'
import { growingBacklogs } from '../warnings/growingBacklogs.ts'
import { unfinishedWorkOf } from '../warnings/warnings.ts'
import { causedViolations, idsWith, type ObjectiveViolation, type Outage } from '../weakPoints.ts'
import type { Fault } from './faults.ts'
import type { DesignJobResult } from './judgeDesign.ts'
import type { CaseResult, Table } from './table.ts'

/** The two runs of a cell. Without a fault, they are the same run. */
interface Runs {
  readonly design: Design
  readonly normal: DesignJobResult
  readonly result: DesignJobResult
}

export async function judgeCase({ design, runOf, simulate }: Table, fault: Fault | null): Promise<CaseResult> {
  const judge = (tried: Fault | null) => simulate({ run: runOf(design, tried), findsCauses: true })
  const [normal, result] = await Promise.all([judge(null), judge(fault)])
  const runs = { design, normal, result }

  const missedAnyway = findMissedWithoutFault(runs)
  const verdicts = { ...result.verdicts }
  for (const id of missedAnyway) if (verdicts[id] === 'held') verdicts[id] = 'untested'
  const sameWithoutFault = fault ? [...findUntestedAnyway(runs, verdicts), ...findUnchangedHarms(runs)] : []

  const violations = result.violations.map((violation) =>
    fault ? blameFault(runs, fault, violation, sameWithoutFault) : violation,
  )
  const caused = causedViolations({ violations, sameWithoutFault })
  const recovers = result.isComplete ? hasRecovered(result, normal) : null
  // A system that is down even without the fault has nothing to recover to.
  const collapses = fault !== null && recovers === false && hasRecovered(normal, normal)
  const passes = result.isComplete && caused.length === 0 && !collapses
  const isMeasured = fault !== null && result.isComplete
  const bystander = isMeasured ? findBystander(design, fault, caused, [normal.losses, result.losses]) : null
  return {
    ...result,
    verdicts,
    violations,
    passes,
    missedAnyway: [...new Set([...missedAnyway, ...outlastedIds(design)])],
    usualLosses: normal.losses.overall,
    pileUp: null,
    heldWorkers: passes ? result.heldWorkers : null,
    sameWithoutFault,
    outage: isMeasured ? withText(runs, outageBeside(bystander, result.losses)) : null,
    bystander: withText(runs, bystander),
    recovers,
    collapse: collapses ? describeCollapse(design) : null,
  }
}

/** Returns the objectives that the run without faults misses, or would miss if it lasted longer. */
function findMissedWithoutFault({ design, normal }: Runs): string[] {
  const backlogs = growingBacklogs(design).map(({ objective }) => objective)
  return [...new Set([...idsWith('violated', normal), ...backlogs])]
}

/**
 * Returns the objectives that are untested whatever the fault, so that the cell can speak of the others. If there is no other,
 * and no miss either, it has nothing to compare with the run without faults, and stays untested.
 */
function findUntestedAnyway(runs: Runs, verdicts: CaseResult['verdicts']): string[] {
  const outlasted = outlastedIds(runs.design)
  const hasOthers = Object.keys(verdicts).some((id) => !outlasted.includes(id))
  const ids = new Set([...findMissedWithoutFault(runs), ...(hasOthers ? outlasted : [])])
  return [...ids].filter((id) => verdicts[id] === 'untested')
}

/** Returns the violations and the warnings that both runs have, and about as badly. */
function findUnchangedHarms(runs: Runs): string[] {
  const { normal, result } = runs
  // A longer run has more harm to show. If dead letters begin 10 s into a normal run of 20 s, a run of 30 s has twice as
  // many without any fault. So the normal harm is scaled as if it had begun halfway through.
  const scale = Math.max(1, (2 * result.until) / normal.until - 1)
  const violations = result.violations.filter((violation) => {
    const usual = findUsualViolation(runs, violation)
    return usual && !isWorse(violation.severity, usual.severity, scale)
  })
  const usualWarnings = unfinishedWorkOf(normal)
  const warnings = unfinishedWorkOf(result).filter(({ kind, count }) =>
    usualWarnings.some((usual) => usual.kind === kind && !exceedsChance(count, scale * usual.count)),
  )
  return [...violations.map(({ objective }) => objective), ...warnings.map(({ kind }) => kind)]
}

/**
 * Returns the matching violation of the run without faults. That run cannot miss "recover to 99% success", which needs a
 * fault. But if it misses "99% success", the system could never have recovered, so objectives match by their target.
 */
function findUsualViolation(
  { design, normal }: Runs,
  { objective }: ObjectiveViolation,
): ObjectiveViolation | undefined {
  const objectives = objectivesById(design)
  const targetOf = (id: string) => {
    const target = objectives.get(id)
    return target && 'percent' in target ? [target.percent, target.withinMs, target.client, target.route].join() : id
  }
  return normal.violations.find((other) => targetOf(other.objective) === targetOf(objective))
}

/** Adds to a violation what the fault has to do with it, and the outage of the route that its objective counts. */
function blameFault(
  runs: Runs,
  fault: Fault,
  violation: ObjectiveViolation,
  sameWithoutFault: readonly string[],
): ObjectiveViolation {
  const { design, result } = runs
  const isSame = sameWithoutFault.includes(violation.objective)
  const blamed = withFault(design, fault, violation, findUsualViolation(runs, violation), isSame)
  const outage = result.isComplete && withText(runs, ownOutageOf(violation.severity, result.losses))
  return outage ? { ...blamed, outage } : blamed
}

function withText({ design, result }: Runs, outage: Outage | null): (Outage & { readonly text: LocalizedText }) | null {
  if (!outage) return null
  const clause = describeOutage(design, outage)
  const exact = sparesLastRequests(outage, result.losses) ? exceptTheLast(clause) : clause
  return { ...outage, text: nameComponents(toSentence(exact), design) }
}
