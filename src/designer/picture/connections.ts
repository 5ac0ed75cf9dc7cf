// Draws a connection: a band as wide as its traffic, with a sign while a policy or a refusal makes calls fail, or
// while its calls tie up their caller.
import { cross, sum } from 'd3-array'
import { type Link, NODE_ICONS, toneColour } from '../../drawing/kit.ts'
import { findBarrier } from '../../sim/interventions/activeFaults.ts'
import { isAlive } from '../../sim/replay/nodeSnapshot.ts'
import { US_PER_S } from '../../sim/time.ts'
import { isSpare } from '../control/shownPlan.ts'
import type { Connection, Design } from '../design.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'
import { connectionId } from './activity.ts'
import type { Card } from './cards.ts'
import { isSaturated, loadOf } from './load.ts'
import { callsOf } from './openCalls.ts'
import type { Props } from './props.ts'
import { TEXTS } from './texts.ts'

const HOURGLASS = 'M6 3.5h12M6 20.5h12M8 3.5V7l8 10v3.5M16 3.5V7L8 17v3.5'
const FUNNEL = 'M3.5 5h17L14 13v7l-4-2v-5z'
const NO_ENTRY = 'M12 3.5a8.5 8.5 0 1 0 0 17a8.5 8.5 0 1 0 0-17M7.5 12h9'
const SIGNS = {
  refused: NO_ENTRY,
  'replica-breaker': NODE_ICONS.breaker,
  breaker: NODE_ICONS.breaker,
  timeout: HOURGLASS,
  deadline: HOURGLASS,
  'rate-limit': FUNNEL,
  bulkhead: FUNNEL,
  quota: FUNNEL,
  'no-primary': NO_ENTRY,
  'holds-workers': HOURGLASS,
}

type Trouble = keyof typeof SIGNS

/** The band of a link that carries the clients' usual traffic. Retries and spikes can make it several times wider. */
const USUAL_SHARE = 0.2
const SIGN_US = US_PER_S

/** Two cards that a link may join. */
export interface Pair {
  readonly from: Card
  readonly to: Card
}

export function pairsOf({ from, to }: Pick<Connection, 'from' | 'to'>, cards: readonly Card[]): Pair[] {
  const cardsOf = (id: string) => cards.filter(({ component }) => component.id === id)
  return cross(cardsOf(from), cardsOf(to), (from, to) => ({ from, to }))
}

/** Returns a link for each pair of the connection's cards. `usualRate` is the requests per second of all clients. */
export function linksOf(
  design: Design,
  connection: Connection,
  pairs: readonly Pair[],
  usualRate: number,
  props: Props,
): Link[] {
  const rateOf = ({ from, to }: Pair) =>
    sum(cross(from.covers, to.covers), ([from, to]) => props.folded.lastSecond[connectionId({ from, to })])
  const isIdle = (pair: Pair) =>
    pairs.length > 1 && !(isRunning(pair.from, props) && (isRunning(pair.to, props) || rateOf(pair) > 0))
  const trouble = troubleOf(design, connection, props)
  // An open breaker is the reason why its link is idle.
  const used = pairs.filter((pair) => (trouble?.endsWith('breaker') ? isRunning(pair.from, props) : !isIdle(pair)))
  const suspects = trouble && trouble !== 'breaker' ? used.filter((pair) => isAiling(pair, props)) : []
  const troubled = [suspects, used].find(({ length }) => length > 0) ?? pairs
  return pairs.map((pair) => {
    const share = Math.min(3 * USUAL_SHARE, USUAL_SHARE * Math.sqrt(rateOf(pair) / Math.max(1, usualRate)))
    const link = { id: connectionId(connection), a: pair.from.id, b: pair.to.id, share }
    if (!trouble || !troubled.includes(pair)) return isIdle(pair) ? { ...link, share: 0, look: 'unused' } : link
    const tone = trouble === 'holds-workers' ? 'warning' : 'bad'
    const sign = { icon: SIGNS[trouble], tone, detail: TEXTS[props.lang].troubles[trouble] } as const
    return {
      ...link,
      colour: toneColour(tone),
      look: trouble === 'breaker' ? 'unused' : undefined,
      ...(pair === troubled[0] && { sign }),
    }
  })
}

/** Joins a database's primary to each of its other cards. */
export function replicationLinks(pairs: readonly Pair[], props: Props): Link[] {
  const hasPrimary = ({ nodes }: Card) => nodes.some((node) => props.phases[node] === 'primary')
  return pairs
    .filter(({ from, to }) => hasPrimary(from) || hasPrimary(to))
    .map(({ from, to }) => ({
      a: from.id,
      b: to.id,
      look: isRunning(from, props) && isRunning(to, props) ? undefined : 'unused',
    }))
}

function isRunning({ nodes }: Card, { snapshot, phases }: Props): boolean {
  return nodes.some((node) => isAlive(snapshot.nodes[node]?.status) && !isSpare(phases[node]))
}

/** A failure names only its component, so its sign goes on a link to the replicas that are visibly unwell, if any are. */
function isAiling({ from, to }: Pair, props: Props): boolean {
  const { faults, faultTags, phases } = props
  const isUnwell = (node: string) =>
    phases[node] === 'promoting' ||
    faultTags.ofNode(node).length > 0 ||
    from.nodes.some((caller) => findBarrier(faults, caller, node) ?? faultTags.ofLink(caller, node)[0])
  return to.nodes.some((node) => phases[node] !== 'off' && isUnwell(node)) || loadOf(to, props).saturated.length > 0
}

export function troubleOf({ components }: Design, connection: Connection, props: Props): Trouble | null {
  const { snapshot, folded, t } = props
  const nodesOf = (component: string) => components.filter(({ id }) => id === component).flatMap(nodeIdsOf)
  const openBreakers = nodesOf(connection.from).flatMap(
    (node) => designFields.of(snapshot.nodes[node]).openBreakers ?? [],
  )
  if (openBreakers.includes(connection.to)) return 'breaker'
  const failure = folded.failures[connectionId(connection)]
  const isShown = failure && t - failure.t < SIGN_US && failure.cause !== 'breaker' && failure.cause in SIGNS
  if (isShown) return failure.cause as Trouble
  if (nodesOf(connection.to).some((node) => openBreakers.includes(node))) return 'replica-breaker'
  return nodesOf(connection.from).some((node) => isTiedUp(node, nodesOf(connection.to), props)) ? 'holds-workers' : null
}

/** True if the node has no free worker, and most of them are waiting for these callees. */
function isTiedUp(node: string, callees: readonly string[], { snapshot, folded, t }: Props): boolean {
  const caller = snapshot.nodes[node]
  if (!caller || !isSaturated(caller, t)) return false
  const calls = callsOf(folded.openCalls, node)
    .values()
    .filter((callee) => callees.includes(callee))
  return 2 * calls.length > (designFields.of(caller).busy ?? 0)
}
