// A hot key overloads one replica of a component whose replicas are chosen by key, while the others have time to spare.
import type { Design } from '../design.ts'
import { findComponent, targetsOf } from '../document/wiring.ts'
import type { Period } from '../measurements/gauge.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import type { TracedViolation } from './cause.ts'
import type { HotKey } from './causeTexts.ts'

/** A key is hot if it gets this many times the calls of any other. */
const HOT_FACTOR = 2

/** Only returns a key that most of the `missed` requests used: a slow replica can also be the one that is saturated. */
export function findHotKey(
  design: Design,
  id: string,
  trace: TracedViolation['trace'],
  { fromUs, untilUs }: Period,
  missed: ReadonlySet<number>,
): HotKey | undefined {
  const server = findComponent(design, id)
  const balancer = design.components.find(
    (one) => one.kind === 'load-balancer' && one.algorithm === 'hash' && targetsOf(design, one.id).includes(id),
  )
  const nodes = server ? nodeIdsOf(server) : []
  if (nodes.length < 2 || (!balancer && server?.kind !== 'cache')) return undefined

  const byKey = new Map<number, { calls: number; missed: number }>()
  for (const event of trace) {
    if (event.t > untilUs) break
    if (event.t < fromUs || event.type !== 'message.sent' || event.message.type !== 'request') continue
    if (!nodes.includes(event.to)) continue
    const { key, request } = event.message
    const count = byKey.get(key) ?? { calls: 0, missed: 0 }
    byKey.set(key, { calls: count.calls + 1, missed: count.missed + Number(missed.has(request)) })
  }
  const counts = [...byKey.values()].sort((a, b) => b.calls - a.calls)
  const total = (field: 'calls' | 'missed') => counts.reduce((sum, count) => sum + count[field], 0)
  const [hottest, next] = counts
  if (!hottest || hottest.calls < HOT_FACTOR * (next?.calls ?? 0) || hottest.missed <= total('missed') / 2)
    return undefined
  return { at: id, balancer: balancer?.id, percent: (100 * hottest.calls) / total('calls') }
}
