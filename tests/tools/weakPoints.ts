// Test helpers that compute only a part of a table of weak points.
import { readInput } from '../../src/api/simulate.ts'
import type { Fault } from '../../src/weakPoints/cases/faults.ts'
import { judgeCase } from '../../src/weakPoints/cases/judgeCase.ts'
import { type DesignJobResult, judgeDesign } from '../../src/weakPoints/cases/judgeDesign.ts'
import { type CaseResult, createTable, type Table } from '../../src/weakPoints/cases/table.ts'
import { type Advice, findRemedies } from '../../src/weakPoints/remedies/findRemedies.ts'

export async function tableOf(design: object, simulate: Table['simulate'] = judgeDesign): Promise<Table> {
  const { run, pattern } = await readInput({ design })
  return createTable(run, pattern, simulate)
}

export async function tryCase(
  design: object,
  fault: Fault | null = null,
): Promise<CaseResult & Advice & { summary: string | undefined }> {
  const table = await tableOf(design)
  const result = await judgeCase(table, fault)
  return { ...result, summary: result.violations[0]?.cause.summary.en, ...(await findRemedies(table, fault)) }
}

export const crash = (component: string): Fault => ({ component, kind: 'crash' })

/** For a stand-in of the simulator. */
export const HEALTHY: DesignJobResult = {
  verdicts: {},
  violations: [],
  limit: null,
  isComplete: true,
  until: 0,
  successPercent: 100,
  outageMs: null,
  partialWrites: null,
  partialRequests: 0,
  droppedMessages: null,
  heldWorkers: null,
  growth: null,
  failures: {},
  tooFewRequests: [],
  finalPercent: 100,
  losses: { requests: 100, missed: 0, routes: [], outage: null, overall: { requests: 100, missed: 0 } },
  latencies: [],
  succeeded: 100,
  degraded: 0,
  lateMessages: 0,
}

/** Lists every value in a design, with its path. */
export function leavesOf(value: unknown, path = ''): [path: string, value: unknown][] {
  if (typeof value !== 'object' || value === null) return value === undefined ? [] : [[path, value]]
  return Object.entries(value).flatMap(([key, part]) => leavesOf(part, `${path}.${key}`))
}
