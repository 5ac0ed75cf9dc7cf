// Tests one remedy: under the fault with two seeds, in normal operation and, if it needs to, for its side effects.
import type { Component, Design } from '../../designer/design.ts'
import { objectivesById, outlastedIds } from '../../designer/objectives/claimsOf.ts'
import { describeObjective } from '../../designer/objectives/wording.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { inBoth, joinSentences } from '../../text/sentences.ts'
import { type Fault, faultEndUs } from '../cases/faults.ts'
import { judgeCase } from '../cases/judgeCase.ts'
import type { DesignJobResult } from '../cases/judgeDesign.ts'
import { type CaseResult, type DesignRun, type Table, type TestedPileUp, withLaterSeed } from '../cases/table.ts'
import { hasRecovered } from '../damage/figures.ts'
import { type Losses, lostPercent, MISSES_MIN, REMAINING_SHARE_MAX, reducesLosses } from '../damage/outage.ts'
import { isAboutData, isRate } from '../damage/severity.ts'
import { CLEAR_POINTS } from '../damage/violations.ts'
import { describeSeverity } from '../report/tableTexts.ts'
import { growingBacklogs } from '../warnings/growingBacklogs.ts'
import { type Growth, isBacklog } from '../warnings/growth.ts'
import { findPileUp } from '../warnings/pileUps.ts'
import { causedViolations, idsWith, type ObjectiveViolation, type Remedy } from '../weakPoints.ts'
import { freeWorkers, withKeys } from './calls.ts'
import { type Candidate, nameRemedies } from './catalogue.ts'
import { describeChanges } from './describeChanges.ts'
import { describeRisks } from './describeRisks.ts'
import * as texts from './remedyTexts.ts'
import { breaksUnderOtherFault, collapsesUnderSpike, harmsHealthySystem } from './sideEffects.ts'
import { serverOf } from './symptom.ts'
import {
  addedDataHarms,
  costsMoreThanItSaves,
  dataObjectivesOf,
  describeLosses,
  fallsClearly,
  helpedRoutes,
  lostPercentOf,
} from './tradeOffs.ts'

export interface TestedRemedy extends Omit<Remedy, 'design' | 'link' | 'pileUp'> {
  /** The run of the design with the remedy, under the same fault. */
  readonly run: DesignRun
  readonly losses: Losses
  readonly pileUp: TestedPileUp | null
}

/** A remedy that helps under the fault, but fails another check. */
export interface Refusal {
  /** Says both. */
  readonly reason: LocalizedText
}

/**
 * Returns null unless the remedy fixes an objective or clearly helps, with two seeds. One that leaves workers waiting for lost
 * calls comes back with the timeouts that free them, and one that duplicates writes comes back with idempotency keys.
 */
