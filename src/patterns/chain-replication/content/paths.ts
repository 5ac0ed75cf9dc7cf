// Follows a write and a read through the chain, as each node knows it, to find what stops them.
import type { Present } from '../../../pattern-api/status.ts'
import { describeOut, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { isHead, isTail, serverFields } from '../protocol/server.ts'
import { type Chain, type ChainTrace, headOf, predecessorOf, SERVERS, successorOf, tailOf } from '../protocol/trace.ts'

export interface KnownChains {
  /** By client, the chain that it last heard of, which it does not show. */
  readonly known: Readonly<Record<string, Chain>>
}

export type Now = Present<KnownChains, ChainTrace>

export const knownChainsFold: TraceFold<KnownChains, ChainTrace> = {
  start: { known: {} },
  next(before, event) {
    if (event.type === 'node.crashed') return { known: { ...before.known, [event.node]: SERVERS } }
    if (event.type !== 'message.delivered' || event.message.type !== 'newChain') return before
    return { known: { ...before.known, [event.to]: event.message.chain } }
  },
}

export const chainOf = ({ nodes, folded }: Now, node: string): Chain =>
  serverFields.of(nodes[node]).chain ?? folded.known[node] ?? SERVERS

export const isServing = ({ nodes, isRunning }: Now, server: string): boolean =>
  isRunning(server) && nodes[server]?.state !== 'out'

export function describeSilence(present: Now, server: string): LocalizedText {
  if (isServing(present, server) || !present.isRunning(server)) return describeOut(present, server)
  return { en: `@${server} has restarted without its data`, fr: `@${server} a redémarré sans ses données` }
}

function findHopObstacle(present: Now, from: string, to: string): LocalizedText | undefined {
  if (SERVERS.includes(to) && !isServing(present, to)) return describeSilence(present, to)
  return present.canSend(from, to) ? undefined : findNoReply(present, from, to)
}

/** The servers that a write passes through. */
export function writePath(present: Now): Chain {
  const path: string[] = []
  let next: string | undefined = headOf(chainOf(present, 'writer'))
  for (; next; next = successorOf(chainOf(present, next), next)) path.push(next)
  return path
}

export function findWriteObstacle(present: Now, replyFromTail: boolean): LocalizedText | undefined {
  if (!present.isRunning('writer')) return describeOut(present, 'writer')
  const servers = writePath(present)
  const path = ['writer', ...(replyFromTail ? servers : [headOf(servers)]), 'writer']
  const [obstacle] = path.slice(1).flatMap((to, index) => findHopObstacle(present, path[index] as string, to) ?? [])
  if (obstacle) return obstacle
  const relinked = servers.find(
    (id, index) => index > 0 && predecessorOf(chainOf(present, id), id) !== servers[index - 1],
  )
  if (relinked && replyFromTail)
    return { en: `@${relinked} ignores its former predecessor`, fr: `@${relinked} ignore son ancien prédécesseur` }
  if (isHead(present.nodes[headOf(servers)]?.state)) return undefined
  return { en: '@writer does not know the head', fr: '@writer ne connaît pas la tête' }
}

/** A slow server may hold this many writes that it has received and not yet handled. */
const UNHANDLED_MAX = 2

/** A server accepts only the next version, so it is stuck if that one is no longer on its way. */
export function findGap(present: Now): { readonly server: string; readonly count: number } | undefined {
  const { nodes, flights, faults } = present
  const versionOf = (server: string) => serverFields.of(nodes[server]).version ?? 0
  const path = writePath(present)
  const server = path.slice(1).find((to, index) => {
    const lag = versionOf(path[index] as string) - versionOf(to)
    if (!isServing(present, to) || lag <= (faults.slow[to] ? UNHANDLED_MAX : 0)) return false
    return ![...flights.values()].some(
      ({ to: target, message }) => target === to && message.type === 'forward' && message.version === versionOf(to) + 1,
    )
  })
  return server ? { server, count: versionOf(headOf(path)) - versionOf(server) } : undefined
}

export function readTargets(present: Now, variant: string): Chain {
  const known = chainOf(present, 'reader')
  return variant === 'tail' ? [tailOf(known)] : known
}

/** What stops a read, for each server that the reader may ask. */
export function findReadObstacles(present: Now, variant: string): (LocalizedText | undefined)[] {
  if (!present.isRunning('reader')) return [describeOut(present, 'reader')]
  return readTargets(present, variant).map((server) => {
    const { version, committed } = serverFields.of(present.nodes[server])
    const answersAlone =
      variant === 'anyNode' || isTail(present.nodes[server]?.state) || (variant === 'craq' && version === committed)
    const tail = tailOf(chainOf(present, server))
    const viaTail = answersAlone
      ? undefined
      : (findHopObstacle(present, server, tail) ?? findNoReply(present, server, tail))
    return findHopObstacle(present, 'reader', server) ?? findNoReply(present, 'reader', server) ?? viaTail
  })
}
