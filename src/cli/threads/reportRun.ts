// The jobs that simulate a run with a learner's program, for the `run` and `why` commands.

import { createWhyReport, type Impact, reportImpact, type Why } from '../../impact/whyReport.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { fullTrace } from '../../runs/report/fullTrace.ts'
import { createReport, type ReportAndLimit } from '../../runs/report/report.ts'
import { loadRunnablePattern } from '../../runs/runnablePattern.ts'
import type { Run } from '../../sim/run.ts'
import { watchFromThread } from '../simulationProgress.ts'

export interface ReportJob {
  readonly run: Run
  readonly link: string
  readonly sourceEngine: string
}

export async function reportRun({ run, link, sourceEngine }: ReportJob): Promise<ReportAndLimit> {
  const pattern = await load(run)
  return createReport(run, pattern, fullTrace(run, pattern), link, sourceEngine)
}

export async function explainRun(run: Run): Promise<Why> {
  return createWhyReport(run, await load(run))
}

export async function findImpact(run: Run): Promise<Impact | null> {
  return reportImpact(run, await load(run))
}

async function load(run: Run): Promise<Pattern> {
  const pattern = await loadRunnablePattern(run)
  if (!pattern) throw new Error(`There is no pattern ${run.pattern}.`)
  return watchFromThread(pattern)
}
