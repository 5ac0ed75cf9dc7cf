// Builds the runs of one table of weak points, and simulates each only once. Every cell is compared with the run without
// faults, for example, and they all share its result. The caller supplies the workers, and no result depends on their
// number or speed, or on the order of the cells.

import type { Design } from '../../designer/design.ts'
import { requireDesign } from '../../designer/document/readDesign.ts'
import { writeDesign } from '../../designer/document/writeDesign.ts'
import { WINDOW_US } from '../../designer/objectives/successWindows.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { type DesignDocument, ENGINE, type Run } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { Counts } from '../damage/outage.ts'
import { growingBacklogs } from '../warnings/growingBacklogs.ts'
import type { Case, ObjectiveViolation, PileUp } from '../weakPoints.ts'
import { type Fault, interventionsOf, lastEndUs } from './faults.ts'
import type { DesignJob, DesignJobResult } from './judgeDesign.ts'

export type DesignRun = Run & { readonly design: DesignDocument }

export interface Table {
  readonly design: Design
  /** The design may be the table's, or a remedy's. The fault ends at `endUs`, or else when it does in that design's own table. */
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
      // Objectives are judged window by window, so the run includes one whole window after the fault.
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

/**
 * Lengthens the run without faults if a queue falls behind. If its messages are expected to be late from 40 s on, the run lasts
 * 80 s, so that chance cannot hide the miss.
 */
function normalRunMs(design: Design, { untilMs }: Pattern): number {
  const neededMs = growingBacklogs(design).map(({ lateFromMs }) => Math.round(2 * lateFromMs))
  return Math.max(untilMs, Math.min(NORMAL_RUN_MAX_MS, Math.max(0, ...neededMs)))
}

/** A cell whose fault is to be kept for longer. `judges` are the objectives that held in its short run, and may now be missed. */
export interface Trial {
  readonly design: Design
  readonly fault: Fault | null
  readonly judges: readonly string[]
}

/** The first objective that such a longer run misses. */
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
  /** The objectives that the design misses without faults, or would miss in a longer run. */
  readonly missedAnyway: readonly string[]
  /** The `overall` losses of the run without faults. */
  readonly usualLosses: Counts
  /** It takes longer runs, so only `judgeLongCase` sets it. */
  readonly pileUp: TestedPileUp | null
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
