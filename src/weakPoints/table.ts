// What the cases of one table of weak points share, and the verdicts of one case. The caller supplies the workers, and
// no result depends on their number or speed, or on the order of the cases.

import { nameComponents } from '../designer/causes/componentNames.ts'
import type { Design } from '../designer/design.ts'
import { requireDesign } from '../designer/document/readDesign.ts'
import { writeDesign } from '../designer/document/writeDesign.ts'
import { objectivesById } from '../designer/objectives/claimsOf.ts'
import { WINDOW_US } from '../designer/objectives/successWindows.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { type DesignDocument, ENGINE, type Run } from '../sim/run.ts'
import { US_PER_MS } from '../sim/time.ts'
import { toSentence } from '../text/sentences.ts'
import { findBystander } from './bystander.ts'
import { type Fault, interventionsOf, lastEndUs } from './faults.ts'
import { exceedsChance, hasRecovered } from './figures.ts'
import { growingBacklogs } from './growingBacklogs.ts'
import type { DesignJob, DesignJobResult } from './judgeDesign.ts'
import { sparesLastRequests } from './outage.ts'
import { ownOutageOf } from './severity.ts'
import { describeCollapse, describeOutage, exceptTheLast } from './tableTexts.ts'
import { isWorse, withFault } from './violations.ts'
import { unfinishedWorkOf } from './warnings.ts'
import {
  type Case,
  causedViolations,
  idsWith,
  type ObjectiveViolation,
  type Outage,
  type PileUp,
} from './weakPoints.ts'

export type DesignRun = Run & { readonly design: DesignDocument }

export interface Table {
  readonly design: Design
  /** By default, the fault ends when it would in the table of that design. */
  runOf(design: Design, fault: Fault | null, endUs?: number): DesignRun
  /** Simulates equal jobs only once. */
  simulate(job: DesignJob): Promise<DesignJobResult>
}

/** Uses the design and the seed of `base`, and ignores its length and its interventions. */
export function createTable(base: Run, pattern: Pattern, simulate: Table['simulate']): Table {
  return {
    design: requireDesign(base.design),
    simulate: memoize(simulate),
    runOf(design, fault, endUs) {
      const interventions = fault ? interventionsOf(design, fault, endUs) : []
      const windows = Math.ceil(lastEndUs(interventions) / WINDOW_US) + 1
      return {
        engine: ENGINE,
        pattern: base.pattern,
        variant: base.variant,
        parameters: {},
        seed: base.seed,
        until: fault ? windows * WINDOW_US : normalRunMs(design, pattern) * US_PER_MS,
        interventions,
        design: writeDesign(design),
      }
    },
  }
}

/** A seed is an unsigned 32-bit integer. */
export const withLaterSeed = (run: DesignRun, step: number): DesignRun => ({ ...run, seed: (run.seed + step) >>> 0 })

const NORMAL_RUN_MAX_MS = 120_000

/** Gives a growing backlog twice the time that it needs on average to miss its objective. */
function normalRunMs(design: Design, { untilMs }: Pattern): number {
  const neededMs = growingBacklogs(design).map(({ lateFromMs }) => Math.round(2 * lateFromMs))
  return Math.max(untilMs, Math.min(NORMAL_RUN_MAX_MS, Math.max(0, ...neededMs)))
}

/** A design and its fault, with the objectives that held in their short run. */
export interface Trial {
  readonly design: Design
  readonly fault: Fault | null
  readonly judges: readonly string[]
}

/** The first objective that a run misses. */
export interface Miss {
  readonly run: DesignRun
  readonly violation: ObjectiveViolation
  /** The length of the fault. Without one, the time of the miss, to the second. */
  readonly afterUs: number
}

export interface TestedPileUp extends Omit<PileUp, 'link'> {
  readonly trial: Trial
  readonly miss: Miss | null
}

export interface CaseResult
  extends DesignJobResult,
    Pick<Case, 'outage' | 'bystander' | 'recovers' | 'collapse' | 'sameWithoutFault'> {
  /** True if the run is complete, and its fault causes no violation and no collapse. */
  readonly passes: boolean
  /** It takes longer runs, so only `judgeLongCase` sets it. */
  readonly pileUp: TestedPileUp | null
}

