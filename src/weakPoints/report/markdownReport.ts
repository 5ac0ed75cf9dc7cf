// Writes the weak points of a design as a Markdown report, for the page and the command alike.
import type { Design } from '../../designer/design.ts'
import { screenWarnings } from '../../designer/document/warnings.ts'
import { displayName } from '../../designer/document/wiring.ts'
import { writeMermaid } from '../../designer/exchange/mermaid/writeMermaid.ts'
import { FAULT_NAMES } from '../../designer/faultNames.ts'
import { escapeMarkdown } from '../../text/escapeMarkdown.ts'
import type { Language } from '../../text/localizedText.ts'
import type { Case, FaultCase, SystemCase, WeakPoints } from '../weakPoints.ts'
import { createParagraphWriter, groupByBrief, groupByConsequence } from './paragraphs.ts'
import {
  describeBriefly,
  failuresOf,
  faultTableOf,
  formatCell,
  formatConclusion,
  formatStepTime,
  hasDetails,
  replayLinkOf,
} from './reportParts.ts'
import { weakPointsTexts } from './reportTexts.ts'
import { nameStandby } from './tableTexts.ts'

/** `site` is the address of the page that the replay links open. Every text is escaped, since it may contain names. */
export function writeMarkdownReport(design: Design, result: WeakPoints, language: Language, site: string): string {
  const texts = weakPointsTexts[language]
  const { withoutFaults, objectives, summary, headroom } = result
  const link = (text: string, hash: string) => `[${escapeMarkdown(text)}](<${site}${hash}>)`
  const nameOf = (id: string) => displayName(design, id)
  const titlesOf = (ids: readonly string[]) =>
    ids.map((id) => texts.quote(objectives.find((one) => one.id === id)?.title[language] ?? id)).join(', ')

  const writeParagraph = createParagraphWriter(design, language, titlesOf)
  const linkTo = (tried: FaultCase | SystemCase) => link(titleOf(tried), replayLinkOf(tried))

  function details(heading: string, tried: Case, interventions: readonly string[] = []): string[] {
    if (!hasDetails(tried)) return []
    const { ending, violations, advice, obstacles } = writeParagraph(tried)
    const replay = tried.pileUp?.link
      ? [link(interventions.length > 0 ? texts.replayLonger : texts.replayRun, tried.pileUp.link)]
      : [link(texts.replayRun, tried.link), ...interventions.map((line) => `\`${line}\``)]
    return [
      `### ${escapeMarkdown(heading)}`,
      replay.join(' · '),
      ...paragraphs(ending),
      ...violations.flatMap(({ objective, cause }) => [
        `**${escapeMarkdown(texts.missedObjective(titlesOf([objective])))}** ${escapeMarkdown(cause.text[language])}`,
        list(cause.steps.map(({ at, says }) => texts.cause(formatStepTime(at, language), says[language]))),
      ]),
      ...paragraphs([tried.limit !== null && texts.stopped]),
      advice.length > 0 ? `**${texts.remedies}**` : '',
      advice
        .map(({ remedy, text }) => {
          const longer = remedy.pileUp?.link ? ` · ${link(texts.replayLonger, remedy.pileUp.link)}` : ''
          return `- ${escapeMarkdown(text)} ${link(texts.replayRemedy, remedy.link)}${longer}`
        })
        .join('\n'),
      ...paragraphs(obstacles),
    ]
  }

  const { caption, columns, rows, system, notes } = faultTableOf(design, result, language, nameOf)
  const tableRows = [
    ['', ...columns],
    ['---', ...columns.map(() => '---')],
    ...rows.map(({ title, cells }) => [
      escapeMarkdown(title),
      ...cells.map((cell) => (cell ? link(cell.text, cell.link) : '')),
    ]),
  ]
  function titleOf(tried: FaultCase | SystemCase): string {
    if ('title' in tried) return tried.title[language]
    const name = nameOf(tried.component)
    return `${tried.isStandby ? nameStandby(name)[language] : name} · ${FAULT_NAMES[tried.fault][language]}`
  }
  const { required, others } = failuresOf(result)
  const failures = [
    ...details(texts.failsWithoutFaults, withoutFaults),
    ...groupByConsequence(design, required).flatMap(([first, ...same]) => [
      ...details(titleOf(first), first, first.interventions),
      same.length > 0 ? texts.cause(texts.sameConsequence, same.map(linkTo).join(', ')) : '',
    ]),
  ]
  const briefs = groupByBrief(design, others).map(
    (group) =>
      `- ${texts.cause(group.map(linkTo).join(', '), escapeMarkdown(describeBriefly(design, group[0], language)))}`,
  )
  const blocks = [
    `# ${escapeMarkdown(texts.title(design.name))}`,
    ...paragraphs([formatConclusion(design, result, language), summary?.[language]]),
    `\`\`\`mermaid\n${writeMermaid(design, language)}\`\`\``,
    ...section(texts.objectives(result.seed), [list(objectives.map(({ title }) => title[language]))]),
    ...section(texts.warnings, [list(screenWarnings(design).map(({ text }) => text[language]))]),
    ...section(texts.faults, [
      link(texts.withoutFaults(formatCell(design, withoutFaults, language)), replayLinkOf(withoutFaults)),
      escapeMarkdown(`${caption} ${texts.cellsAreLinks}`),
      tableRows.map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
      system.map((row) => `- ${texts.cause(escapeMarkdown(row.title), link(row.text, row.link))}`).join('\n'),
      escapeMarkdown(notes.join(' ')),
    ]),
    ...section(texts.failures, failures),
    ...section(texts.others, [briefs.join('\n')]),
    ...section(texts.headroom, [`${escapeMarkdown(headroom.text[language])} ${link(texts.replayRun, headroom.link)}`]),
    ...section(texts.assumptions, [list(result.assumptions.map((text) => text[language]))]),
    '---',
    escapeMarkdown(texts.disclaimer),
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

const list = (items: readonly string[]): string => items.map((item) => `- ${escapeMarkdown(item)}`).join('\n')

const paragraphs = (texts: readonly (string | false | undefined)[]): string[] =>
  texts.flatMap((text) => (text ? escapeMarkdown(text) : []))

const section = (title: string, blocks: readonly string[]): string[] =>
  blocks.some(Boolean) ? [`## ${title}`, ...blocks] : []
