// Records the visible state of a node in the trace whenever it changes: the name of its state, and the context fields
// that its role shows.

import { changesBetween, stateName } from '../machine/adapter.ts'
import type { Role } from '../model.ts'
import { checkInvariant } from './invariant.ts'
import { eventCount, type Kernel, runPatternCode } from './kernel.ts'
import { record } from './record.ts'
import type { NodeRuntime } from './world.ts'

export function roleOf(kernel: Kernel, node: NodeRuntime): Role {
  return kernel.model.roles[node.role] as Role
}

/**
 * Records any change in the node's state name or shown fields. Pass `previous` only when the machine starts: null the
 * first time, and 'crashed' or 'away' after that.
 */
export function recordVisibleState(kernel: Kernel, node: NodeRuntime, previous: string | null = node.state): void {
  const { snapshot } = node
  if (!snapshot) return
  const firstEvent = eventCount(kernel)
  const state = stateName(snapshot.value)
  if (state !== node.state || previous !== node.state) {
    node.state = state
    record(kernel, { type: 'node.state', node: node.id, state, previous })
  }
  if (snapshot.context === node.shownContext) return
  node.shownContext = snapshot.context
  const shownFields = runPatternCode(node, () => roleOf(kernel, node).show(snapshot.context))
  const changes = changesBetween(node.shownFields, shownFields)
  node.shownFields = shownFields
  if (changes) record(kernel, { type: 'node.context', node: node.id, changes })
  checkInvariant(kernel, node, firstEvent)
}
