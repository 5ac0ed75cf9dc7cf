// One declaration for a kind of disk record, which its writer and its readers share.
import type { Json } from '../../sim/json.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { type Effect, write } from './effects.ts'

export interface DiskRecords<Value> {
  write(key: string, value: Value): Effect
  /** The value, if the key is that of such a record. */
  read(key: string, value: Json | undefined): Value | undefined
  /** The value, if the event writes such a record. */
  writtenBy(event: TraceEvent): Value | undefined
}

/** `isKey` tells these records from the pattern's others, if it has any. */
export function diskRecords<Value extends Json>(isKey: (key: string) => boolean = () => true): DiskRecords<Value> {
  const read = (key: string, value: Json | undefined) => (isKey(key) ? (value as Value | undefined) : undefined)
  return {
    write,
    read,
    writtenBy: (event) => (event.type === 'disk.written' ? read(event.key, event.value) : undefined),
  }
}
