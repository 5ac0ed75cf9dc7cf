// Tests one remedy: under the fault, with other seeds, in normal operation, under more traffic, and with slow components.
import { nameComponents } from '../../../designer/causes/componentNames.ts'
import { reactionUs } from '../../../designer/control/reactionTime.ts'
import type { Run } from '../../../sim/run.ts'
import { joinSentences } from '../../../text/sentences.ts'
import { type Fault, faultEndUs } from '../faults.ts'
import { hasRecovered } from '../figures.ts'
import { growingBacklogs } from '../growingBacklogs.ts'
import type { DesignJobResult } from '../judgeDesign.ts'
import { type DesignRun, judgeCase, type Table } from '../table.ts'
import { describeOutage } from '../tableTexts.ts'
import { CLEAR_POINTS } from '../violations.ts'
import { idsWith, type Remedy } from '../weakPoints.ts'
import { describeChanges } from './describeChanges.ts'
import { describeRisks } from './describeRisks.ts'
import type { Candidate } from './remedies.ts'
import * as texts from './remedyTexts.ts'
import { findNewSlowFailures } from './underSlowness.ts'
import { SAME_SHARE, testUnderTraffic } from './underTraffic.ts'

export interface TestedRemedy extends Omit<Remedy, 'design' | 'link'> {
  /** The run of the design with the remedy, under the same fault. */
  readonly run: DesignRun
}

/** A candidate that helps under the fault. If it `fixes` nothing, it clearly raises success, or ends a collapse or an outage. */
export interface Trial extends Candidate {
  readonly fixes: readonly string[]
  readonly result: DesignJobResult
}

/** How many other seeds must confirm a remedy. */
const CONFIRMATIONS = 2

export async function tryUnderFault(table: Table, fault: Fault | null, candidate: Candidate): Promise<Trial | null> {
  const { design, targets } = candidate
  const [normal, before] = await Promise.all([judgeCase(table, null), judgeCase(table, fault)])
  const run = table.runOf(design, fault)
  // A clear gain removes half of the failures.
  const clearPercent = before.successPercent + Math.max(CLEAR_POINTS, (100 - before.successPercent) / 2)
  // A failover does not spare the worst window, so its run goes on until it can show the end of the outage.
  const mayShortenOutage = before.outageMs === null && reactionUs(design) > 0
  const result = await table.simulate({
    run,
    stopAtAny: idsWith('held', before),
    ...(!before.collapse && !mayShortenOutage && { stopAtAll: targets, stopBelowPercent: clearPercent }),
  })
  const recovers = hasRecovered(result, normal)
  if (!result.isComplete || breaksObjective(before, result) || (before.recovers && !recovers)) return null
  const growing = growingBacklogs(design).map(({ objective }) => objective)
  const held = targets.filter((objective) => result.verdicts[objective] === 'held' && !growing.includes(objective))
  const fixes = await confirm(table.simulate, run, held)
  const helps =
    fixes.length > 0 ||
    result.successPercent >= clearPercent ||
    (before.collapse && recovers) ||
    (mayShortenOutage && result.outageMs !== null)
  return helps ? { ...candidate, fixes, result } : null
}

/** Returns null if the remedy breaks an objective in normal operation. */
export async function testSideEffects(
  table: Table,
  fault: Fault | null,
  trial: Trial,
): Promise<TestedRemedy | 'collapses' | null> {
  const { id, design, fixes, result } = trial
  const [normal, before] = await Promise.all([judgeCase(table, null), judgeCase(table, fault)])
  const calm = fault
    ? await table.simulate({ run: table.runOf(design, null), stopAtAny: idsWith('held', normal) })
    : result
  if (breaksObjective(normal, calm) || fixes.some((objective) => calm.verdicts[objective] === 'violated')) return null
  const costs = await testUnderTraffic(table, design)
  if (!costs) return 'collapses'
  const fragile = await findNewSlowFailures(table, design)
  const { successPercent, degraded, succeeded, until } = result
  const isSameLength = table.runOf(design, null).until === table.runOf(table.design, null).until
  const isLonger = fault !== null && faultEndUs(design) > faultEndUs(table.design)
  const effect = joinSentences([
    successPercent !== before.successPercent && texts.successChanges(before.successPercent, successPercent),
    isLonger && texts.longerFault(faultEndUs(design)),
    result.outageMs !== null && describeOutage(result.outageMs),
    fixes.length === 0 && idsWith('violated', result).length === 0 && texts.UNCONFIRMED,
    before.collapse && (hasRecovered(result, normal) ? texts.RECOVERS : texts.STAYS_DOWN),
    degraded - before.degraded > (succeeded * CLEAR_POINTS) / 100 && texts.degrades(degraded, succeeded),
    fragile.length > 0 && nameComponents(texts.failsWhenSlow(fragile), design),
    ...describeRisks(table.design, design),
    ...costs,
    isSameLength &&
      calm.succeeded < SAME_SHARE * normal.succeeded &&
      texts.servesFewer(1, normal.succeeded, calm.succeeded),
  ])
  const run = { ...table.runOf(design, fault), until }
  const changes = describeChanges(table.design, design)
  return { id, text: joinSentences(changes), changes, effect, successPercent, fixes, run }
}

/** Returns the objectives that the next seeds do not violate either, since one run can pass by luck. */
async function confirm(
  simulate: Table['simulate'],
  run: Run,
  objectives: readonly string[],
): Promise<readonly string[]> {
  let confirmed = objectives
  for (let step = 1; step <= CONFIRMATIONS && confirmed.length > 0; step++) {
    // A seed is an unsigned 32-bit integer.
    const reseeded = { ...run, seed: (run.seed + step) >>> 0 }
    const { verdicts } = await simulate({ run: reseeded, judges: confirmed, stopAtAll: confirmed })
    confirmed = confirmed.filter((objective) => verdicts[objective] !== 'violated')
  }
  return confirmed
}

/** True if an objective that held no longer does, or one that was untested is violated. */
function breaksObjective(before: DesignJobResult, after: DesignJobResult): boolean {
  return (
    idsWith('held', before).some((id) => after.verdicts[id] !== 'held') ||
    idsWith('untested', before).some((id) => after.verdicts[id] === 'violated')
  )
}
