// Tests one remedy: under the fault with two seeds, in normal operation and, if it needs to, under a spike of traffic.
import { nameComponents } from '../../../designer/causes/componentNames.ts'
import type { Design } from '../../../designer/design.ts'
import { objectivesById } from '../../../designer/objectives/claimsOf.ts'
import { joinSentences } from '../../../text/sentences.ts'
import { type Fault, faultEndUs } from '../faults.ts'
import { hasRecovered } from '../figures.ts'
import { growingBacklogs } from '../growingBacklogs.ts'
import { findHeadroom, trySpike } from '../headroom.ts'
import type { DesignJobResult } from '../judgeDesign.ts'
import { type Losses, lostPercent, MISSES_MIN } from '../outage.ts'
import { type DesignRun, judgeCase, type Table } from '../table.ts'
import { describeOutage, describeSeverity } from '../tableTexts.ts'
import { CLEAR_POINTS } from '../violations.ts'
import { idsWith, type ObjectiveViolation, type Remedy } from '../weakPoints.ts'
import type { Candidate } from './catalogue.ts'
import { describeChanges } from './describeChanges.ts'
import { describeRisks } from './describeRisks.ts'
import * as texts from './remedyTexts.ts'
import { serverOf } from './symptom.ts'

export interface TestedRemedy extends Omit<Remedy, 'design' | 'link'> {
  /** The run of the design with the remedy, under the same fault. */
  readonly run: DesignRun
}

/** A change that halves the losses of one route only counts if it leaves at most this share of all the losses. */
const REMAINING_SHARE_MAX = 0.75

/** Returns null unless the remedy fixes an objective or clearly helps, with two seeds, and does no harm without the fault. */
export async function tryRemedy(
  table: Table,
  fault: Fault | null,
  candidate: Candidate,
): Promise<TestedRemedy | 'collapses' | null> {
  const { id, design, targets, facesSpike, fixesOnlyTargets } = candidate
  const [normal, before] = await Promise.all([judgeCase(table, null), judgeCase(table, fault)])
  const violated = idsWith('violated', before)
  const missesRequests = before.violations.some(({ severity }) => severity.unit === 'success-percent')
  const backlogs =
    before.lateMessages < MISSES_MIN
      ? []
      : targets.filter((target) => objectivesById(design).get(target)?.kind === 'backlog')
  const savesRequests = (after: DesignJobResult) =>
    missesRequests && (before.collapse ? hasRecovered(after, normal) : reducesLosses(before.losses, after.losses))
  const savesMessages = (after: DesignJobResult) =>
    backlogs.length > 0 &&
    after.lateMessages <= before.lateMessages / 2 &&
    lostPercent(after.losses) <= lostPercent(before.losses) + 1
  const helps = (after: DesignJobResult) => after.isComplete && (savesRequests(after) || savesMessages(after))

  const run = table.runOf(design, fault)
  const stopAbovePercent = missesRequests ? REMAINING_SHARE_MAX * lostPercent(before.losses) : undefined
  const result = await table.simulate({
    run,
    stopAtAny: idsWith('held', before),
    ...(!before.collapse && backlogs.length === 0 && { stopAtAll: violated, stopAbovePercent }),
  })
  if (!result.isComplete || breaksObjective(before, result) || (before.recovers && !hasRecovered(result, normal)))
    return null
  const credited = fixesOnlyTargets ? targets : violated
  const lucky = before.violations.filter((violation) => failsOverTooLate(table.design, design, violation))
  const doomed = [...growingBacklogs(design), ...lucky].map(({ objective }) => objective)
  const held = credited.filter((objective) => result.verdicts[objective] === 'held' && !doomed.includes(objective))
  if (held.length === 0 && !helps(result)) return null

  // A seed is an unsigned 32-bit integer.
  const again = await table.simulate({ run: { ...run, seed: (run.seed + 1) >>> 0 }, judges: [...held, ...backlogs] })
  const fixes = held.filter((objective) => again.verdicts[objective] !== 'violated')
  if (fixes.length === 0 && !(helps(result) && helps(again))) return null

  const calm = fault
    ? await table.simulate({ run: table.runOf(design, null), stopAtAny: idsWith('held', normal) })
    : result
  if (breaksObjective(normal, calm) || fixes.some((objective) => calm.verdicts[objective] === 'violated')) return null
  if (calm.losses.missed > MISSES_MIN && lostPercent(calm.losses) * REMAINING_SHARE_MAX > lostPercent(normal.losses))
    return null
  if (facesSpike && (await collapsesUnderSpike(table, design))) return 'collapses'

  const { losses, successPercent, degraded, succeeded, until } = result
  const [lostBefore, lostAfter] = [Math.ceil(lostPercent(before.losses)), Math.ceil(lostPercent(losses))]
  // With one route and no recovery, the outage would only repeat that figure.
  const outage = fault && (losses.routes.length > 1 || losses.outage?.endedAfterMs) ? losses.outage : null
  const fixed = before.violations.filter(({ objective }) => fixes.includes(objective)).map(({ severity }) => severity)
  const others = fixed.filter(({ unit }) => unit !== 'success-percent')
  const changesRequests =
    missesRequests && (others.length < fixed.length || savesRequests(result) || lostAfter > lostBefore)
  const effect = joinSentences([
    ...others.map((severity) => texts.nowMet(describeSeverity(severity).long)),
    changesRequests && lostAfter !== lostBefore && texts.lossesChange(lostBefore, lostAfter),
    changesRequests && outage && nameComponents(texts.remains(describeOutage(design, outage)), design),
    savesMessages(result) && texts.fewerLateMessages(before.lateMessages, result.lateMessages),
    fault && faultEndUs(design) > faultEndUs(table.design) && texts.longerFault(faultEndUs(design)),
    before.collapse && (hasRecovered(result, normal) ? texts.RECOVERS : texts.STAYS_DOWN),
    degraded - before.degraded > (succeeded * CLEAR_POINTS) / 100 && texts.degrades(degraded, succeeded),
    ...describeRisks(table.design, design),
  ])
  const changes = describeChanges(table.design, design)
  return { id, text: joinSentences(changes), changes, effect, successPercent, fixes, run: { ...run, until } }
}

