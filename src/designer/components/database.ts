// A database acknowledges a write once it is on disk. It stores a write's idempotency key together with the write, so it
// applies that write only once, even across a crash.
// Simplified: keys never expire, and the other replicas serve reads without any replication. For a database that lags or
// fails over, see replicatedDatabase.ts.

import type { NodeInput } from '../../sim/model.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { Database } from '../design.ts'
import type { Request } from '../messages.ts'
import type { Behaviour } from './program.ts'
import { releaseWorker, respond, sendReply, serverHandlers } from './server.ts'
import type { Job, ServerComponent, Turn } from './turn.ts'

/** The records on the disk, as a set. */
export interface Records {
  readonly records: PersistentMap<true>
}

export function readRecords({ disk }: NodeInput): Records {
  return { records: Object.keys(disk).reduce<Records['records']>((records, key) => put(records, key, true), EMPTY) }
}

export function readOrWrite(turn: Turn<ServerComponent, Records>, job: Job<Request>): void {
  if (!job.message.write) return respond(turn, job, 'done')
  const { data } = turn.state
  const { call, request, path, key, idempotencyKey } = job.message
  const keyRecord = idempotencyKey === null ? null : `key ${request}/${path}/${idempotencyKey}`
  const applied = keyRecord === null || !lookUp(data.records, keyRecord)
  if (applied) {
    turn.write(`row ${key}`, request)
    if (keyRecord !== null) {
      turn.write(keyRecord, true)
      turn.state.data = { ...data, records: put(data.records, keyRecord, true) }
    }
    turn.sync()
  }
  sendReply(turn, job, { type: 'written', call, job: job.id, request, path, applied })
  releaseWorker(turn)
}

export function queryTimeMs({ state: { component } }: Turn<Database>, { write }: Request): number {
  return write ? component.writeTimeMs : component.timeMs
}

export const database: Behaviour<Database, Records> = {
  start: (_, input) => readRecords(input),
  on: serverHandlers<Database, Records>(readOrWrite, queryTimeMs),
}
