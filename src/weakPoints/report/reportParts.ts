// What the report in a terminal and the Markdown report have in common, as plain text.

import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design } from '../../designer/design.ts'
import { FAULT_NAMES } from '../../designer/faultNames.ts'
import { outlastedIds } from '../../designer/objectives/claimsOf.ts'
import { printTime } from '../../sim/interventions/syntax/print.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import type { Language } from '../../text/localizedText.ts'
import { joinPhrases, joinSentences, toSentence } from '../../text/sentences.ts'
import { emptyZonesOf, FAULT_FROM_US, SLOWDOWN } from '../cases/faults.ts'
import { countsRoute, isRate } from '../damage/severity.ts'
import { inCatalogueOrder, nameRemedies } from '../remedies/catalogue.ts'
import {
  type Case,
  causedViolations,
  type FaultCase,
  faultCasesOf,
  idsWith,
  type Remedy,
  requiredCasesOf,
  type SystemCase,
  untestedIds,
  type WeakPoints,
} from '../weakPoints.ts'
import { type Finding, findingsOf, type Outcome, shownViolations, shownWarnings, withWarnings } from './findings.ts'
import { describeLuckyCaches, explainUntested } from './neverTested.ts'
import { byImportance, isSameRow, layOut, type Row, rank } from './ranking.ts'
import { weakPointsTexts } from './reportTexts.ts'
import { describeEmptyZone, describeHarm, nameRequests, nameStandby } from './tableTexts.ts'

interface FaultTable {
  readonly caption: string
  readonly columns: readonly string[]
  /** A cell is null if its fault does not apply to the row, or only repeats another. */
  readonly rows: readonly {
    readonly title: string
    readonly cells: readonly (Record<'text' | 'link', string> | null)[]
  }[]
  readonly system: readonly Record<'title' | 'text' | 'link', string>[]
  readonly notes: readonly string[]
}

/** `nameOf` gives a component's name in the table. */
export function faultTableOf(
  design: Design,
  result: WeakPoints,
  language: Language,
  nameOf: (id: string) => string,
): FaultTable {
  const { faults, standbys, system, faultsEndAt } = result
  const texts = weakPointsTexts[language]
  const cases = [...faults, ...standbys]
  const { rows, columns, shown } = layOut(cases)
  const all = [result.withoutFaults, ...faultCasesOf(result)]
  // Beside a lucky cache, no cell has a tick. That of a fault that misses no other objective is the same as without faults.
  const isLucky = describeLuckyCaches(design, result.withoutFaults).length > 0
  const meetsOthers = (tried: Case) =>
    isLucky && tried.violations.length === 0 && formatCell(design, tried, language) === texts.sameWithoutFault
  const explainsSame = all.some(meetsOthers) && !hasDetails(result.withoutFaults)
  function cellOf(tried: FaultCase | SystemCase): Record<'text' | 'link', string> {
    const cell = formatCell(design, tried, language)
    return { text: tried.mustSurvive ? cell : `(${cell})`, link: replayLinkOf(tried) }
  }
  const cellAt = (row: Row, kind: FaultCase['fault']) => {
    const found = shown.find((one) => isSameRow(one, row) && one.fault === kind)
    return found ? cellOf(found) : null
  }
  const titleOf = (row: Row) => (row.isStandby ? nameStandby(nameOf(row.component))[language] : nameOf(row.component))
  const hidesOutage = (tried: Case) =>
    Boolean(tried.outage) && (formatCell(design, tried, language) === '✓' || meetsOthers(tried))
  const tolerated = [
    ...rows.flatMap((row) => {
      const kinds = shown
        .filter((one) => isSameRow(one, row) && hidesOutage(one))
        .map(({ fault }) => FAULT_NAMES[fault][language])
      return kinds.length > 0 ? `${titleOf(row)} (${kinds.join(', ')})` : []
    }),
    ...system.filter(hidesOutage).map(({ title }) => title[language]),
  ]
  return {
    caption: texts.table(printTime(FAULT_FROM_US), printTime(faultsEndAt * US_PER_MS), SLOWDOWN),
    columns: columns.map((kind) => FAULT_NAMES[kind][language]),
    rows: rows.map((row) => ({
      title: titleOf(row),
      cells: columns.map((kind) => cellAt(row, kind)),
    })),
    system: system.map((tried) => ({ title: tried.title[language], ...cellOf(tried) })),
    notes: [
      ...emptyZonesOf(design).map((zone) => describeEmptyZone(zone)[language]),
      ...(explainsSame ? [texts.othersMet] : []),
      ...(tolerated.length > 0 ? [(isLucky ? texts.toleratedWithoutTick : texts.tolerated)(tolerated.join(', '))] : []),
      texts.legend,
      ...(all.flatMap(shownViolations).some(({ severity }) => severity.unit === 'wait-ms') ? [texts.waitLegend] : []),
      ...(all.some(({ collapse }) => collapse) ? [texts.collapseLegend] : []),
      ...new Set(all.flatMap(shownWarnings).map(({ kind }) => texts.warningLegends[kind])),
      ...new Set(all.flatMap((tried) => explainUntested(design, tried).reasons.map((text) => text[language]))),
      ...(cases.some((tried) => explainUntested(design, tried).isUnexplained) ? [texts.needsTraffic] : []),
      ...(faultCasesOf(result).every(({ mustSurvive }) => mustSurvive) ? [] : [texts.parentheses]),
    ],
  }
}