/** A failover that outlasts a backlog's limit only meets it if, by luck, no message was under way when the primary died. */
function failsOverTooLate(before: Design, after: Design, { objective, cause }: ObjectiveViolation): boolean {
  const target = objectivesById(after).get(objective)
  const [old, added] = [before, after]
    .map((design) => serverOf(design, cause.failures[0]?.at))
    .map((server) => server?.kind === 'database' && server.failover)
  if (target?.kind !== 'backlog' || old || !added) return false
  return added.detectMs + added.promoteMs > target.withinMs
}

/** True if the change ends an outage that lasted, or halves the losses of a route. */
function reducesLosses(before: Losses, after: Losses): boolean {
  if (before.outage?.endedAfterMs === null && after.outage?.endedAfterMs && lostPercent(after) < lostPercent(before))
    return true
  const halves = (old: Losses['routes'][number], index: number) =>
    old.missed >= MISSES_MIN && lostPercent(after.routes[index] ?? old) <= lostPercent(old) / 2
  return before.routes.some(halves) && lostPercent(after) <= REMAINING_SHARE_MAX * lostPercent(before)
}

/** True if an objective that held no longer does, or one that was untested is violated. */
function breaksObjective(before: DesignJobResult, after: DesignJobResult): boolean {
  return (
    idsWith('held', before).some((id) => after.verdicts[id] !== 'held') ||
    idsWith('untested', before).some((id) => after.verdicts[id] === 'violated')
  )
}

/**
 * Uses the headroom's spike if the design recovers from it, and otherwise the most traffic that it holds.
 * Source: Bronson et al., "Metastable Failures in Distributed Systems" (HotOS 2021).
 */
async function collapsesUnderSpike(table: Table, remedied: Design): Promise<boolean> {
  const { recovers, spikeFactor, factor } = await findHeadroom(table)
  const survived = recovers ? spikeFactor : factor
  return survived > 1 && (await trySpike(table, remedied, survived)).recovers === false
}
