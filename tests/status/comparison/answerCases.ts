// A process that answers cases with the sources of the checkout in which it starts. This file belongs to another
// checkout, so it imports only types from its own.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { RequestLog } from '../../../src/impact/status/requestLog.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import type { Case, NextStepCase, Saying, StatusCase, WhatIfCase } from './cases.ts'

const EVIDENCE_US = 3_000_000

const source = (path: string) => import(pathToFileURL(resolve('src', path)).href)
const { createComparer }: typeof import('../../../src/impact/comparer.ts') = await source('impact/comparer.ts')
const { findNextStep }: typeof import('../../../src/impact/nextStep.ts') = await source('impact/nextStep.ts')
const { createObserver }: typeof import('../../../src/impact/observer.ts') = await source('impact/observer.ts')
const { describeWhatIf }: typeof import('../../../src/impact/whatIf.ts') = await source('impact/whatIf.ts')
const { loadRunnablePattern }: typeof import('../../../src/runs/runnablePattern.ts') =
  await source('runs/runnablePattern.ts')

function sayStatuses({ run, instants }: StatusCase, pattern: Pattern): Saying[] {
  const { history } = createObserver(run, pattern)(run, run.until)
  return instants.map((t) => {
    const status = history.statusAt(t)
    if (!status) return inBothLanguages('(the run has reached a limit)')
    const label = `[${[status.level ?? 'no level', status.kind].filter(Boolean).join(', ')}]`
    const evidence = describeLatest(history.requests, t)
    return { en: `${label} ${status.says.en}`, fr: `${label} ${status.says.fr}`, evidence }
  })
}

function describeLatest({ marks, endedAt }: RequestLog, t: number): string {
  const latest = marks.filter(
    (_, index) => (endedAt[index] as number) <= t && (endedAt[index] as number) > t - EVIDENCE_US,
  )
  return `In the last 3 s, ${latest.filter((mark) => mark === 'succeeded').length} of ${latest.length} requests succeeded.`
}

/** Returns the answer, its list of events, and what the panel adds. The baseline's own sentence is only a status. */
function sayWhatIf({ story, run }: WhatIfCase, pattern: Pattern): Saying[] {
  const { says, consequences = [], baseline } = describeWhatIf(story, run, pattern)
  const list = (lang: 'en' | 'fr') => `[events] ${consequences.map((event) => event.says[lang]).join(' / ')}`
  const beside = baseline ? `${baseline.status === 'same' ? 'same' : 'own'} status without ${baseline.change.en}` : ''
  const script = baseline?.hasStoppedScript ? ', if the story stops' : ''
  return [says, { en: list('en'), fr: list('fr') }, inBothLanguages(`[baseline] ${beside}${script}`)]
}

async function sayNextStep({ run }: NextStepCase, pattern: Pattern): Promise<Saying[]> {
  const step = await findNextStep(createComparer(run, pattern), run, run.until)
  if (!step) return [inBothLanguages('[no next step]')]
  return [{ en: `[${step.kind}] ${step.says.en}`, fr: `[${step.kind}] ${step.says.fr}` }]
}

const inBothLanguages = (text: string): Saying => ({ en: text, fr: text })

async function answer(one: Case): Promise<Saying[]> {
  try {
    const pattern = await loadRunnablePattern(one.run)
    if (!pattern) return [inBothLanguages('(there is no such pattern)')]
    if ('instants' in one) return sayStatuses(one, pattern)
    return 'story' in one ? sayWhatIf(one, pattern) : await sayNextStep(one, pattern)
  } catch (error) {
    return [inBothLanguages(`(${error})`)]
  }
}

process.on('message', async (cases: Case[]) => {
  const answers: Saying[][] = []
  for (const one of cases) answers.push(await answer(one))
  process.send?.(answers)
})
process.send?.('ready')
