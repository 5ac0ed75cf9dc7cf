// Formats what `weak-points` prints: the table, the details of each failure, and a conclusion.

import type { Design } from '../../designer/design.ts'
import type { Language } from '../../text/localizedText.ts'
import { inCatalogueOrder } from '../../weakPoints/remedies/catalogue.ts'
import { shownWarnings } from '../../weakPoints/report/findings.ts'
import {
  createParagraphWriter,
  groupByBrief,
  groupByConsequence,
  type Paragraph,
} from '../../weakPoints/report/paragraphs.ts'
import {
  describeBriefly,
  failuresOf,
  faultTableOf,
  formatCell,
  formatConclusion,
  formatStepTime,
  hasDetails,
  replayLinkOf,
} from '../../weakPoints/report/reportParts.ts'
import { weakPointsTexts } from '../../weakPoints/report/reportTexts.ts'
import type { Case, FaultCase, SystemCase, WeakPoints } from '../../weakPoints/weakPoints.ts'
import { formatTable } from '../formatTable.ts'

export function formatWeakPoints(design: Design, result: WeakPoints, language: Language): string {
  const texts = weakPointsTexts[language]
  const { withoutFaults, objectives, summary, headroom, assumptions } = result
  const { required, others } = failuresOf(result)
  const writeParagraph = createParagraphWriter(design, language, (ids) => ids.join(', '))
  const details = (heading: string, tried: Case) =>
    hasDetails(tried) ? formatDetails(heading, tried, writeParagraph(tried), language) : []
  const titleOf = (tried: FaultCase | SystemCase) =>
    'title' in tried ? tried.title[language] : tried.interventions.join(', ')
  const briefs = groupByBrief(design, others).map(
    (group) => `    ${texts.cause(group.map(titleOf).join(' · '), describeBriefly(design, group[0], language))}`,
  )
  const paragraphs = [
    summary ? [summary[language]] : [],
    details(texts.failsWithoutFaults, withoutFaults),
    [texts.objectives(result.seed), ...formatTable(objectives.map(({ id, title }) => [id, title[language]]))],
    [texts.withoutFaults(formatCell(design, withoutFaults, language))],
    formatFaultTable(design, result, language),
    ...groupByConsequence(design, required).map(([first, ...same]) => [
      ...details(titleOf(first), first),
      ...same.map(
        (tried) => `    ${texts.cause(texts.sameConsequence, titleOf(tried))}. ${texts.replay(replayLinkOf(tried))}`,
      ),
    ]),
    others.length > 0 ? [texts.others, ...briefs] : [],
    [headroom.text[language]],
    [texts.assumptions, ...assumptions.map((text) => `    ${text[language]}`)],
    required.some((tried) => inCatalogueOrder(tried).length > 0) ? [texts.runAgain] : [],
    [formatConclusion(design, result, language)],
  ]
  const printed = paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'))
  return `${printed.join('\n\n')}\n`
}

function formatFaultTable(design: Design, result: WeakPoints, language: Language): string[] {
  const { caption, columns, rows, system, notes } = faultTableOf(design, result, language, (id) => id)
  const lines = rows.map(({ title, cells }) => [title, ...cells.map((cell) => cell?.text ?? '')])
  return [
    caption,
    ...formatTable([['', ...columns], ...lines]),
    ...formatTable(system.map(({ title, text }) => [title, text])),
    ...notes,
  ]
}

function formatDetails(heading: string, tried: Case, paragraph: Paragraph, language: Language): string[] {
  const texts = weakPointsTexts[language]
  const { ending, violations, advice, obstacles } = paragraph
  const lines = [
    ...ending,
    ...violations.flatMap(({ objective, cause }) => [
      texts.cause(objective, cause.text[language]),
      ...formatTable(cause.steps.map(({ at, says }) => [formatStepTime(at, language), says[language]])),
    ]),
    ...(tried.limit === null ? [] : [texts.stopped]),
    ...advice.flatMap(({ remedy: { pileUp }, text }) =>
      pileUp?.link ? [text, `    ${texts.cause(texts.replayLonger, pileUp.link)}`] : text,
    ),
    ...obstacles,
    texts.replay(replayLinkOf(tried)),
  ]
  const mark = shownWarnings(tried).length > 0 ? '⚠' : '–'
  return [`${violations.length > 0 ? '✗' : mark} ${heading}`, ...lines.map((line) => `    ${line}`)]
}
