// The kinds of request that reach the servers of each architecture, and the routes that each kind needs.
import type { Present } from '../../../pattern-api/status.ts'
import { type Route, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import type { ShopSettings } from '../parameters.ts'
import { calleesOf, hasCache, hasReplicas, pageWorkMs, QUEUE_SIZE, timeoutMs } from '../protocol/architectures.ts'
import { facadeFields, isMigrated } from '../protocol/facade.ts'
import { USERS } from '../protocol/workload.ts'

interface Journey {
  /** Its part of all requests, from 0 to 1. */
  readonly share: number
  /** By server, the work that it takes (ms). */
  readonly work: Readonly<Record<string, number>>
}

function journeysOf(present: Present, settings: ShopSettings, variant: string): Journey[] {
  const { userTime: users, productTime: products, publicShare, copies, orderData, sticky } = settings
  const shop = pageWorkMs(settings)
  const misses = hasCache(variant) ? 1 - publicShare / 100 : 1
  if (hasReplicas(variant))
    return ids('p', copies).map((id) => ({ share: misses / copies, work: { users, [id]: products } }))
  if (variant === 'services') return [{ share: 1, work: { users, products } }]
  if (variant !== 'migration') return [{ share: misses, work: { shop } }]
  const { share: percent = settings.movedShare } = facadeFields.of(present.nodes.gateway)
  const moved = sticky ? USERS.filter((user) => isMigrated(user, percent)).length / USERS.length : percent / 100
  const both = { shop: users, users }
  const oldOrder: Journey['work'] = { separate: { shop: users }, dualWrite: both, oneOwner: { users } }[orderData]
  const journeys: Journey[] = [
    { share: (2 * moved) / 3, work: { users, products } },
    { share: (2 * (1 - moved)) / 3, work: orderData === 'oneOwner' ? { shop, users } : { shop } },
    { share: moved / 3, work: orderData === 'dualWrite' ? both : { users } },
    { share: (1 - moved) / 3, work: oldOrder },
  ]
  return journeys.filter(({ share }) => share > 0)
}

/** A kind of request, with one route to each server that it needs. */
export interface Routed extends Pick<Journey, 'share'> {
  readonly routes: readonly Route[]
}

export function routesOf(present: Present, settings: ShopSettings, variant: string): Routed[] {
  const journeys = journeysOf(present, settings, variant)
  const callees = Object.entries(calleesOf(settings, variant))
  const perSecond = settings.requestRate * trafficOf(present)
  const relaysBefore = (id: string): string[] => {
    const [caller = 'client'] = callees.find(([, called]) => called.includes(id)) ?? []
    return caller === 'client' ? [] : [...relaysBefore(caller), caller]
  }
  const routeTo = (id: string): Route => {
    const visits = journeys.filter(({ work }) => id in work)
    const share = visits.reduce((sum, visit) => sum + visit.share, 0)
    const workMs = visits.reduce((sum, visit) => sum + visit.share * (visit.work[id] ?? 0), 0) / share
    const server = { id, workMs, workers: 1, queue: QUEUE_SIZE, perSecond: perSecond * share }
    const relays = relaysBefore(id).map((relay) => ({ id: relay, events: relay === 'gateway' ? 3 : 2 }))
    return { from: 'client', stops: [...relays, server], perSecond, timeoutMs: timeoutMs(settings), settings }
  }
  return journeys.map(({ share, work }) => ({ share, routes: Object.keys(work).map(routeTo) }))
}