export async function tryRemedy(
  table: Table,
  fault: Fault | null,
  candidate: Candidate,
): Promise<TestedRemedy | Refusal | null> {
  const { id, design, targets, facesSpike, fixesOnlyTargets, loosens } = candidate
  const endUs = Math.max(faultEndUs(design), faultEndUs(table.design))
  const isLonger = fault !== null && fault.kind !== 'rolling-restart' && endUs > faultEndUs(table.design)
  const [normal, cell] = await Promise.all([judgeCase(table, null), judgeCase(table, fault)])
  const before = isLonger ? await judgeUnderLongerFault(table, fault, endUs) : cell
  const caused = causedViolations(cell)
  const violated = caused.map(({ objective }) => objective)
  const rates = caused.filter(({ severity }) => isRate(severity)).map(({ objective }) => objective)
  const backlogs =
    before.lateMessages < MISSES_MIN
      ? []
      : targets.filter((target) => objectivesById(design).get(target)?.kind === 'backlog')
  // A route that stayed down gains by recovering, unless the fault itself now costs it clearly more.
  const improves = (objective: string, after: DesignJobResult) => {
    const [from, to] = [lostPercentOf(design, objective, before.losses), lostPercentOf(design, objective, after.losses)]
    return before.collapse ? to <= from + CLEAR_POINTS : fallsClearly(from, to)
  }
  const savesRequests = (after: DesignJobResult) =>
    rates.length > 0 && (before.collapse ? hasRecovered(after, normal) : reducesLosses(before.losses, after.losses))
  const improvedRates = (after: DesignJobResult) =>
    savesRequests(after) ? rates.filter((objective) => improves(objective, after)) : []
  const savesMessages = (after: DesignJobResult) =>
    backlogs.length > 0 &&
    after.lateMessages <= before.lateMessages / 2 &&
    lostPercent(after.losses) <= lostPercent(before.losses) + 1
  const helps = (after: DesignJobResult) =>
    after.isComplete && !addsPartition(table.design, candidate) && (savesRequests(after) || savesMessages(after))

  const run = table.runOf(design, fault, endUs)
  const result = await table.simulate({
    run,
    explains: dataObjectivesOf(design).filter((objective) => before.verdicts[objective] === 'violated'),
    ...(!before.collapse && {
      stopAtAll: violated,
      stopAbovePercent: rates.length > 0 ? REMAINING_SHARE_MAX * lostPercent(before.losses) : undefined,
      stopAboveLate: backlogs.length > 0 ? before.lateMessages / 2 : undefined,
    }),
  })
  if (!result.isComplete) return null
  const credited = fixesOnlyTargets ? targets : violated
  const lucky = cell.violations.filter(
    (violation) =>
      failsOverTooLate(table.design, design, violation) || sparesDataByLuck(table.design, candidate, violation),
  )
  const doomed = [...growingBacklogs(design), ...lucky].map(({ objective }) => objective)
  const held = credited.filter((objective) => result.verdicts[objective] === 'held' && !doomed.includes(objective))
  if (held.length === 0 && !helps(result)) return null
  const freed = result.heldWorkers ? freeWorkers({ design, latencies: normal.latencies }, result.heldWorkers) : design
  const isFreed = describeChanges(design, freed).length > 0
  const withTimeouts = isFreed && (await tryRemedy(table, fault, { ...candidate, design: freed, facesSpike: true }))
  if (withTimeouts) return withTimeouts

  const again = await table.simulate({
    run: withLaterSeed(run, 1),
    judges: [...held, ...backlogs],
    skipsRecovery: !before.collapse,
  })
  const fixes = held.filter((objective) => again.verdicts[objective] !== 'violated')
  const eased = [...fixes, ...improvedRates(result), ...(savesMessages(result) ? backlogs : [])]
  if (fixes.length === 0 && !(eased.length > 0 && helps(result) && helps(again))) return null

  const refuse = (cost: LocalizedText): Refusal => ({
    reason: texts.refusal(
      inBoth((lang) => nameRemedies([id], lang)),
      titlesOf(design, fixes),
      cost,
    ),
  })
  // Any run can meet the stale read that the design's TTLs allow, so the remedy is not to blame for it.
  const outlasted = outlastedIds(table.design)
  const missed = idsWith('violated', result).filter((one) => violated.includes(one) || !outlasted.includes(one))
  const broken = brokenObjectives(before, result, [...cell.sameWithoutFault, ...outlasted])
  if (broken.length > 0)
    return (await tryWithKeys(table, fault, candidate, broken)) ?? refuse(texts.breaks(titlesOf(design, broken)))
  if (before.recovers && !hasRecovered(result, normal)) return refuse(texts.COSTS.staysDown)
  if (result.heldWorkers) return refuse(texts.COSTS.holdsWorkers)
  if (fixes.length === 0 && costsMoreThanItSaves(before, result)) return refuse(texts.COSTS.harmsData)

  const { growth } = result
  const atRisk = growth ? fixes.filter((objective) => threatens(design, growth, objective)) : []
  const watched = missed.length === 0 ? idsWith('held', result) : atRisk
  const pileUp = growth && (await findPileUp(table, { design, fault, judges: watched }, growth))
  // A queue is there to sit out a fault, and no setting makes it do so for ever.
  const mayBuyTime = fault && growth && isBacklog(design, growth)
  if (!mayBuyTime && atRisk.some((objective) => objective === pileUp?.objective))
    return refuse(texts.COSTS.wouldNotLast)

  const calm = fault ? await table.simulate({ run: table.runOf(design, null) }) : result
  const brokenInCalm = [
    ...brokenObjectives(normal, calm, outlasted),
    ...idsWith('violated', calm).filter((one) => fixes.includes(one)),
  ]
  if (brokenInCalm.length > 0) return refuse(texts.breaksWithoutFault(titlesOf(design, brokenInCalm)))
  if (calm.losses.missed > MISSES_MIN && lostPercent(calm.losses) * REMAINING_SHARE_MAX > lostPercent(normal.losses))
    return refuse(texts.COSTS.harmsHealthy)
  if (fault && (await harmsHealthySystem(table, design, { before: normal, after: calm })))
    return refuse(texts.COSTS.harmsHealthy)
  if (facesSpike && (await collapsesUnderSpike(table, design))) return refuse(texts.COSTS.collapses)
  if (loosens && (await breaksUnderOtherFault(table, design, fault))) return refuse(texts.COSTS.harmsOtherFault)

  const { losses, successPercent, degraded, succeeded, until } = result
  const [lostBefore, lostAfter] = [Math.ceil(lostPercent(before.losses)), Math.ceil(lostPercent(losses))]
  const fixed = cell.violations.filter(({ objective }) => fixes.includes(objective)).map(({ severity }) => severity)
  const others = fixed.filter((severity) => !isRate(severity))
  const changesRequests =
    rates.length > 0 && (others.length < fixed.length || savesRequests(result) || lostAfter > lostBefore)
  const bothMiss = missed.filter((one) => !violated.includes(one) && !cell.sameWithoutFault.includes(one))
  const refused = normal.succeeded - calm.succeeded
  const effect = joinSentences([
    ...addedDataHarms(before, result).map((harm) =>
      texts.harmsMoreData(texts.DATA_NAMES[harm.unit], harm.before, harm.after),
    ),
    others.length > 0 && texts.nowMet(others.map((severity) => describeSeverity(severity).long)),
    ...(changesRequests ? describeLosses(design, eased, [before.losses, losses], fault !== null) : []),
    savesMessages(result) && texts.fewerLateMessages(before.lateMessages, result.lateMessages),
    isLonger && texts.longerFault(endUs),
    bothMiss.length > 0 && texts.bothMiss(titlesOf(design, bothMiss)),
    before.collapse && describeRecovery(result, normal),
    degraded - before.degraded > (succeeded * CLEAR_POINTS) / 100 && texts.degrades(degraded, succeeded),
    refused > Math.max(MISSES_MIN, normal.succeeded / 100) && texts.refusesInCalm(normal.succeeded, calm.succeeded),
    ...describeRisks(table.design, design),
  ])
  const changes = describeChanges(table.design, design)
  return {
    id,
    text: joinSentences(changes),
    changes,
    effect,
    successPercent,
    routes: helpedRoutes(before.losses, losses),
    fixes,
    helps: violated.filter((objective) => eased.includes(objective)),
    run: { ...run, until },
    losses,
    pileUp,
  }
}

