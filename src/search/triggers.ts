// Moments to aim a fault at, named so that they mean the same in every run: "server leader sends AppendEntries".
// Protocols break in windows of a few milliseconds after such moments, which faults at random times hardly ever hit.
import type { Topology } from '../sim/model.ts'
import type { TraceEvent } from '../sim/trace.ts'

export interface Trigger {
  /** The node's role, its state, and what it did. */
  readonly name: string
  readonly node: string
  /** The other end, where a message was sent or received. */
  readonly peer?: string
}

/** Returns a function that is given the trace in order and names the triggers of each event. */
export function triggerReader({ nodes }: Topology): (event: TraceEvent) => readonly Trigger[] {
  const roles = new Map(nodes.map(({ id, role }) => [id, role]))
  const actors = new Map(roles)
  const did = (node: string, what: string): Trigger => ({ name: `${actors.get(node)} ${what}`, node })
  // Transitions are those of one node; that two or three are in one state at once is news of its own.
  const alongside = (node: string): Trigger[] => {
    const others = nodes.filter(({ id }) => id !== node && actors.get(id) === actors.get(node)).length
    return others > 0 && others <= CROWD ? [did(node, `beside ${others} more`)] : []
  }
  return (event) => {
    if (event.type === 'node.state') actors.set(event.node, `${roles.get(event.node)} ${event.state}`)
    // At the start every node enters a state and shows all its fields, which is nothing to aim at.
    if (event.t === 0) return []
    switch (event.type) {
      case 'node.state':
        return [did(event.node, ENTERED), ...alongside(event.node)]
      case 'node.context':
        return Object.keys(event.changes).map((field) => did(event.node, `changes ${field}`))
      case 'message.sent':
        return [{ ...did(event.from, `sends ${event.message.type}`), peer: event.to }]
      case 'message.delivered':
        return [{ ...did(event.to, `receives ${event.message.type}`), peer: event.from }]
      case 'disk.written':
        return [did(event.node, 'writes')]
      case 'operation.completed':
        return [did(event.client, `completes ${event.outcome}`)]
      default:
        return []
    }
  }
}

const ENTERED = 'entered'
const CROWD = 3

export function isStateChange(name: string): boolean {
  return name.endsWith(ENTERED)
}
