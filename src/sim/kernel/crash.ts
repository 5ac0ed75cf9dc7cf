// Stops a node, because it crashes or leaves, and completes client operations. Operations that are still open when
// their client stops have an unknown outcome.
import type { Json } from '../json.ts'
import type { Outcome } from '../trace.ts'
import { afterCrash, partiallySyncedRecords, persistRecord } from './disk.ts'
import { checkInvariant } from './invariant.ts'
import { Halt, type Kernel, type NewEvent } from './kernel.ts'
import { record } from './record.ts'
import type { NodeRuntime, PendingSync } from './world.ts'

/** Crashes a node, which loses its memory, its timers and its unsynced writes. */
export function crash(kernel: Kernel, node: NodeRuntime, reason?: string): void {
  if (node.status === 'crashed' || node.status === 'away') return
  const { id, busy } = node
  if (busy && 'remainingActions' in busy) persistPartialSync(kernel, node, busy)
  stopNode(kernel, node, 'crashed', { type: 'node.crashed', node: id, ...(reason !== undefined && { reason }) })
}

/** Simulates a torn write: persists only the bytes that an interrupted sync had already written. */
function persistPartialSync(kernel: Kernel, node: NodeRuntime, { since, due }: PendingSync): void {
  const persisted = partiallySyncedRecords(
    node.disk,
    Math.min(1, (kernel.world.now - since) / Math.max(1, due - since)),
  )
  for (const { key, value, isComplete } of persisted) {
    // A complete record is already in the trace. A torn one is recorded again, with the value that survived.
    if (!isComplete) record(kernel, { type: 'disk.written', node: node.id, key, value })
    node.disk = persistRecord(node.disk, key, value)
  }
  if (persisted.length > 0)
    record(kernel, { type: 'disk.synced', node: node.id, keys: persisted.map(({ key }) => key) })
}

/** Removes the node from the cluster until it joins again. It keeps its disk. */
export function leave(kernel: Kernel, node: NodeRuntime): void {
  stopNode(kernel, node, 'away', { type: 'node.away', node: node.id })
}

function stopNode(kernel: Kernel, node: NodeRuntime, status: 'crashed' | 'away', event: NewEvent): void {
  Object.assign(node, {
    status,
    snapshot: null,
    state: status,
    shownFields: {},
    shownContext: undefined,
    timers: new Map(),
    inbox: [],
    busy: null,
    finishedWhilePaused: false,
  })
  node.incarnation += 1
  node.disk = afterCrash(node.disk)
  checkInvariant(kernel, node, record(kernel, event))
  for (const [operation, client] of [...kernel.world.openOperations]) {
    if (client === node.id) completeOperation(kernel, node, operation, 'unknown', null)
  }
}

/** Completes one of this client's open operations. */
export function completeOperation(kernel: Kernel, node: NodeRuntime, id: number, outcome: Outcome, value: Json): void {
  if (!kernel.world.openOperations.delete(id)) throw new Halt('machine', node.id, `operation ${id} is not open`)
  record(kernel, { type: 'operation.completed', client: node.id, id, outcome, value })
}
