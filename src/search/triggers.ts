// Moments to aim a fault at, named so that they mean the same in every run: "server leader sends AppendEntries".
// Protocols break in windows of a few milliseconds after such moments, which faults at random times hardly ever hit.
import type { Caption, Captions } from '../patterns/caption.ts'
import type { Topology } from '../sim/model.ts'
import type { TraceEvent } from '../sim/trace.ts'

export interface Trigger {
  /** The node's role, its state, and what it did. */
  readonly name: string
  /** Role and state alone. */
  readonly actor: string
  readonly node: string
  /** The other end, where a message was sent or received; else the node itself. */
  readonly peer: string
}

/** Returns a function that is given the trace in order and names the triggers of each event. */
export function triggerReader(
  { nodes }: Topology,
  captions: Captions,
  claim: string,
): (event: TraceEvent, id: number) => readonly Trigger[] {
  const roles = new Map(nodes.map(({ id, role }) => [id, role]))
  const actors = new Map(roles)
  const did = (node: string, verb: string, what = '', peer = node): Trigger => {
    const actor = actors.get(node) as string
    return { name: joined(joined(actor, verb), what), actor, node, peer }
  }
  // Transitions are those of one node; that two or three are in one state at once is news of its own.
  const alongside = (node: string): Trigger[] => {
    const others = nodes.filter(({ id }) => id !== node && actors.get(id) === actors.get(node)).length
    return others > 0 && others <= CROWD ? [did(node, `beside ${others} more`)] : []
  }
  const triggersOf = (event: TraceEvent): Trigger[] => {
    if (event.type === 'node.state') actors.set(event.node, joined(roles.get(event.node) as string, event.state))
    // At the start every node enters a state and shows all its fields, which is nothing to aim at.
    if (event.t === 0) return []
    switch (event.type) {
      case 'node.state':
        return [did(event.node, ENTERED), ...alongside(event.node)]
      case 'node.context':
        return Object.keys(event.changes).map((field) => did(event.node, 'changes', field))
      case 'message.sent':
        return [did(event.from, 'sends', event.message.type, event.to)]
      case 'message.delivered':
        return [did(event.to, 'receives', event.message.type, event.from)]
      case 'disk.written':
        return [did(event.node, 'writes')]
      case 'operation.completed':
        return [did(event.client, 'completes', event.outcome)]
      default:
        return []
    }
  }
  let told = captions.start
  return (event, id) => {
    const found = triggersOf(event)
    const say = ({ node, explains }: Caption) => {
      if (node && explains?.includes(claim)) found.push({ ...did(node, DANGER), name: DANGER })
    }
    told = captions.next(told, event, say, id)
    return found
  }
}

/** A node has done what the pattern's captions give as the reason when the claim fails: a near miss, at least. */
export const DANGER = 'danger'

const names = new Map<string, Map<string, string>>()

/** Each name is made once: building and hashing it anew for every trace event took a sixth of a search's time. */
function joined(first: string, second: string): string {
  const known = names.get(first)?.get(second)
  if (known !== undefined) return known
  const name = `${first} ${second}`.trim()
  names.set(first, (names.get(first) ?? new Map<string, string>()).set(second, name))
  return name
}

const ENTERED = 'entered'
const CROWD = 3

export function isStateChange(name: string): boolean {
  return name.endsWith(ENTERED)
}
