// Tracks the calls that each source of a gatherer (roles/scatterGather.ts) has received and not yet answered.
import type { TraceEvent } from '../../sim/trace.ts'
import type { Failure, GatherMessage, GatherTrace, PartRequest } from '../roles/gatherTrace.ts'

/** By source, in arrival order. A source serves them in that order, so the first ones occupy its workers. */
export type PartCalls = Readonly<Record<string, readonly PartRequest[]>>

/** Identifies a call for a part. Its result or error has the same key. */
export const partKeyOf = ({ call, part, attempt = 1 }: Pick<Failure, 'call' | 'part' | 'attempt'>) =>
  `part ${call} ${part} ${attempt}`

/** False for the messages between the client and the gatherer. */
export function isAboutPart(message: GatherMessage): boolean {
  return message.type !== 'request' && message.type !== 'response' && message.part !== undefined
}

export function trackPartCalls(calls: PartCalls, event: TraceEvent<GatherTrace>): PartCalls {
  if (event.type === 'node.crashed') return { ...calls, [event.node]: [] }
  if (event.type === 'message.delivered' && event.message.type === 'part')
    return { ...calls, [event.to]: [...(calls[event.to] ?? []), event.message] }
  if (event.type !== 'message.sent') return calls
  const { message } = event
  if (message.type !== 'result' && message.type !== 'error') return calls
  const held = calls[event.from] ?? []
  const index = held.findIndex((call) => partKeyOf(call) === partKeyOf(message))
  return index < 0 ? calls : { ...calls, [event.from]: held.toSpliced(index, 1) }
}
