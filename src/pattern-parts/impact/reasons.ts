// Builds a pattern's reason on the faults that were shown to cause an impact.
import { type Effect, isWorse } from '../../pattern-api/impact.ts'
import type { InterventionKind } from '../../sim/intervention.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { NNBSP } from '../../text/punctuation.ts'
import { toSentence } from '../../text/sentences.ts'

type Causes = Pick<Effect, 'cause' | 'causes'>

/** "@broker is down, so the events wait in the outbox." Returns nothing if no cause can be named. */
export function causeSo({ cause }: Causes, { en, fr }: LocalizedText): LocalizedText | undefined {
  return cause ? toSentence({ en: `${cause.en}, so ${en}`, fr: `${cause.fr}${NNBSP}: ${fr}` }) : undefined
}

/** "@s2 is down, but the balancer sends its requests to the others." Returns nothing if no cause can be named. */
export function causeBut({ cause }: Causes, { en, fr }: LocalizedText): LocalizedText | undefined {
  return cause ? toSentence({ en: `${cause.en}, but ${en}`, fr: `${cause.fr}, mais ${fr}` }) : undefined
}

/** "@db is down, and every order must be written to it." Returns nothing if no cause can be named. */
export function causeAnd({ cause }: Causes, { en, fr }: LocalizedText): LocalizedText | undefined {
  return cause ? toSentence({ en: `${cause.en}, and ${en}`, fr: `${cause.fr}, et ${fr}` }) : undefined
}

/** True if there is a cause, and all of them are faults of these kinds. */
export function isOnly({ causes }: Causes, ...kinds: readonly InterventionKind[]): boolean {
  return causes.length > 0 && causes.every(({ fault }) => kinds.includes(fault.kind))
}

/** True if one of the causes strikes one of these nodes. */
export function strikes({ causes }: Causes, ...nodes: readonly string[]): boolean {
  return causes.some((cause) => cause.nodes.some((node) => nodes.includes(node)))
}

/** True if there is a cause, and none strikes another node or the whole network. */
export function strikesOnly({ causes }: Causes, ...nodes: readonly string[]): boolean {
  const isWithin = (struck: readonly string[]) => struck.length > 0 && struck.every((node) => nodes.includes(node))
  return causes.length > 0 && causes.every((cause) => isWithin(cause.nodes))
}

/** The faults that stop a node from being reached at all. */
export const OUTAGES: readonly InterventionKind[] = ['crash', 'kill', 'pause', 'partition', 'cut']

export const isHarmless = ({ kind }: Pick<Effect, 'kind'>): boolean => !isWorse(kind, 'unnoticed')
