// Finds when a node forgot something because its disk had lost it.
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { AccountStep, Violation } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

/** The node's last restart at which this record was lost or corrupted, if any. `name` is the object of the sentence. */
export function lostRecordStep({ trace }: Violation, node: string, key: string, name: LocalizedText): AccountStep[] {
  let isLost = false
  let restart: TraceEvent<TraceTypes> | undefined
  for (const event of trace) {
    if (!('node' in event) || event.node !== node) continue
    if ('keys' in event && event.keys.includes(key))
      isLost = event.type === 'disk.lost' || event.type === 'disk.corrupted'
    if (event.type === 'node.restarted' && isLost) restart = event
  }
  const says = { en: `@${node} restarts without ${name.en}.`, fr: `@${node} redémarre sans ${name.fr}.` }
  return restart ? [{ event: restart, says }] : []
}
