// Describes interventions in a few words, such as "crash of n1 at 5 s". Users can type these descriptions.

import { formatClockSeconds } from '../../../text/durations.ts'
import type { Language } from '../../../text/localizedText.ts'
import { NNBSP } from '../../../text/punctuation.ts'
import type { Intervention } from '../../intervention.ts'
import { ownerOf } from '../nodeLinks.ts'
import { renameNodes } from '../renameNodes.ts'
import { parseLine } from '../syntax/parse.ts'
import { describeRequest } from './describeRequest.ts'
import { wordingOfKind } from './kinds.ts'
import { nameSides } from './sides.ts'
import { actionTitle, type Wording } from './wording.ts'

interface Texts {
  /** Puts a node's name before its request or operator action. */
  readonly command: (node: string, command: string) => string
  /** `at` describes an instant, and `span` an interval that may be open-ended. */
  readonly at: (at: string) => string
  readonly span: (from: string, to: string | undefined) => string
}

const TEXTS: Readonly<Record<Language, Texts>> = {
  en: {
    command: (node, command) => `${node}: ${command}`,
    at: (at) => `at ${at}`,
    span: (from, to) => `from ${from}${to === undefined ? '' : ` to ${to}`}`,
  },
  fr: {
    command: (node, command) => `${node}${NNBSP}: ${command}`,
    at: (at) => `à ${at}`,
    span: (from, to) => (to === undefined ? `à partir de ${from}` : `de ${from} à ${to}`),
  },
}

/**
 * Describes an intervention without its time, for places such as timeline markers, whose position already shows the
 * time.
 */
export function describeIntervention(intervention: Intervention, wording: Wording): string {
  const { lang, nameOf, sentenceNameOf } = wording
  if (intervention.kind === 'ask') {
    const { client, operation, arguments: args } = intervention
    return TEXTS[lang].command(nameOf(client), describeRequest(operation, args, wording))
  }
  if (intervention.kind === 'do') {
    const { node, action } = intervention
    return TEXTS[lang].command(nameOf(node), actionTitle(node, action, wording))
  }
  if (intervention.kind === 'partition' && !wording.hasRawArguments) {
    const groups = nameSides(intervention.groups, wording.nodes, nameOf, lang)
    return wordingOfKind(intervention).label({ ...intervention, groups })[lang]
  }
  // The ends of a link and the groups of a partition are notation, not prose.
  const named = renameNodes(intervention, 'node' in intervention || ownerOf(intervention) ? sentenceNameOf : nameOf)
  return wordingOfKind(named).label(named)[lang]
}

export function describeInterventionWithTime(
  intervention: Intervention,
  wording: Wording,
  formatTime = formatClockSeconds,
): string {
  return appendTime(describeIntervention(intervention, wording), intervention, wording.lang, formatTime)
}

/**
 * Adds the intervention's instant or interval, if it has one, to its description. Times are those that the playback clock
 * shows. Only a line that the user edits needs another format, which does not round.
 */
export function appendTime(
  description: string,
  intervention: Intervention,
  lang: Language,
  formatTime = formatClockSeconds,
): string {
  const time = (us: number) => formatTime(us)[lang]
  if (!('from' in intervention))
    return intervention.at === undefined ? description : `${description} ${TEXTS[lang].at(time(intervention.at))}`
  const { from, to } = intervention
  return `${description} ${TEXTS[lang].span(time(from), to === undefined ? undefined : time(to))}`
}

/**
 * Describes an intervention given in its text syntax, as in the trace. A line that does not parse is returned as is.
 */
export function describeInterventionLine(line: string, wording: Wording): string {
  const parsed = parseLine(line)
  return parsed.ok ? describeInterventionWithTime(parsed.intervention, wording) : line
}
