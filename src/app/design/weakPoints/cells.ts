// The cells of the table of weak points, and what they add up to.
import type { Design } from '../../../designer/design.ts'
import { type DesignWarning, screenWarnings } from '../../../designer/document/warnings.ts'
import { mustSurvive } from '../../../designer/objectives/assumptions.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { printIntervention } from '../../../sim/interventions/syntax/print.ts'
import type { Run } from '../../../sim/run.ts'
import { allFaultsOf, type Fault, isSystemFault } from '../../../weakPoints/cases/faults.ts'
import type { CaseResult, Table } from '../../../weakPoints/cases/table.ts'
import { inCatalogueOrder } from '../../../weakPoints/remedies/catalogue.ts'
import type { Advice } from '../../../weakPoints/remedies/findRemedies.ts'
import type { TestedRemedy } from '../../../weakPoints/remedies/tryRemedy.ts'
import { type Outcome, shownWarnings } from '../../../weakPoints/report/findings.ts'
import type { RankedCase, RankedSystemCase } from '../../../weakPoints/report/ranking.ts'
import { isUnfinishedWork } from '../../../weakPoints/warnings/warnings.ts'
import {
  causedViolations,
  type ObjectiveVerdict,
  tableVerdict,
  untestedIds,
  worstVerdict,
} from '../../../weakPoints/weakPoints.ts'

export interface Cell {
  /** The same in every version of a design. */
  readonly id: string
  /** Null for the run without faults, which is the first cell. */
  readonly fault: Fault | null
  readonly interventions: readonly Intervention[]
  readonly isRequired: boolean
  /** True if its short run passed, and its result needs a longer fault. */
  readonly needsLongRun?: boolean
  /** Both are null until they have been computed. Only a cell with a violation gets advice. */
  readonly result: CaseResult | null
  readonly advice: Advice | null
}

/**
 * - `stopped`: the run hit a simulation limit before any violation.
 * - `unfinished`: it misses no objective, but drops work or leaves it half done.
 * - `declining`: it misses no objective, but would not last.
 * - `same`: its fault adds nothing to what goes wrong without faults.
 */
export type CellStatus = ObjectiveVerdict | 'stopped' | 'unfinished' | 'declining' | 'same' | 'pending'

/** Returns the reason why a design has no table, if there is one. */
export function obstacleOf(design: Design): DesignWarning | 'noObjectives' | undefined {
  const unfinished = screenWarnings(design).find(({ kind }) => kind === 'unfinished')
  return unfinished ?? (design.objectives.length === 0 ? 'noObjectives' : undefined)
}

export function emptyCells({ design, runOf }: Table): Cell[] {
  return [null, ...allFaultsOf(design)].map((fault) => {
    const { interventions } = runOf(design, fault)
    const isRequired = !fault || mustSurvive(design, interventions)
    return { id: idOf(fault), fault, interventions, isRequired, result: null, advice: null }
  })
}

export function idOf(fault: Fault | null): string {
  if (!fault) return 'none'
  if (isSystemFault(fault)) return `${fault.kind} ${fault.kind === 'zone' ? fault.zone : 'all'}`
  return `${fault.kind} ${fault.component}${fault.isStandby ? ' standby' : ''}`
}

export function statusOf({ result }: Cell): CellStatus {
  if (!result) return 'pending'
  const isSame = result.sameWithoutFault.length > 0
  const verdict = worstVerdict([result])
  if (isSame ? causedViolations(result).length > 0 : verdict === 'violated') return 'violated'
  if (result.limit) return 'stopped'
  const warnings = shownWarnings(result)
  if (warnings.length > 0) return warnings.some(isUnfinishedWork) ? 'unfinished' : 'declining'
  if (!isSame) return verdict
  return untestedIds(result).length > 0 ? 'untested' : 'same'
}

export const isViolated = (cell: Cell): boolean => statusOf(cell) === 'violated'

export const hasAllVerdicts = (cells: readonly Cell[]): boolean =>
  cells.length > 0 && cells.every(({ result }) => result)

const UNKNOWN: Outcome = {
  verdicts: {},
  violations: [],
  collapse: null,
  outage: null,
  bystander: null,
  partialWrites: null,
  droppedMessages: null,
  pileUp: null,
  heldWorkers: null,
  sameWithoutFault: [],
}

/** The cells whose fault is on one component. They all rank alike until the last has its result, so that the rows move only once. */
export function casesOf(cells: readonly Cell[]): (RankedCase & { readonly cell: Cell })[] {
  const isFull = hasAllVerdicts(cells)
  return cells.flatMap((cell) => {
    const { fault, result, isRequired } = cell
    const outcome = isFull && result ? result : UNKNOWN
    return fault && !isSystemFault(fault)
      ? {
          ...outcome,
          component: fault.component,
          isStandby: fault.isStandby ?? false,
          fault: fault.kind,
          mustSurvive: isRequired,
          cell,
        }
      : []
  })
}

export const systemCells = (cells: readonly Cell[]): Cell[] =>
  cells.filter(({ fault }) => fault && isSystemFault(fault))

export function systemCasesOf(cells: readonly Cell[]): RankedSystemCase[] {
  return (hasAllVerdicts(cells) ? systemCells(cells) : []).flatMap(({ fault, result, isRequired }) =>
    result ? { ...result, zone: fault?.kind === 'zone' ? fault.zone : null, mustSurvive: isRequired } : [],
  )
}

/** The run that a cell describes: its longer fault, if that is what misses an objective. */
export function replayOf({ interventions, result }: Cell): Pick<Run, 'interventions' | 'until'> | null {
  const longer = result?.pileUp?.miss?.run
  return result && { interventions: longer?.interventions ?? interventions, until: longer?.until ?? result.until }
}

/** While only the long runs are left: how many there are, and how many have ended. */
export function countLongRuns(cells: readonly Cell[]): Record<'finished' | 'planned', number> | null {
  const long = cells.filter(({ needsLongRun }) => needsLongRun)
  const finished = long.filter(({ result }) => result).length
  const isUnderWay = finished < long.length && cells.every(({ result, needsLongRun }) => result || needsLongRun)
  return isUnderWay ? { finished, planned: long.length } : null
}

/** Returns the cell whose faults, or longer faults, are exactly those of the run. */
export function cellOfRun(cells: readonly Cell[], run: Run): Cell | undefined {
  const print = ({ interventions }: Pick<Run, 'interventions'>) => interventions.map(printIntervention).join('\n')
  return cells.find((cell) => [cell, replayOf(cell) ?? cell].some((one) => print(one) === print(run)))
}

export interface Conclusion {
  readonly kind: ObjectiveVerdict | 'pending' | 'failsWithoutFaults'
  /** How many faults the design must survive. */
  readonly total: number
}

export function conclude({ objectives }: Design, cells: readonly Cell[]): Conclusion {
  const required = cells.filter(({ isRequired }) => isRequired)
  const total = required.filter(({ fault }) => fault).length
  if (cells.some((cell) => !cell.fault && isViolated(cell))) return { kind: 'failsWithoutFaults', total }
  if (!hasAllVerdicts(cells)) return { kind: 'pending', total }
  const results = required.flatMap(({ result }) => result ?? [])
  return { kind: tableVerdict(objectives.length, results), total }
}

export function remediesOf({ advice }: Cell): TestedRemedy[] {
  return advice ? inCatalogueOrder(advice) : []
}