/** Returns null unless the remedy only breaks the objective on duplicate writes, and can be offered with idempotency keys. */
async function tryWithKeys(
  table: Table,
  fault: Fault | null,
  candidate: Candidate,
  broken: readonly string[],
): Promise<TestedRemedy | null> {
  const design = withKeys(candidate.design)
  const onlyDuplicates = broken.every((id) => objectivesById(design).get(id)?.kind === 'no-duplicate-write')
  if (!onlyDuplicates || describeChanges(candidate.design, design).length === 0) return null
  const remedy = await tryRemedy(table, fault, { ...candidate, design })
  if (!remedy || 'reason' in remedy) return null
  return { ...remedy, effect: joinSentences([remedy.effect, texts.NEEDS_KEYS]) }
}

function titlesOf(design: Design, ids: readonly string[]): LocalizedText[] {
  return [...objectivesById(design)].flatMap(([id, one]) => (ids.includes(id) ? describeObjective(one).title : []))
}

/** A system has not recovered while messages are stuck in a queue. */
function describeRecovery(result: DesignJobResult, normal: DesignJobResult): LocalizedText {
  if (!hasRecovered(result, normal)) return texts.STAYS_DOWN
  return result.droppedMessages?.stuck ? result.droppedMessages.text : texts.RECOVERS
}

/** Messages that pile up threaten a backlog objective, and calls that pile up threaten the success of requests. */
function threatens(design: Design, growth: Growth, objective: string): boolean {
  return objectivesById(design).get(objective)?.kind === (isBacklog(design, growth) ? 'backlog' : 'success')
}

/** A remedy that reacts slowly needs a longer fault, and is not to blame for what the design also misses under that one. */
async function judgeUnderLongerFault(table: Table, fault: Fault, endUs: number): Promise<CaseResult> {
  const [normal, cell, longer] = await Promise.all([
    judgeCase(table, null),
    judgeCase(table, fault),
    table.simulate({ run: table.runOf(table.design, fault, endUs), explains: dataObjectivesOf(table.design) }),
  ])
  if (!longer.isComplete) return cell
  const missed = Object.fromEntries(idsWith('violated', longer).map((id) => [id, 'violated' as const]))
  const recovers = hasRecovered(longer, normal)
  const collapse = recovers ? null : cell.collapse
  return { ...cell, ...longer, verdicts: { ...cell.verdicts, ...missed }, recovers, collapse }
}

/** A queue's second partition strands messages when it dies, so it is only worth it if it fixes an objective. */
function addsPartition({ components }: Design, { id, design }: Candidate): boolean {
  const grows = (one: Component) => one.kind === 'queue' && serverOf(design, one.id)?.replicas !== one.replicas
  return id === 'replica' && components.some(grows)
}

/** Only a few writes are under way when a fault strikes, so any change of timing may spare them. */
function sparesDataByLuck(before: Design, { design, targets }: Candidate, violation: ObjectiveViolation): boolean {
  const { objective, severity } = violation
  const countKeys = ({ connections }: Design) => connections.filter(({ retry }) => retry?.idempotencyKey).length
  const isMeant = targets.includes(objective) || countKeys(design) > countKeys(before)
  return isAboutData(severity) && severity.value < MISSES_MIN && !isMeant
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

/** Those that held and no longer do, and those that were untested and are violated, unless they are `alreadyMissed` without faults. */
function brokenObjectives(before: DesignJobResult, after: DesignJobResult, alreadyMissed: readonly string[]): string[] {
  return [
    ...idsWith('held', before).filter((id) => after.verdicts[id] !== 'held'),
    ...idsWith('untested', before).filter((id) => after.verdicts[id] === 'violated' && !alreadyMissed.includes(id)),
  ]
}
