// What a node knew before it went down and once it had restarted, for the accounts of nodes that forget.

import type { NodeContext } from '../../sim/trace.ts'
import type { Violation } from '../../sim/violation.ts'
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

/** Returns `limit` if the disk of the node that restarts in this event had lost or corrupted records by then. */
export function diskLossLimit(
  { all }: Violation,
  restart: NodeContext | undefined,
  limit: LocalizedText,
): LocalizedText | undefined {
  const damages = [...all('disk.lost'), ...all('disk.corrupted')]
  return damages.some(({ node, t }) => node === restart?.node && t <= restart.t) ? limit : undefined
}
