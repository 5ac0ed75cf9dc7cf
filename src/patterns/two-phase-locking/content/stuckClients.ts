// The clients whose transfer cannot commit until something is repaired. Each holds up all its later transfers.
import type { Present } from '../../../pattern-api/status.ts'
import { waitsOnCycles } from '../claims/waits.ts'
import type { Progress } from '../picture/progress.ts'
import { compareAges } from '../protocol/attempt.ts'
import { clientFields } from '../protocol/client.ts'
import { type LockingTrace, SITES } from '../protocol/trace.ts'

interface Blockage {
  readonly stuck: readonly string[]
  /** False if every client is stuck, or would be at any new transfer, which needs two sites. */
  readonly canCommit: boolean
}

/** `rule` is the variant, or `none` without deadlock handling. */
export function findStuckClients(
  present: Present<Progress, LockingTrace>,
  clients: readonly string[],
  rule: string,
): Blockage {
  const { nodes, canSend, canTalk, folded } = present
  const requests = present.openRequests()
  const deadlocked = rule === 'none' ? waitsOnCycles(folded.graph.waits).map(({ waiter }) => waiter.client) : []

  /** The sites whose lock it has yet to get. */
  function neededBy(client: string): string[] {
    const { transaction, awaited } = clientFields.of(nodes[client])
    const transfer = requests.find(({ id }) => id === transaction)?.operation
    if (!transfer) return []
    const hasFirst = nodes[client]?.state === 'working' || awaited === transfer.to
    return hasFirst ? [transfer.to] : [transfer.from, transfer.to]
  }

  const isReleasing = (client: string, site: string) =>
    [...present.flights.values()].some(
      ({ from, to, message }) => from === client && to === site && ['commit', 'release'].includes(message.type),
    )
  const isCutOff = (client: string) => neededBy(client).some((site) => !canTalk(client, site))

  function isDenied(client: string, site: string, visited: readonly string[]): boolean {
    if (!canTalk(client, site)) return true
    const holder = folded.graph.tables[site]?.holder
    if (!holder || holder.client === client) return false
    if (!canSend(holder.client, site)) return !isReleasing(holder.client, site)
    const own = folded.latest[client]?.attempt
    if (rule === 'woundWait' && own && compareAges(own, holder) < 0) return false
    const { transaction, awaited } = clientFields.of(nodes[holder.client])
    if (transaction !== holder.tx || awaited === site) return false
    if (!awaited) return nodes[holder.client]?.state === 'working' && isCutOff(holder.client)
    // These rules abort a holder that waits at a site which it can reach, and so free its lock.
    if (rule === 'timeout' || rule === 'waitDie') return isCutOff(holder.client)
    return !visited.includes(holder.client) && isStuck(holder.client, visited)
  }

  function isStuck(client: string, visited: readonly string[]): boolean {
    return deadlocked.includes(client) || neededBy(client).some((site) => isDenied(client, site, [...visited, client]))
  }

  const stuck = clients.filter((client) => isStuck(client, []))
  const hasTwoSites = (client: string) => SITES.filter((site) => !isDenied(client, site, [client])).length > 1
  return { stuck, canCommit: clients.some((client) => !stuck.includes(client) && hasTwoSites(client)) }
}
