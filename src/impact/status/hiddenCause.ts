// A pattern's rules name the first fault that they meet, which may be a mild one. A count of failures after that sentence
// would blame it for the errors or the loss of another fault.
import { describeFault } from '../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../pattern-api/joinClauses.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { Intervention, InterventionKind } from '../../sim/intervention.ts'
import type { Faults } from '../../sim/interventions/activeFaults.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { findMentions } from '../../text/mentions.ts'
import { toSentence } from '../../text/sentences.ts'

const PARTIAL_FAULTS: readonly InterventionKind[] = ['fail', 'drop', 'delay', 'slow']
/** Errors or loss below this percentage may well not be behind the failures. */
const SHARE_MIN = 10

/** The percentage of calls or messages that a fault fails. */
const shareOf = (line: Intervention): number => (line.kind === 'fail' || line.kind === 'drop' ? line.percent : 0)

/**
 * Returns a sentence that names both faults, if the ruling is about one of the `lines` and leaves out a higher share of
 * errors or loss that does harm too. `ruleAlone` gives the ruling as if one line were the only fault.
 */
export function nameHiddenCause(
  ruling: Ruling,
  { nodes, faults }: Present,
  lines: readonly Intervention[],
  ruleAlone: (line: Intervention) => Ruling,
): LocalizedText | undefined {
  if (lines.length < 2 || ruling.level === 'stopped' || !tellsOfHarm(ruling)) return undefined
  const hasCrash = Object.values(nodes).some(({ status }) => status === 'crashed')
  if (hasCrash || !lines.every(({ kind }) => PARTIAL_FAULTS.includes(kind))) return undefined
  const strongestFirst = lines.filter((line) => !isReplaced(line, faults)).sort((a, b) => shareOf(b) - shareOf(a))
  const suspects = strongestFirst.filter((line) => shareOf(line) >= SHARE_MIN)
  if (suspects.length === 0) return undefined
  const named = strongestFirst.find((line) => namesNodesOf(line, ruling) && ruleAlone(line).says.en === ruling.says.en)
  if (!named) return undefined
  const hidden = suspects.find((line) => {
    const alone = shareOf(line) > shareOf(named) && ruleAlone(line)
    return alone && explainsFailures(alone) && namesNodesOf(line, alone) && alone.says.en !== ruling.says.en
  })
  return hidden && toSentence(joinClauses([describeFault(hidden), describeFault(named)]))
}

const tellsOfHarm = ({ level, isFallback }: Ruling): boolean => level !== 'working' && !isFallback

/** Rules ask for no count under a fault that fails no request, such as on a server that is out of rotation. */
const explainsFailures = (ruling: Ruling): boolean =>
  tellsOfHarm(ruling) && (ruling.level === null || ruling.isCounted === true)

/** Of a node's overlapping errors or slowdowns, only the latest applies. */
function isReplaced(line: Intervention, { fail, slow }: Faults): boolean {
  if (line.kind === 'fail') return fail[line.node] !== line.percent
  return line.kind === 'slow' && slow[line.node] !== line.factor
}

function namesNodesOf(line: Intervention, { says }: Ruling): boolean {
  const mentioned = findMentions(says)
  const ends = 'link' in line ? [line.link.a, line.link.b] : 'node' in line ? [line.node] : []
  return ends.every((id) => id === '*' || mentioned.includes(id))
}