export function formatCell(design: Design, tried: Outcome, language: Language): string {
  const warnings = shownWarnings(tried).map(({ short }) => `⚠ ${short[language]}`)
  return [formatVerdict(design, tried, language), ...warnings].filter(Boolean).join(' ')
}

/** Only a run that tested every objective, has no warning and does not stay down gets a tick. */
function formatVerdict(design: Design, tried: Outcome, language: Language): string {
  const { notTested, sameWithoutFault } = weakPointsTexts[language]
  const untested = untestedIds(tried)
  const harms = findingsOf(tried).map((finding) => {
    const { short, notes } = describeHarm(design, finding)
    return joinSentences([notes.route, short, notes.duration])[language]
  })
  if (harms.length > 0) return `✗ ${harms.join(', ')}${tried.collapse ? ' ∞' : ''}`
  if (tried.collapse) return '∞'
  if (untested.length > 0) return `– ${notTested(untested.join(', '))}`
  if (shownWarnings(tried).length > 0) return ''
  if (tried.sameWithoutFault.length > 0) return sameWithoutFault
  return idsWith('held', tried).length > 0 ? '✓' : '–'
}

/** The cases that went wrong, worst first. A report explains the `required` ones, and only lists the `others`. */
export function failuresOf({
  faults,
  standbys,
  system,
}: WeakPoints): Record<'required' | 'others', (FaultCase | SystemCase)[]> {
  const failures = [...rank([...faults, ...standbys]), ...system].filter(hasDetails).sort(byImportance)
  return {
    required: failures.filter(({ mustSurvive }) => mustSurvive),
    others: failures.filter(({ mustSurvive }) => !mustSurvive),
  }
}

/** The link to the run that a case's cell describes. */
export const replayLinkOf = ({ pileUp, link }: Case): string => pileUp?.link ?? link

type Offers = Record<'remedies' | 'mitigations', readonly Pick<Remedy, 'id' | 'helps' | 'routes'>[]>

/** Lists the remedies of a finding. Those that help other routes than its own come last, with the names of those routes. */
function describeHelp(design: Design, finding: Finding, offers: Offers['remedies'], language: Language): string {
  const { severity } = finding.violation
  const own = finding.outage ?? severity.requests
  const othersOf = ({ routes }: Pick<Remedy, 'routes'>) =>
    !isRate(severity) || routes.length === 0 || routes.some((route) => countsRoute(own, route))
      ? ''
      : nameComponents(joinPhrases(routes.map((route) => nameRequests(design, route))), design)[language]
  const texts = weakPointsTexts[language]
  const sentences = [...new Set(offers.map(othersOf))].sort().map((requests) => {
    const ids = offers.filter((offer) => othersOf(offer) === requests).map(({ id }) => id)
    const remedies = nameRemedies(ids, language)
    return requests ? texts.helpsOthers(requests, remedies) : texts.helps(remedies)
  })
  return sentences.join(' ')
}

