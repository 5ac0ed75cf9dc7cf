// The shop's architectures: which node calls which, and the capacity that results.
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { ids, maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { ShopSettings } from '../parameters.ts'

export const hasCache = (variant: string): boolean => variant === 'cache' || variant === 'cachedMonolith'
export const hasReplicas = (variant: string): boolean => variant === 'copies' || variant === 'cache'

/** The nodes that each node calls. */
export function calleesOf(settings: ShopSettings, variant: string): Readonly<Record<string, readonly string[]>> {
  const scaled = { gateway: ['users', 'balancer'], balancer: ids('p', settings.copies) }
  switch (variant) {
    case 'services':
      return { client: ['gateway'], gateway: ['users', 'products'] }
    case 'copies':
      return { client: ['gateway'], ...scaled }
    case 'cache':
      return { client: ['cache'], cache: ['gateway'], ...scaled }
    case 'cachedMonolith':
      return { client: ['cache'], cache: ['shop'] }
    case 'migration':
      return { client: ['gateway'], gateway: ['shop', 'users', 'products'] }
    default:
      return { client: ['shop'] }
  }
}

export const processCountOf = (settings: ShopSettings, variant: string): number =>
  Object.values(calleesOf(settings, variant)).flat().length

export const pageWorkMs = ({ userTime, productTime }: ShopSettings): number => userTime + productTime

/**
 * The maximum throughput in pages per second: the inverse of the busiest server's work per page (the bottleneck law;
 * Lazowska et al., "Quantitative System Performance", 1984, chapter 5). During a migration, it is the monolith's.
 */
export function capacityOf(settings: ShopSettings, variant: string): number {
  const replicas = hasReplicas(variant) ? settings.copies : 1
  const isSplit = variant === 'services' || hasReplicas(variant)
  const busiestMs = isSplit ? Math.max(settings.userTime, settings.productTime / replicas) : pageWorkMs(settings)
  const missPercent = hasCache(variant) ? 100 - settings.publicShare : 100
  return (1000 * 100) / (meanWorkMs(busiestMs, settings) * missPercent)
}

export const QUEUE_SIZE = 50

/** A queue of this length indicates a bottleneck rather than a random burst. */
export const BOTTLENECK_QUEUE = 10

/** The longest path has five round trips. */
export const maxNetworkMs = (settings: ShopSettings): number => 10 * maxLatencyMs(settings)

/** Long enough for full queues, so that overload shows up as queueing and rejections rather than timeouts. */
export const timeoutMs = (settings: ShopSettings): number =>
  2 * QUEUE_SIZE * pageWorkMs(settings) + maxNetworkMs(settings)
