// A workload's claims judge only what clients see, but a wrong reply usually comes from data that went wrong earlier.
import { causesOf } from '../../pattern-parts/accounts/events.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { joinWithAnd } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { inBoth } from '../../text/sentences.ts'
import type { Contract } from '../contract.ts'
import { clip, quote } from './quote.ts'
import { changedFields, type ProgramViolation, type ToldEvent, tellEvent } from './tellEvent.ts'

/** Tells the last event that changed a node's fields or disk before that node sent one of the messages behind `result`. */
export function tellLastChange(result: TraceEvent, violation: ProgramViolation, contract: Contract): ToldEvent | null {
  const { trace } = violation
  const sendings = causesOf(violation, result).filter((event) => event.type === 'message.sent')
  const rewrites = findRewrites(violation)
  const namesOf = (event: TraceEvent) => (rewrites.has(event) ? [] : changedNames(event, contract))
  const change = trace.findLast(
    (event) =>
      'node' in event &&
      sendings.some(({ from, t }) => from === event.node && event.t <= t) &&
      namesOf(event).length > 0,
  )
  if (!change) return null
  const trigger = trace[change.cause ?? -1]
  const told = trigger && tellEvent(trigger, violation, contract)
  if (!told) return tellEvent(change, violation, contract)
  const names = new Set(trace.filter(({ cause }) => cause === change.cause).flatMap(namesOf))
  const quoted = [...names].map((name) => quote({}, clip(name)))
  const { en, fr } = inBoth((lang) => joinWithAnd(quoted, lang))
  const withChanges = (start: LocalizedText) => ({
    en: `${start.en}, which changes ${en}`,
    fr: `${start.fr}, ce qui modifie ${fr}`,
  })
  return { ...told, present: withChanges(told.present), brief: withChanges(told.brief) }
}

function changedNames(event: TraceEvent, contract: Contract): string[] {
  if (event.type === 'node.context') return Object.keys(changedFields(event, contract))
  return event.type === 'disk.written' ? [`disk.${event.key}`] : []
}

/** The writes that save a record's value again. */
function findRewrites({ all }: ProgramViolation): Set<TraceEvent> {
  const saved = new Map<string, string>()
  const rewrites = new Set<TraceEvent>()
  for (const write of all('disk.written')) {
    const [record, value] = [`${write.node} ${write.key}`, JSON.stringify(write.value)]
    if (saved.get(record) === value) rewrites.add(write)
    saved.set(record, value)
  }
  return rewrites
}
