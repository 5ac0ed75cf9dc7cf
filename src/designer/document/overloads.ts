// Finds the components that get more work than they can do, without any fault. The estimate is on the low side: it leaves
// out retries, the network, reads through a cache, and calls that a bulkhead may refuse. An autoscaler counts at its maximum.
import type { Component, Design, Step } from '../design.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { type Visit, visitsFrom } from './traffic.ts'
import { findComponent, sourcesOf, stepsOf, targetsOf } from './wiring.ts'

/** Both rates are per second. */
export interface Overload {
  readonly id: string
  readonly arriving: number
  readonly capacity: number
}

/** Requests per second on one route. */
interface Flow {
  readonly route: string
  readonly rate: number
}

/** Returns the components whose load exceeds `maxLoad`, a share of their capacity. */
export function findOverloads(design: Design, maxLoad = 1): Overload[] {
  const overloads: Overload[] = []
  const served = new Map<string, readonly Flow[]>()

  function servedBy(id: string): readonly Flow[] {
    if (!served.has(id)) {
      // A loop through a queue is followed only once.
      served.set(id, [])
      served.set(id, serve(findComponent(design, id) as Component))
    }
    return served.get(id) ?? []
  }

  function serve(component: Component): Flow[] {
    if (component.kind === 'client') {
      const shares = Object.entries(component.routes).map(([route, rate]) => ({ route, rate }))
      return scale(shares, component.rate / totalOf(shares))
    }
    const { id } = component
    const flows = sourcesOf(design, id).flatMap((from) => sentOver(design, from, id, servedBy(from)))
    const load = sum(flows.map(({ route, rate }) => rate / capacityOf(design, id, route)))
    if (load > maxLoad) overloads.push({ id, arriving: totalOf(flows), capacity: totalOf(flows) / load })
    return scale(mergeRoutes(flows), 1 / Math.max(1, load))
  }

  for (const { id } of design.components) servedBy(id)
  return overloads
}

function sentOver(design: Design, from: string, to: string, served: readonly Flow[]): Flow[] {
  const caller = findComponent(design, from) as Component
  const { bulkhead, rateLimit } = connectionOf(design, from, to) ?? {}
  const isCached = stepsOf(caller).some(({ step }) => 'call' in step && step.call === to && step.cache !== undefined)
  if (isCached || caller.kind === 'cdn' || bulkhead !== undefined) return []
  const flows = served.flatMap(({ route, rate }) =>
    visitsFrom(design, from, route)
      .filter((visit) => visit.to === to)
      .map((visit) => ({
        route: visit.route,
        rate: rate * (caller.kind === 'queue' ? shareOfMessages(design, visit) : visit.chance),
      })),
  )
  if (!rateLimit) return flows
  const allowed = rateLimit.rate * nodeIdsOf(caller).length
  return scale(flows, Math.min(1, allowed / totalOf(flows)))
}

/** Returns a worker's share of its queue's messages. Busy workers take messages in proportion to their speed. */
function shareOfMessages(design: Design, { from, to, route }: Visit): number {
  return capacityOf(design, to, route) / sum(targetsOf(design, from).map((id) => capacityOf(design, id, route)))
}

/** Keeps the capacity of a component that takes no time finite. */
const SHORTEST_JOB_MS = 0.001

function capacityOf(design: Design, id: string, route: string): number {
  const server = serverOf(design, id)
  const workers = server.workers * nodeIdsOf(server).length
  const rateLimit = (server.kind === 'third-party' && server.rateLimit) || Number.POSITIVE_INFINITY
  return Math.min(rateLimit, (1000 * workers) / Math.max(SHORTEST_JOB_MS, busyMs(design, id, route)))
}

/** The mean time for which a request holds a worker: its own work, and that of the components that its steps call. */
function busyMs(design: Design, id: string, route: string): number {
  function waitMs(step: Step): number {
    const chance = step.percent / 100
    if ('parallel' in step) return chance * Math.max(0, ...step.parallel.map(waitMs))
    if ('publish' in step || step.cache !== undefined) return 0
    const { timeoutMs, deadlineMs, breaker, bulkhead, rateLimit } = connectionOf(design, id, step.call) ?? {}
    if (breaker || bulkhead || rateLimit) return 0
    const calleeMs = ownMs(design, step.call)
    return chance * Math.min(calleeMs, timeoutMs ?? calleeMs, deadlineMs ?? calleeMs)
  }
  const server = serverOf(design, id)
  const routeSteps = server.kind === 'service' ? (server.routes[route] ?? []) : []
  return ownMs(design, id) + sum((server.kind === 'worker' ? server.steps : routeSteps).map(waitMs))
}

function ownMs(design: Design, id: string): number {
  const server = serverOf(design, id)
  return server.kind === 'database' ? Math.min(server.timeMs, server.writeTimeMs) : server.timeMs
}

function mergeRoutes(flows: readonly Flow[]): Flow[] {
  const routes = [...new Set(flows.map(({ route }) => route))]
  return routes.map((route) => ({ route, rate: totalOf(flows.filter((flow) => flow.route === route)) }))
}

const serverOf = (design: Design, id: string) => findComponent(design, id) as Exclude<Component, { kind: 'client' }>
const connectionOf = ({ connections }: Design, from: string, to: string) =>
  connections.find((connection) => connection.from === from && connection.to === to)
const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)
const totalOf = (flows: readonly Flow[]) => sum(flows.map(({ rate }) => rate))
const scale = (flows: readonly Flow[], factor: number) =>
  flows.map(({ route, rate }) => ({ route, rate: rate * factor }))
