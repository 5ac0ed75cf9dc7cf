// The jobs that find the next step, the outcome of a “what if?” and a counterexample. The first keeps its comparer, so that a later instant or
// an edit resumes from a checkpoint.
import { type Comparer, createComparer } from '../impact/comparer.ts'
import { type Counterexample, findCounterexample } from '../impact/counterexample.ts'
import { findPageStep, findSafetyStep, type NextStep, type PageStep } from '../impact/nextStep.ts'
import { describeNewSetting, describeWhatIf, type WhatIfOutcome } from '../impact/whatIf.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { loadRunnablePattern } from '../runs/runnablePattern.ts'
import type { Run } from '../sim/run.ts'
import { type CounterexampleJob, canReuseSimulation, type ImpactJob, type WhatIfJob } from './protocol.ts'

let kept: { readonly run: Run; readonly comparer: Comparer } | undefined
/** The safeguard or the search that was found for a run, or that there is none. It holds at every instant. */
let safetyStep: { readonly runAsText: string; readonly step: NextStep | null } | undefined

async function patternOf(run: Run): Promise<Pattern> {
  const pattern = await loadRunnablePattern(run)
  if (!pattern) throw new Error(`There is no pattern ${run.pattern}.`)
  return pattern
}

async function comparerFor(run: Run): Promise<Comparer> {
  if (kept && canReuseSimulation(kept.run, run)) return kept.comparer
  kept = { run, comparer: createComparer(run, await patternOf(run)) }
  return kept.comparer
}

export async function runNextStepJob({ run, t }: ImpactJob): Promise<PageStep | null> {
  return findPageStep(await comparerFor(run), run, t, rememberSafetyStep)
}

async function rememberSafetyStep(comparer: Comparer, run: Run): Promise<NextStep | null> {
  const runAsText = JSON.stringify(run)
  if (safetyStep?.runAsText !== runAsText) safetyStep = { runAsText, step: await findSafetyStep(comparer, run) }
  return safetyStep.step
}

export async function runWhatIfJob({ story, run, setting }: WhatIfJob): Promise<WhatIfOutcome> {
  const pattern = await patternOf(run)
  return setting ? describeNewSetting(story, run, pattern, setting) : describeWhatIf(story, run, pattern)
}

export async function runCounterexampleJob({ run, claim: id }: CounterexampleJob): Promise<Counterexample | null> {
  const pattern = await patternOf(run)
  const claim = pattern.claims.find((candidate) => candidate.id === id)
  return claim ? findCounterexample(run, pattern, claim) : null
}
