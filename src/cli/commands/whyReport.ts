// Formats the impact of faults and the explanation of a violation for the terminal.
import { ALREADY_DOWN, IMPACT_NAMES } from '../../impact/kindNames.ts'
import { LEVEL_NAMES } from '../../impact/status/levelNames.ts'
import type { Impact, ImpactReport } from '../../impact/whyReport.ts'
import { printComparison } from '../../runs/comparison.ts'
import type { ViolationReport } from '../../runs/why/violationReport.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { formatInstant } from '../../text/axisTime.ts'
import type { Language } from '../../text/localizedText.ts'
import { toSafeLine } from '../io.ts'

const HEADINGS = {
  en: { steps: 'How it happened', faults: 'Faults that were needed', remedies: 'What prevents it, tested on this run' },
  fr: { steps: 'Déroulement', faults: 'Pannes nécessaires', remedies: 'Remèdes testés sur cette exécution' },
}

const IMPACT_HEADING = { en: 'Impact of the faults', fr: 'Impact des pannes' }
const AT_THE_END = { en: 'At the end', fr: 'À la fin' }

/** The text keeps the first consequences and the last. The JSON has them all. */
const CONSEQUENCES_MAX = 10

const timed = (ms: number, text: string, lang: Language) =>
  `${formatInstant(Math.round(ms * US_PER_MS), lang)}  ${text}`

const withLevel = ({ level, says }: ImpactReport['status'], lang: Language) =>
  level ? `${LEVEL_NAMES[level][lang]}. ${says[lang]}` : says[lang]

export const formatFinalStatus = (status: ImpactReport['status'], lang: Language): string =>
  toSafeLine(`${AT_THE_END[lang]}  ${withLevel(status, lang)}`)

/** Returns a heading and the lines under it. */
export function formatImpact(
  { kind, alreadyDown, status, changes, says, next }: Impact,
  lang: Language,
  consequences: ImpactReport['consequences'] = [],
): [string, ...string[]] {
  const omitted = consequences.slice(CONSEQUENCES_MAX - 1, -1)
  // At one instant, what happened comes before the level that it led to.
  const timeline = [
    ...consequences
      .filter((one) => !omitted.includes(one))
      .map(({ at, says }) => ({ at, line: timed(at, says[lang], lang) })),
    ...omitted.slice(0, 1).map(({ at }) => ({ at, line: '…' })),
    ...changes.map((change) => ({ at: change.at, line: timed(change.at, withLevel(change, lang), lang) })),
  ]
  const lines = [
    ...timeline.sort((a, b) => a.at - b.at).map(({ line }) => line),
    formatFinalStatus(status, lang),
    // The summary starts with that status.
    says[lang].slice(status.says[lang].length).trim(),
    next?.link ?? '',
  ].filter((line) => line !== '')
  const name = alreadyDown ? ALREADY_DOWN : IMPACT_NAMES[kind]
  const heading = IMPACT_HEADING[lang]
  return [name ? `${heading} · ${name[lang]}` : heading, ...lines.map(toSafeLine)]
}

export function formatViolation(violation: ViolationReport, lang: Language): string[] {
  const { at, what, steps, neededFaults, faultsNote, remedies, remediesNote } = violation
  const headings = HEADINGS[lang]
  const section = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? [heading, ...lines.map((line) => `    ${line}`)] : []
  const remedyLines = remedies.flatMap((remedy) => {
    const changes = printComparison({ ...remedy, parameters: remedy.parameters ?? {} })
    const details = [
      remedy.gain[lang],
      [remedy.cost, ...remedy.caveats].map((text) => text[lang]).join(' '),
      remedy.link,
    ]
    return [`${remedy.text[lang]} (${changes.join(', ')})`, ...details.map((line) => `    ${line}`)]
  })
  return [
    timed(at, what[lang], lang),
    ...section(
      headings.steps,
      steps.map((step) => timed(step.at, step.says[lang] + (step.note ? ` ${step.note[lang]}` : ''), lang)),
    ),
    ...section(headings.faults, faultsNote ? [...neededFaults, faultsNote[lang]] : neededFaults),
    ...section(headings.remedies, remediesNote ? [...remedyLines, remediesNote[lang]] : remedyLines),
  ].map(toSafeLine)
}