/** Sums up a case in a line. Each harm is followed by the names of its own remedies. */
export function describeBriefly(
  design: Design,
  tried: Outcome & Pick<Case, 'limit'> & Offers,
  language: Language,
): string {
  const findings = findingsOf(tried)
  const texts = weakPointsTexts[language]
  function describe(finding: Finding): string {
    const { violation } = finding
    // The worst route stands for all the missed requests, except those of a bystander.
    const isShared = isRate(violation.severity) && !tried.bystander
    const violations = isShared ? tried.violations.filter((one) => isRate(one.severity)) : [violation]
    const offers = inCatalogueOrder(tried).filter(({ helps }) =>
      violations.some((one) => helps.includes(one.objective)),
    )
    const isLast = finding === findings.findLast((other) => other.violation === violation)
    const parts = [
      toSentence(describeHarm(design, finding).long)[language],
      finding === findings.at(-1) && tried.collapse && texts.staysDown,
      isLast && describeHelp(design, finding, offers, language),
    ]
    return parts.filter(Boolean).join(' ')
  }
  const warnings = shownWarnings(tried).map(({ long }) => nameComponents(toSentence(long), design)[language])
  const parts = [
    ...withWarnings(tried, findings.map(describe), warnings),
    findings.length === 0 && tried.collapse && texts.staysDown,
    tried.limit && texts.stopped,
  ]
  return parts.filter(Boolean).join(' ')
}

export function hasDetails(tried: Case): boolean {
  const harms = [...causedViolations(tried), ...shownWarnings(tried)]
  return harms.length > 0 || tried.limit !== null || tried.collapse !== null
}

export function formatStepTime(atMs: number, language: Language): string {
  return formatClockSeconds(Math.round(atMs * US_PER_MS))[language]
}

/** A design that leaves work unfinished, or that would not last, gets no tick. */
export function formatConclusion(design: Design, result: WeakPoints, language: Language): string {
  const [mark, verdict] = concludeOnObjectives(design, result, language)
  const caches = describeLuckyCaches(design, result.withoutFaults).map((text) => text[language])
  const sentence = [verdict, ...caches].join(' ')
  const { unfinishedWork, wouldNotLast } = result
  const texts = weakPointsTexts[language]
  const warnings = joinSentences([unfinishedWork, wouldNotLast])[language]
  if (!warnings) return `${mark} ${sentence}`
  if (mark !== '✓') return `${mark} ${sentence} ⚠ ${warnings}`
  return `⚠ ${sentence} ${unfinishedWork ? texts.butUnfinished : texts.butWouldNotLast} ${warnings}`
}

function concludeOnObjectives(
  design: Design,
  result: WeakPoints,
  language: Language,
): [mark: string, sentence: string] {
  const { verdict, withoutFaults } = result
  const texts = weakPointsTexts[language]
  const required = faultCasesOf(result).filter(({ mustSurvive }) => mustSurvive)
  if (withoutFaults.violations.length > 0) return ['✗', texts.fixBaselineFirst]
  const failedCount = required.filter(({ violations }) => violations.length > 0).length
  if (verdict === 'violated') return ['✗', texts.missed(failedCount, required.length)]
  if (verdict === 'held') return ['✓', texts.met(required.length)]
  const outlasted = outlastedIds(design)
  const untested = requiredCasesOf(result).flatMap((tried) => idsWith('untested', tried))
  const isOnlyCaches = untested.length > 0 && untested.every((id) => outlasted.includes(id))
  return ['–', isOnlyCaches ? texts.inconclusive : `${texts.inconclusive} ${texts.whatTestsNeed}`]
}