/** An objective that normal operation misses, or would miss in time, only holds in a run that is too short to test it. */
export async function judgeCase(table: Table, fault: Fault | null): Promise<CaseResult> {
  const { design, runOf, simulate } = table
  const judge = (tried: Fault | null) => simulate({ run: runOf(design, tried), findsCauses: true })
  const [normal, result] = await Promise.all([judge(null), judge(fault)])
  const missed = [...idsWith('violated', normal), ...growingBacklogs(design).map(({ objective }) => objective)]
  const verdicts = { ...result.verdicts }
  for (const id of missed) if (verdicts[id] === 'held') verdicts[id] = 'untested'
  const sameWithoutFault = fault
    ? [...new Set(missed)].filter((id) => verdicts[id] === 'untested').concat(unchangedHarms(design, normal, result))
    : []
  const isMeasured = fault !== null && result.isComplete
  function withText(outage: Outage | null) {
    if (!outage) return null
    const clause = describeOutage(design, outage)
    const exact = sparesLastRequests(outage, result.losses) ? exceptTheLast(clause) : clause
    return { ...outage, text: nameComponents(toSentence(exact), design) }
  }
  const violations = result.violations.map((violation): ObjectiveViolation => {
    if (!fault) return violation
    const isSame = sameWithoutFault.includes(violation.objective)
    const outage = isMeasured && withText(ownOutageOf(violation.severity, result.losses))
    const blamed = withFault(design, fault, violation, sameViolationIn(normal, design, violation), isSame)
    return outage ? { ...blamed, outage } : blamed
  })
  const recovers = result.isComplete ? hasRecovered(result, normal) : null
  const collapses = fault !== null && recovers === false && hasRecovered(normal, normal)
  const caused = causedViolations({ violations, sameWithoutFault })
  const passes = result.isComplete && caused.length === 0 && !collapses
  return {
    ...result,
    verdicts,
    violations,
    passes,
    pileUp: null,
    heldWorkers: passes ? result.heldWorkers : null,
    sameWithoutFault,
    outage: isMeasured ? withText(result.losses.outage) : null,
    bystander: isMeasured ? withText(findBystander(design, fault, caused, [normal.losses, result.losses])) : null,
    recovers,
    collapse: collapses ? describeCollapse(design) : null,
  }
}

/** The violations and the warnings of a run with a fault that the `normal` run has too, and about as badly. */
function unchangedHarms(design: Design, normal: DesignJobResult, result: DesignJobResult): string[] {
  // A harm that piles up may only have begun halfway through the normal run.
  const scale = Math.max(1, (2 * result.until) / normal.until - 1)
  const violations = result.violations.filter((violation) => {
    const usual = sameViolationIn(normal, design, violation)
    return usual && !isWorse(violation.severity, usual.severity, scale)
  })
  const usualWarnings = unfinishedWorkOf(normal)
  const warnings = unfinishedWorkOf(result).filter(({ kind, count }) =>
    usualWarnings.some((usual) => usual.kind === kind && !exceedsChance(count, scale * usual.count)),
  )
  return [...violations.map(({ objective }) => objective), ...warnings.map(({ kind }) => kind)]
}

/** Recovery needs a fault, so its counterpart in normal operation is success with the same target. */
function sameViolationIn(
  normal: DesignJobResult,
  design: Design,
  { objective }: ObjectiveViolation,
): ObjectiveViolation | undefined {
  const objectives = objectivesById(design)
  const keyOf = (id: string) => {
    const target = objectives.get(id)
    return target && 'percent' in target ? [target.percent, target.withinMs, target.client, target.route].join() : id
  }
  return normal.violations.find((other) => keyOf(other.objective) === keyOf(objective))
}

function memoize(simulate: Table['simulate']): Table['simulate'] {
  const results = new Map<string, Promise<DesignJobResult>>()
  return (job) => {
    const key = JSON.stringify(job)
    const result = results.get(key) ?? simulate(job)
    results.set(key, result)
    return result
  }
}
