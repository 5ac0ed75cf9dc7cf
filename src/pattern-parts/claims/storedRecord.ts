// Tracks the single record on each node's disk as the trace unfolds, for monitors that check what the replicas have
// stored.

import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { DiskRecords } from '../node/diskRecords.ts'
import { withKey } from '../node/records.ts'

interface NodeRecord<Value> {
  /** The last value that the node synced, or the one that it read from its disk on restart. */
  readonly current: Value
  /** The last value that the node wrote. It becomes `current` at the next sync. */
  readonly buffered: Value
  /** True if the record was lost or corrupted since the last sync. The node keeps `current` until it crashes. */
  readonly isWiped: boolean
  readonly isDown: boolean
}

export type StoredRecords<Value> = Readonly<Record<string, NodeRecord<Value>>>

/**
 * Applies a trace event to the records. It assumes that each node writes a single record and syncs after each write.
 * `blank` is the content of an empty disk.
 */
export function followRecords<Value>(
  before: StoredRecords<Value>,
  event: TraceEvent<TraceTypes>,
  records: DiskRecords<NoInfer<Value> | null>,
  blank: Value,
): StoredRecords<Value> {
  const update = (node: string, change: (record: NodeRecord<Value>) => Partial<NodeRecord<Value>>) => {
    const old = before[node] ?? { current: blank, buffered: blank, isWiped: false, isDown: false }
    const record = { ...old, ...change(old) }
    return withKey(before, node, record.isWiped && record.isDown ? { ...record, current: blank } : record)
  }
  switch (event.type) {
    case 'disk.written':
      return update(event.node, () => ({ buffered: records.writtenBy(event) ?? blank }))
    case 'disk.synced':
      return update(event.node, ({ buffered }) => ({ current: buffered, isWiped: false }))
    case 'disk.lost':
    case 'disk.corrupted':
      return update(event.node, () => ({ isWiped: true }))
    case 'node.crashed':
    case 'node.restarted':
      return update(event.node, () => ({ isDown: event.type === 'node.crashed' }))
    default:
      return before
  }
}
