// The `why` command: gives the impact of a run's faults, then explains each violation, with the faults that it needs and
// the changes that prevent it.
import { createWhyReport, type Why } from '../../impact/whyReport.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { type Io, printToStderr } from '../io.ts'
import { parseOptions } from '../options.ts'
import { RUN_OPTIONS, resolveRun } from '../resolveRun.ts'
import { createSimulationProgress } from '../simulationProgress.ts'
import { describeLimitOf, runWithinTimeLimit } from './run.ts'
import { formatFinalStatus, formatImpact, formatViolation } from './whyReport.ts'

const NO_VIOLATION = {
  en: 'No claim is violated in this run. “run” shows which ones were tested.',
  fr: 'Aucune propriété n’est violée dans cette exécution. « run » indique celles qui ont été testées.',
}

export async function why(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(args, { ...RUN_OPTIONS, json: 'flag' })
  const { run, pattern } = await resolveRun(options, io, 'why')
  const progress = createSimulationProgress(io)
  const report: Why = await progress.showDuring(() =>
    run.program === undefined ? createWhyReport(run, progress.watch(pattern)) : runWithinTimeLimit('why', run),
  )
  const sections = report.violations.map((violation) => {
    const title = pattern.claims.find(({ id }) => id === violation.claim)?.title[io.language]
    return [`✗ ${violation.claim} · ${title}`, ...formatViolation(violation, io.language)].join('\n    ')
  })
  const isHarmed = report.status.level === 'degraded' || report.status.level === 'stopped'
  const status = isHarmed ? [formatFinalStatus(report.status, io.language)] : []
  const impact = report.impact
    ? [formatImpact(report.impact, io.language, report.impact.consequences).join('\n    ')]
    : status
  const text = [...impact, sections.join('\n\n') || NO_VIOLATION[io.language]].join('\n\n')
  io.out(`${options.flag('json') ? JSON.stringify(report) : text}\n`)
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  for (const warning of pattern.warnings?.(settings, run.variant) ?? []) printToStderr(io, warning.text)
  if (!report.limit) return 0
  printToStderr(io, describeLimitOf(report.limit, run, pattern))
  return 2
}
