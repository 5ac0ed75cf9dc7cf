// Formats the report of a run for the terminal.

import { createObserver } from '../../impact/observer.ts'
import type { Impact } from '../../impact/whyReport.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { printParameter } from '../../runs/reading/checkRun.ts'
import type { ClaimReport, Report } from '../../runs/report/report.ts'
import { printTime } from '../../sim/interventions/syntax/print.ts'
import { createExamples } from '../../sim/interventions/typed/examples.ts'
import { countInterventions } from '../../sim/interventions/wording/countInterventions.ts'
import type { Json } from '../../sim/json.ts'
import type { Topology } from '../../sim/model.ts'
import type { Run } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { Language } from '../../text/localizedText.ts'
import { formatDoOption } from '../formatRunCommand.ts'
import { formatTable } from '../formatTable.ts'
import { toSafeLine } from '../io.ts'
import { reportTexts } from './runReportTexts.ts'
import { formatImpact } from './whyReport.ts'

const VERDICT_SYMBOLS: Readonly<Record<ClaimReport['verdict'], string>> = { held: '✓', violated: '✗', pending: '…' }

export function formatReport(
  report: Report,
  impact: Impact | null,
  run: Run,
  pattern: Pattern,
  language: Language,
): string {
  const texts = reportTexts[language]
  const counts = countInterventions(run.interventions, language)
  const topology = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const [impactHeading = '', ...impactLines] = impact ? formatImpact(impact, language) : []
  const sections: readonly (readonly [heading: string, lines: readonly string[]])[] = [
    [
      texts.parameters,
      formatTable(Object.entries(run.parameters).map(([id, value]) => [`${id}=${printParameter(value)}`])),
    ],
    [counts, formatTable(report.run.interventions.map((line) => [line]))],
    [texts.nodes, formatNodes(report, topology, language)],
    [
      texts.messages,
      formatTable([
        texts.messageColumns,
        ...Object.entries(report.messages).map(([type, { sent, delivered, dropped }]) => [
          type,
          sent,
          delivered,
          dropped,
        ]),
      ]),
    ],
    [texts.requests, [`    ${formatRequests(report, run, pattern, topology, language)}`]],
    [impactHeading, impactLines.map((line) => `    ${line}`)],
    [texts.claims, formatClaims(report, pattern, language)],
    [
      texts.metrics,
      formatTable(
        Object.entries(report.metrics).map(([name, value]) => [
          name,
          value === null ? '–' : roundToHundredths(value),
          name === 'failedPercent' ? texts.failedPercent : '',
        ]),
      ),
    ],
  ]
  const paragraphs = [
    `${run.pattern} · ${run.design ? pattern.card.title[language] : run.variant} · ${texts.seed} ${run.seed} · ${formatMs(report.until)}`,
    ...sections.flatMap(([heading, lines]) => (lines.length > 0 ? [[heading, ...lines].join('\n')] : [])),
    `${texts.trace(report.events, report.traceHash)}\n${texts.link(report.link)}`,
  ]
  return `${paragraphs.join('\n\n')}\n`
}

/** One line per claim. What went wrong is under a violated one. */
function formatClaims({ claims }: Report, pattern: Pattern, language: Language): string[] {
  const rows = claims.map((claim) => [
    symbolOf(claim),
    claim.id,
    pattern.claims.find(({ id }) => id === claim.id)?.title[language] ?? '',
    formatVerdict(claim, language),
  ])
  return formatTable(rows).flatMap((line, index) => {
    const what = claims[index]?.what
    return what ? [line, `       ${toSafeLine(what[language])}`] : [line]
  })
}

/** Lists each node's id, its display name if it has one, its state and its fields. */
function formatNodes({ nodes }: Report, { nodes: specs }: Topology, language: Language) {
  return formatTable(
    Object.entries(nodes).map(([id, { role, state, ...fields }]) => {
      const name = specs.find((spec) => spec.id === id)?.name?.[language]
      return [
        name === undefined || name.toLowerCase() === id ? id : `${id} (${name})`,
        `${state}`,
        formatFields(fields),
      ]
    }),
  )
}

/** Counts the requests by outcome. If there were none, shows how to add one, unless the pattern takes no requests. */
function formatRequests(
  { operations }: Report,
  run: Run,
  pattern: Pattern,
  topology: Topology,
  language: Language,
): string {
  const texts = reportTexts[language]
  if (operations.invoked > 0) return texts.requestOutcomes(operations, countPartialResponses(run, pattern))
  const example = createExamples(pattern, topology).find(({ kind }) => kind === 'ask')
  return example ? `${texts.noRequests} ${texts.addRequest(formatDoOption(example))}` : texts.noRequests
}

/** The report counts them as successes, whereas the impact does not. Only a pattern's own marks can tell them apart. */
function countPartialResponses(run: Run, pattern: Pattern): number {
  const rules = pattern.impact?.(resolveSettings(pattern, run.variant, run.parameters), run.variant)
  if (!rules?.markOf || run.program !== undefined) return 0
  const { marks } = createObserver(run, pattern)(run, run.until).history.requests
  return marks.filter((mark) => mark === 'partial').length
}

/** Returns the symbol printed before a claim. Only a claim that was tested and held gets a tick. */
function symbolOf({ verdict, untested, undecided }: ClaimReport): string {
  if (undecided !== undefined) return '?'
  return untested ? '–' : VERDICT_SYMBOLS[verdict]
}

export function formatVerdict(
  { verdict, at, untested, because, undecided, promised }: ClaimReport,
  language: Language,
): string {
  const texts = reportTexts[language]
  const when = at === undefined ? '' : ` ${texts.at} ${formatMs(at)}`
  const outcome = untested ? texts[because ? 'suspended' : untested] : `${texts.verdicts[verdict]}${when}`
  const status = undecided === undefined ? outcome : `${texts.undecided} ${formatMs(undecided)}`
  const qualified = promised ? status : `${status} (${texts.notGuaranteed})`
  return because ? `${qualified}. ${because[language]}` : qualified
}

function formatMs(ms: number): string {
  return printTime(Math.round(ms * US_PER_MS))
}

function formatFields(fields: Readonly<Record<string, Json>>): string {
  return Object.entries(fields)
    .map(([field, value]) => `${field} ${typeof value === 'string' ? value : JSON.stringify(value)}`)
    .join(', ')
}

function roundToHundredths(value: number): number {
  return Math.round(value * 100) / 100
}
