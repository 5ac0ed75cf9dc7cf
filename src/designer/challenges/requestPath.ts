// Follows a request through a design, and lists the calls that it causes between the original components. Whatever the
// learner has put between two of them is seen only through its effect on the call.
import type { Client, Component, Design } from '../design.ts'
import { visitsFrom } from '../document/traffic.ts'
import { findComponent, flattenSteps } from '../document/wiring.ts'

export interface Call {
  /** The last original component that the request went through. */
  readonly from: string
  readonly to: string
  readonly route: string
  readonly write: boolean
  readonly cache: string | undefined
  readonly isOptional: boolean
  readonly isQueued: boolean
}

/** A queue that has no worker, or whose workers would treat the same message differently. */
interface UnreliableQueue {
  readonly id: string
  readonly hasWorkers: boolean
}

interface RequestPath {
  readonly calls: readonly Call[]
  readonly unreliableQueues: readonly UnreliableQueue[]
}

/** The design must have at most one queue. Any loop goes through it, and is followed once. */
export function followRequest(design: Design, original: Design, client: Client, route: string): RequestPath {
  const unreliableQueues: UnreliableQueue[] = []

  function follow(call: Call): Call[] {
    const component = findComponent(design, call.to) as Component
    const { id } = component
    if (component.kind === 'queue' && call.isQueued) return []
    const isOriginal = findComponent(original, id) !== undefined
    const own = isOriginal ? [call] : []
    const branches = nextCalls(design, component, isOriginal ? { ...call, from: id, cache: undefined } : call).map(
      follow,
    )
    if (component.kind !== 'queue') return [...own, ...branches.flat()]
    if (new Set(branches.map((calls) => JSON.stringify(calls))).size !== 1)
      unreliableQueues.push({ id, hasWorkers: branches.length > 0 })
    return [...own, ...(branches[0] ?? [])]
  }

  const write = client.writes.includes(route)
  const request = { from: client.id, to: client.id, route, write, cache: undefined, isOptional: false, isQueued: false }
  return { calls: nextCalls(design, client, request).flatMap(follow), unreliableQueues }
}

function nextCalls(design: Design, component: Component, received: Call): Call[] {
  if (component.kind !== 'service' && component.kind !== 'worker') {
    const delivery = component.kind === 'queue' && { isQueued: true, write: true }
    return visitsFrom(design, component.id, received.route).map(({ to }) => ({ ...received, ...delivery, to }))
  }
  const steps = component.kind === 'worker' ? component.steps : (component.routes[received.route] ?? [])
  return flattenSteps(steps).map(({ step, ...placed }) => {
    const isOptional = received.isOptional || placed.isOptional
    if ('publish' in step) return { ...received, to: step.publish, isOptional }
    const { call, route = received.route, cache, write = received.write && cache === undefined } = step
    return { ...received, to: call, route, write, cache: cache ?? received.cache, isOptional }
  })
}
