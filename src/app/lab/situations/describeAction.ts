// A line that the user has added, in the words with which the card answers it. Its time has a column of its own.
import { type Intervention, startTime } from '../../../sim/intervention.ts'
import { parseLine } from '../../../sim/interventions/syntax/parse.ts'
import { describeIntervention } from '../../../sim/interventions/wording/describe.ts'
import { describeInWords, describePartition } from '../../../sim/interventions/wording/describeInWords.ts'
import { smallestSide } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { Wording } from '../../../sim/interventions/wording/wording.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { capitalize, withDe } from '../../../text/grammar.ts'
import type { Language } from '../../../text/localizedText.ts'
import { formatExactNumber } from '../../../text/numbers.ts'
import { NNBSP } from '../../../text/punctuation.ts'

export function describeAction(line: Intervention, wording: Wording): string {
  const { lang, sentenceNameOf } = wording
  if (line.kind === 'partition') {
    const [node, ...others] = smallestSide(line.groups).map((id) => sentenceNameOf(id))
    if (!node || others.length > 0 || line.groups.length > 2) return capitalize(describePartition(line.groups, wording))
    return lang === 'en' ? `Isolate ${node}` : `Isolement ${withDe(node)}`
  }
  // English has a verb where the label has a noun, which French keeps.
  if (lang === 'en' && line.kind === 'heal') return 'Heal the network'
  if (lang === 'en' && (line.kind === 'crash' || line.kind === 'restart' || line.kind === 'pause'))
    return `${capitalize(line.kind)} ${sentenceNameOf(line.node)}`
  const label = describeIntervention(line, wording)
  // It starts with a node's name, such as n1.
  return line.kind === 'ask' || line.kind === 'do' ? label : capitalize(label)
}

/** Describes a script line with its time, for a notice or for Undo. */
export function describeEditedLine(text: string, wording: Wording): string {
  const parsed = parseLine(text)
  return parsed.ok ? describeInWords(parsed.intervention, wording) : text
}

/** The playback clock's. */
const MAX_DECIMALS = 3

/** Returns the fewest decimals, but at least one, that tell the times of these lines apart. */
export function decimalsFor(lines: readonly Intervention[]): number {
  const countDistinct = (decimals: number) => new Set(lines.flatMap(timesOf).map((us) => toSeconds(us, decimals))).size
  return [1, 2].find((decimals) => countDistinct(decimals) === countDistinct(MAX_DECIMALS)) ?? MAX_DECIMALS
}

/** "3.2 s" or "3.2–5.1 s". */
export function formatActionTime(line: Intervention, lang: Language, decimals = MAX_DECIMALS): string {
  const times = timesOf(line).map((us) => formatExactNumber(toSeconds(us, decimals), lang))
  return `${times.join('–')}${NNBSP}s`
}

function timesOf(line: Intervention): number[] {
  return 'from' in line && line.to !== undefined ? [line.from, line.to] : [startTime(line)]
}

/** Rounds down, like the playback clock. */
function toSeconds(us: number, decimals: number): number {
  return Math.floor(us / (US_PER_S / 10 ** decimals)) / 10 ** decimals
}
