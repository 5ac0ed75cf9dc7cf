// Formats what `weak-points` prints: the table, the details of each failure, and a conclusion.

import { rank } from '../../search/weakPoints/ranking.ts'
import { nameRemedies } from '../../search/weakPoints/remedies/remedyNames.ts'
import {
  describeEnding,
  describeRemedy,
  faultTableOf,
  formatCell,
  formatConclusion,
  formatStepTime,
  hasDetails,
} from '../../search/weakPoints/reportParts.ts'
import { weakPointsTexts } from '../../search/weakPoints/reportTexts.ts'
import type { Case, WeakPoints } from '../../search/weakPoints/weakPoints.ts'
import type { Language } from '../../text/localizedText.ts'
import { formatTable } from '../formatTable.ts'

export function formatWeakPoints(result: WeakPoints, language: Language): string {
  const texts = weakPointsTexts[language]
  const { withoutFaults, objectives, summary, system, headroom } = result
  const faults = rank(result.faults)
  const details = (heading: string, tried: Case) => formatDetails(heading, tried, language)
  const paragraphs = [
    summary ? [summary[language]] : [],
    details(texts.failsWithoutFaults, withoutFaults),
    [texts.objectives(result.seed), ...formatTable(objectives.map(({ id, title }) => [id, title[language]]))],
    [texts.withoutFaults(formatCell(withoutFaults, language))],
    formatFaultTable(result, language),
    [headroom.text[language], `    ${texts.replay(headroom.link)}`],
    ...faults.map((fault) => details(texts.heading(fault.interventions.join(', '), fault.mustSurvive), fault)),
    ...system.map((fault) => details(texts.heading(fault.title[language], fault.mustSurvive), fault)),
    [...faults, ...system].some(({ remedies }) => remedies.length > 0) ? [texts.runAgain] : [],
    [formatConclusion(result, language)],
  ]
  const printed = paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'))
  return `${printed.join('\n\n')}\n`
}

function formatFaultTable(result: WeakPoints, language: Language): string[] {
  const { caption, columns, rows, system, notes } = faultTableOf(result, language)
  const lines = rows.map(({ id, cells }) => [id, ...cells.map((cell) => cell?.text ?? '')])
  return [
    caption,
    ...formatTable([['', ...columns], ...lines]),
    ...formatTable(system.map(({ title, text }) => [title, text])),
    ...notes,
  ]
}

function formatDetails(heading: string, tried: Case, language: Language): string[] {
  const texts = weakPointsTexts[language]
  const { violations, remedies, mitigations, limit, link } = tried
  if (!hasDetails(tried)) return []
  const lines = [
    ...violations.flatMap(({ objective, cause }) => [
      texts.cause(objective, cause.text[language]),
      ...formatTable(cause.steps.map(({ at, says }) => [formatStepTime(at, language), says[language]])),
    ]),
    ...describeEnding(tried, language),
    ...(limit === null ? [] : [texts.stopped]),
    ...remedies.map((remedy) => texts.remedy(remedy.fixes.join(', '), describeRemedy(remedy, language))),
    ...(remedies.length === 0 && violations.length > 0 ? [texts.noRemedy(nameRemedies(tried.tried, language))] : []),
    ...mitigations.map((mitigation) => texts.mitigation(describeRemedy(mitigation, language))),
    ...(tried.obstacle ? [tried.obstacle[language]] : []),
    texts.replay(link),
  ]
  return [`${violations.length > 0 ? '✗' : '–'} ${heading}`, ...lines.map((line) => `    ${line}`)]
}
