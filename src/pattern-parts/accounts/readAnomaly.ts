// Works out what is wrong with a read, from the calls that a register check in sim/history has cited.
import type { TraceTypes } from '../../sim/trace.ts'
import { required } from './events.ts'
import type { RegisterCall } from './registerCalls.ts'

/**
 * - `outdated`: the `witness`, a write or another read, had shown a newer value before the read began.
 * - `failedWrite`: the read returned the value of the `witness`, a write that was reported as failed.
 * - `neverWritten`, `siblings`: the read returned a value that no client wrote, or several values.
 * - `contradiction`: no single call explains it, which can happen if a value is written more than once.
 */
export interface ReadAnomaly<T extends TraceTypes = TraceTypes> {
  readonly kind: 'outdated' | 'failedWrite' | 'neverWritten' | 'siblings' | 'contradiction'
  readonly read: RegisterCall<T>
  readonly witness?: RegisterCall<T> | undefined
  /** For an outdated read, the write or read that shows its value to be the older one. An empty key needs none. */
  readonly older?: RegisterCall<T> | undefined
  /** The write of the newer value. It is the witness itself, unless that is a read. */
  readonly missed?: RegisterCall<T> | undefined
}

export function findReadAnomaly<T extends TraceTypes>(
  calls: readonly RegisterCall<T>[],
  cited: readonly RegisterCall<T>[],
  prefersReads = false,
): ReadAnomaly<T> {
  const reads = cited.filter(({ kind }) => kind === 'read').toSorted((a, b) => b.end - a.end)
  const read = required(reads[0])
  const sameKey = calls.filter(({ key }) => key === read.key)
  // A write that fails can invalidate an earlier read than the latest one cited.
  const unwritten = reads.map((one) => findUnwritten(one, sameKey)).find((anomaly) => anomaly)
  return (
    unwritten ??
    findOutdated(read, sameKey, cited, prefersReads) ?? {
      kind: read.values.length > 1 ? 'siblings' : 'contradiction',
      read,
    }
  )
}

/** True if the calls have a value in common, or if neither has any. */
function sharesValue(a: RegisterCall, b: RegisterCall): boolean {
  if (a.values.length === 0) return b.values.length === 0
  return a.values.some((one) => b.values.some((other) => JSON.stringify(one) === JSON.stringify(other)))
}

const hasFailed = ({ completed }: RegisterCall) => completed?.outcome === 'fail'

const writesOf = <T extends TraceTypes>(read: RegisterCall, calls: readonly RegisterCall<T>[]) =>
  calls.filter((call) => call.kind === 'write' && call.start < read.end && sharesValue(call, read))

function findUnwritten<T extends TraceTypes>(
  read: RegisterCall<T>,
  calls: readonly RegisterCall<T>[],
): ReadAnomaly<T> | undefined {
  const writes = writesOf(read, calls)
  if (read.values.length === 0 || !writes.every(hasFailed)) return undefined
  return { kind: writes.length > 0 ? 'failedWrite' : 'neverWritten', read, witness: writes.at(-1) }
}

function findOutdated<T extends TraceTypes>(
  read: RegisterCall<T>,
  calls: readonly RegisterCall<T>[],
  cited: readonly RegisterCall<T>[],
  prefersReads: boolean,
): ReadAnomaly<T> | undefined {
  const sources = writesOf(read, calls).filter((write) => !hasFailed(write))
  const lastSource = sources.toSorted((a, b) => (a.end < b.end ? -1 : 1)).at(-1)
  // If the value was written only once, the first read of it also shows that it had taken effect.
  const [firstSign] = calls.filter((call) => sharesValue(call, read)).toSorted((a, b) => (a.end < b.end ? -1 : 1))
  const signs = sources.length === 1 && read.values.length === 1 ? [lastSource, firstSign] : [lastSource]
  const earlier = cited.filter((call) => call.end < read.start && !sharesValue(call, read))
  // A write is the simpler witness, so by default the writes come first.
  const witnesses = (prefersReads ? ['read', 'write'] : ['write', 'read']).flatMap((kind) =>
    earlier.filter((call) => call.kind === kind).reverse(),
  )
  for (const older of signs)
    for (const witness of witnesses) {
      const missed = witness.kind === 'write' ? witness : writesOf(witness, cited).at(-1)
      if (!older || older.end < Math.max(witness.start, missed?.start ?? 0))
        return { kind: 'outdated', read, witness, older, missed }
    }
  return undefined
}
