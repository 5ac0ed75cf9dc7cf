// What nodes forget: the state that a restart erases, and the records that a disk loses.

import type { NodeContext, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { AccountStep, Violation } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { ShownFields } from '../node/shownFields.ts'

export interface Restart<Fields> {
  /** The first event in which the node shows its fields again. */
  readonly event: NodeContext
  readonly before: Partial<Fields>
  readonly after: Partial<Fields>
}

/** Every restart, oldest first. A node of another role has none of these fields. */
export function findRestarts<Fields>({ trace }: Violation, fields: ShownFields<never, Fields>): Restart<Fields>[] {
  const shown = new Map<string, Partial<Fields>>()
  const down = new Set<string>()
  const restarts: Restart<Fields>[] = []
  for (const event of trace) {
    if (event.type === 'node.crashed' || event.type === 'node.away') down.add(event.node)
    if (event.type !== 'node.context') continue
    const before = shown.get(event.node)
    const changes = fields.changedBy(event)
    if (down.delete(event.node) && before) restarts.push({ event, before, after: changes })
    shown.set(event.node, { ...before, ...changes })
  }
  return restarts
}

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

/** The events in which a disk lost records, then those in which it corrupted some. */
export const diskDamagesOf = ({ all }: Violation) => [...all('disk.lost'), ...all('disk.corrupted')]

export const hasDamagedDisk = (violation: Violation) => diskDamagesOf(violation).some(({ keys }) => keys.length > 0)

/** Returns `limit` if the disk of the node that restarts in this event had lost or corrupted records by then. */
export function diskLossLimit(
  violation: Violation,
  restart: NodeContext | undefined,
  limit: LocalizedText,
): LocalizedText | undefined {
  return diskDamagesOf(violation).some(({ node, t }) => node === restart?.node && t <= restart.t) ? limit : undefined
}
