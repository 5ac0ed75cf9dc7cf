// The rule that holds back one message, in two stages. It first opens a `duplicate`, a `reorder` or both on a link, and
// then delays the first message sent under them. A `delay` would not do, because it keeps a copy beside its original and
// later messages behind both.
import type { Span } from '../sim/check/randomInterventions.ts'
import type { Intervention, InterventionKind, LinkSelector } from '../sim/intervention.ts'
import { selectsLink } from '../sim/interventions/activeFaults.ts'
import type { Topology } from '../sim/model.ts'
import { pick, type Random } from '../sim/random.ts'
import { US_PER_MS } from '../sim/time.ts'
import { isSending, type TraceEvent } from '../sim/trace.ts'
import type { Trigger } from './triggers.ts'

export type Opening = Span & { readonly link: LinkSelector } & (
    | { readonly kind: 'duplicate'; readonly percent: number }
    | { readonly kind: 'reorder' }
  )

/** With both, the copy is also overtaken by the later messages of its own sender. */
const OPENING_KINDS = [['duplicate'], ['reorder'], ['duplicate', 'reorder']] as const

/** Returns the ways to open the rule with these kinds of fault. */
export function listOpeningKinds(kinds: readonly InterventionKind[]) {
  return OPENING_KINDS.filter((needed) => needed.every((kind) => kinds.includes(kind)))
}

/** The first stage. Returns nothing if the trigger's node has no link that the search may disturb. */
export function openLink(
  random: Random,
  kinds: readonly InterventionKind[],
  { node, peer }: Trigger,
  span: Span,
  topology: Topology,
): Opening[] {
  const links = topology.links.filter(({ a, b }) => [a, b].includes(node) && !isClientLink(topology, a, b))
  if (links.length === 0) return []
  const toPeer = links.filter(({ a, b }) => [a, b].includes(peer))
  const { a, b } = pick(random, toPeer.length > 0 ? toPeer : links)
  const link: LinkSelector = random.chance(50) ? { a, b, way: 'one' } : { a: b, b: a, way: 'one' }
  return pick(random, listOpeningKinds(kinds)).map((kind) =>
    kind === 'duplicate' ? { kind, percent: 100, link, ...span } : { kind, link, ...span },
  )
}

/** The second stage. If the event sends a message under the opening, returns a delay as long as the opening. */
export function holdBack({ kind, link, from, to }: Opening, event: TraceEvent): Intervention | null {
  if (!isSending(event) || event.t < from || event.t >= to || !selectsLink(link, event.from, event.to)) return null
  if (kind === 'duplicate' && event.type !== 'message.duplicated') return null
  const at = (Math.floor(event.t / US_PER_MS) + 1) * US_PER_MS
  return at <= event.due ? { kind: 'delayMessage', message: event.id, byUs: to - from, at } : null
}

/** True if one end is an attached client, whose link a learner may rely on. */
export function isClientLink({ nodes }: Topology, a: string, b: string): boolean {
  return nodes.some(({ id, isAttached }) => isAttached && (id === a || id === b))
}
