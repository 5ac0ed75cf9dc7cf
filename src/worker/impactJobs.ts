// The jobs that answer a fault. Their worker keeps its comparer, so a later instant or an edit resumes from a checkpoint.
import { type Comparer, createComparer } from '../impact/comparer.ts'
import { type Impact, impactAt } from '../impact/impact.ts'
import { findNextStep, type NextStep } from '../impact/nextStep.ts'
import { findRepair } from '../impact/repair.ts'
import { loadRunnablePattern } from '../runs/runnablePattern.ts'
import type { Run } from '../sim/run.ts'
import { canReuseSimulation, type ImpactJob } from './protocol.ts'

let kept: { readonly run: Run; readonly comparer: Comparer } | undefined
/** The safeguard or the search that was found for a run, or that there is none. It holds at every instant. */
let lastingStep: { readonly runAsText: string; readonly step: NextStep | null } | undefined

async function comparerFor(run: Run): Promise<Comparer> {
  if (kept && canReuseSimulation(kept.run, run)) return kept.comparer
  const pattern = await loadRunnablePattern(run)
  if (!pattern) throw new Error(`There is no pattern ${run.pattern}.`)
  kept = { run, comparer: createComparer(run, pattern) }
  return kept.comparer
}

export async function runImpactJob({ run, t }: ImpactJob): Promise<Impact | null> {
  return impactAt(await comparerFor(run), run, t)
}

export async function runNextStepJob({ run, t }: ImpactJob): Promise<NextStep | null> {
  const comparer = await comparerFor(run)
  const difference = comparer.compare(run, t)
  if (!difference) return null
  // After a violation, only a repair is offered.
  if (difference.violated.length > 0) return findNextStep(comparer, run, t)
  const runAsText = JSON.stringify(run)
  if (lastingStep?.runAsText === runAsText && !findRepair(comparer, run, difference)) return lastingStep.step
  const step = await findNextStep(comparer, run, t)
  if (step?.kind !== 'repair') lastingStep = { runAsText, step }
  return step
}
