// The `weak-points` command: tries each fault on each component of a design, on all cores, and prints what breaks.
import { requireDesign } from '../../designer/document/readDesign.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { Run } from '../../sim/run.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { findWeakPoints, NOT_A_DESIGN } from '../../weakPoints/findWeakPoints.ts'
import { writeMarkdownReport } from '../../weakPoints/report/markdownReport.ts'
import { describeNeverTested } from '../../weakPoints/report/neverTested.ts'
import { requiredCasesOf, type WeakPoints } from '../../weakPoints/weakPoints.ts'
import { type Io, printToStderr, UsageError } from '../io.ts'
import { type OptionKinds, type Options, parseOptions } from '../options.ts'
import { INTERVENTIONS_IGNORED, resolveRun } from '../resolveRun.ts'
import { createThreadPool } from '../threads/pool.ts'
import { DEFAULT_PORT } from './serve.ts'
import { formatWeakPoints } from './weakPointsReport.ts'

const OPTIONS: OptionKinds = { seed: 'value', json: 'flag', markdown: 'flag', site: 'value' }

export async function weakPoints(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(args, OPTIONS)
  if (options.positionals.length !== 1) throw new UsageError(NEEDS_ONE_DESIGN)
  if (options.flag('json') && options.flag('markdown')) throw new UsageError(ONE_FORMAT)
  const site = siteOf(options)
  const { run, pattern } = await resolveRun(options, io, 'weak-points')
  if (!run.design) throw new UsageError(NOT_A_DESIGN)
  if (run.interventions.length > 0) printToStderr(io, INTERVENTIONS_IGNORED)

  const result = await findOnThreads(run, pattern, io, options.flag('json'))
  for (const { text } of result.warnings) printToStderr(io, text)
  const design = requireDesign(run.design)
  if (options.flag('markdown')) io.out(writeMarkdownReport(design, result, io.language, site))
  else
    io.out(
      options.flag('json') ? `${JSON.stringify(result, null, 2)}\n` : formatWeakPoints(design, result, io.language),
    )
  if (result.verdict === 'violated') return 1
  if (requiredCasesOf(result).some(({ limit }) => limit !== null)) return 2
  const neverTested = describeNeverTested(design, result, !options.flag('json') && !options.flag('markdown'))
  for (const text of neverTested) printToStderr(io, text)
  return neverTested.length > 0 ? 2 : 0
}

/** By default, the links of a report open the page that `npx faultline` serves. */
function siteOf(options: Options): string {
  const site = options.value('site')
  if (site === undefined) return `http://localhost:${DEFAULT_PORT}/`
  if (!options.flag('markdown') || !/^https?:\/\/[^\s?#|]+$/i.test(site) || !URL.canParse(site))
    throw new UsageError(SITE_USAGE)
  return new URL(site).href
}

async function findOnThreads(run: Run, pattern: Pattern, io: Io, isJson: boolean): Promise<WeakPoints> {
  // Each of these jobs is worth a thread, and threads only start when they are needed.
  const threads = createThreadPool('judgeDesign', Number.POSITIVE_INFINITY, io.cores)
  const label = { en: 'runs', fr: 'exécutions' }[io.language]
  try {
    return await findWeakPoints(run, pattern, {
      simulate: threads.run,
      isReport: !isJson,
      onProgress: ({ finished, planned }) => io.progress?.(`${finished} / ${planned} ${label}`),
    })
  } finally {
    threads.close()
    io.progress?.('')
  }
}

const NEEDS_ONE_DESIGN: LocalizedText = {
  en: 'Give exactly one design file or link, as in “weak-points design.json”.',
  fr: 'Indiquez un seul fichier ou lien d’architecture, par exemple « weak-points design.json ».',
}

const ONE_FORMAT: LocalizedText = {
  en: 'Choose either “--json” or “--markdown”.',
  fr: 'Choisissez soit « --json », soit « --markdown ».',
}

const SITE_USAGE: LocalizedText = {
  en: '“--site” goes with “--markdown”, and takes the address of Faultline, such as https://example.edu/faultline/.',
  fr: '« --site » s’emploie avec « --markdown » et attend l’adresse de Faultline, par exemple https://example.edu/faultline/.',
}
