// How a node's life ends, in a crash or by leaving, and how a client's operation does: of those that it leaves open, nobody
// knows the outcome.
import type { Json } from '../run.ts'
import type { Outcome } from '../trace.ts'
import { afterCrash, arrived, kept } from './disk.ts'
import { Halt, type Kernel, type NewEvent, record } from './kernel.ts'
import type { Forcing, NodeWorld } from './world.ts'

/** Memory, timers and unsynced writes are gone; operations of a crashed client have an unknown outcome. */
export function crash(kernel: Kernel, node: NodeWorld, reason?: string): void {
  if (node.status === 'crashed' || node.status === 'away') return
  const { id, busy } = node
  if (busy && 'rest' in busy) tear(kernel, node, busy)
  end(kernel, node, 'crashed', { type: 'node.crashed', node: id, ...(reason !== undefined && { reason }) })
}

/** Of bytes that were just being forced to the disk, the first ones are there. */
function tear(kernel: Kernel, node: NodeWorld, { since, due }: Forcing): void {
  const there = arrived(node.disk, Math.min(1, (kernel.world.now - since) / Math.max(1, due - since)))
  for (const { key, value, isWhole } of there) {
    if (!isWhole) record(kernel, { type: 'disk.written', node: node.id, key, value })
    node.disk = kept(node.disk, key, value)
  }
  if (there.length > 0) record(kernel, { type: 'disk.synced', node: node.id, keys: there.map(({ key }) => key) })
}

/** The node is gone until it joins again. Its disk stays as it is. */
export function leave(kernel: Kernel, node: NodeWorld): void {
  end(kernel, node, 'away', { type: 'node.away', node: node.id })
}

function end(kernel: Kernel, node: NodeWorld, status: 'crashed' | 'away', told: NewEvent): void {
  Object.assign(node, {
    status,
    snapshot: null,
    state: status,
    shown: {},
    shownOf: undefined,
    timers: new Map(),
    inbox: [],
    busy: null,
    overslept: false,
  })
  node.life += 1
  node.disk = afterCrash(node.disk)
  record(kernel, told)
  for (const [operation, client] of [...kernel.world.open]) {
    if (client === node.id) complete(kernel, node, operation, 'unknown', null)
  }
}

/** Ends an operation of this client. */
export function complete(kernel: Kernel, node: NodeWorld, id: number, outcome: Outcome, value: Json): void {
  if (!kernel.world.open.delete(id)) throw new Halt('machine', node.id, `operation ${id} is not open`)
  record(kernel, { type: 'operation.completed', client: node.id, id, outcome, value })
}
