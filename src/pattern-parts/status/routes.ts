// The route of a call through a chain of servers: where it is broken, how long it takes, and how loaded it is.
import { describeErrors } from '../../pattern-api/faultClauses.ts'
import type { Present } from '../../pattern-api/status.ts'
import { selectsLink } from '../../sim/interventions/activeFaults.ts'
import { handlingUs } from '../../sim/interventions/slowdown.ts'
import type { Settings } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinPhrases } from '../../text/sentences.ts'
import { meanWorkMs, workMs } from '../algorithms/serviceTime.ts'
import { describeOut, findNoReply } from './obstacles.ts'

/** A node that a call passes through. By default, it only relays the call. */
export interface Stop {
  readonly id: string
  /** The median of its service time. */
  readonly workMs?: number
  /** Both are unlimited by default. */
  readonly workers?: number
  readonly queue?: number
  /** The calls that it gets, if they are not those of the route. */
  readonly perSecond?: number
  /** The messages and timers that it handles for each call, which take time on a slow node. Default: 2. */
  readonly events?: number
}

export interface Route {
  readonly from: string
  readonly stops: readonly Stop[]
  readonly perSecond: number
  readonly timeoutMs: number
  /** Time that a call spends elsewhere, such as on further round trips. */
  readonly extraMs?: number
  /** Their `jitter` decides whether service times vary. */
  readonly settings: Settings
}

/** A server whose capacity comes from `serverParameters`. */
export function serverStop(id: string, settings: { serviceTime: number; workers: number; queue: number }): Stop {
  return { id, workMs: settings.serviceTime, workers: settings.workers, queue: settings.queue }
}

export const nodesOn = ({ from, stops }: Route): string[] => [from, ...stops.map(({ id }) => id)]

/** The factor by which the request rate is multiplied at this instant. */
export function trafficOf({ t, faults: { traffic, ramp } }: Present): number {
  return ramp ? ramp.first + ((ramp.factor - ramp.first) * (t - ramp.from)) / (ramp.to - ramp.from) : traffic
}

/** Names what stops a call from going along the path and back. Of several obstacles, it names two. */
export function findBrokenPath(present: Present, path: readonly string[]): LocalizedText | undefined {
  const out = path.filter((node) => !present.isRunning(node))
  const statuses = new Set(out.map((node) => present.nodes[node]?.status))
  if (out.length > 1 && statuses.size === 1) {
    const { en, fr } = joinPhrases(out.slice(0, 3).map((node) => ({ en: `@${node}`, fr: `@${node}` })))
    return statuses.has('paused')
      ? { en: `${en} are paused`, fr: `${fr} sont en pause` }
      : { en: `${en} are down`, fr: `${fr} sont en panne` }
  }
  const cuts = path.slice(1).flatMap((to, index) => {
    const from = path[index] as string
    return (present.isRunning(from) && present.isRunning(to) && findNoReply(present, from, to)) || []
  })
  const obstacles = [...out.map((node) => describeOut(present, node)), ...cuts.slice(0, 1)]
  return obstacles.length > 0 ? joinPhrases(obstacles.slice(0, 2)) : undefined
}

/** Names what lets no call along the path succeed, however long its caller waits. */
export function findFatalFault(present: Present, path: readonly string[]): LocalizedText | undefined {
  const failing = path.slice(1).find((node) => present.faults.fail[node] === 100)
  return findBrokenPath(present, path) ?? (failing ? describeErrors(failing, 100) : undefined)
}

const slowdownOf = ({ faults }: Present, node: string) => faults.slow[node] ?? 1
const handlingMs = (present: Present, node: string) => handlingUs(slowdownOf(present, node)) / US_PER_MS

/** The shortest and the mean time from a call to its response, without any wait in a queue. */
export function timesOf(present: Present, route: Route): { minMs: number; meanMs: number } {
  const path = nodesOn(route)
  const { extraMs = 0 } = route
  const times = { minMs: extraMs, meanMs: extraMs }
  for (const [index, { id, workMs: medianMs = 0 }] of route.stops.entries()) {
    const caller = path[index] as string
    const { latencyMs = 0, jitterMs = 0 } =
      present.topology.links.find(({ a, b }) => (a === caller && b === id) || (a === id && b === caller)) ?? {}
    const delayMs = (from: string, to: string) =>
      Math.max(0, ...present.faults.delays.map(({ link, byUs }) => (selectsLink(link, from, to) ? byUs : 0))) /
      US_PER_MS
    const fixedMs = delayMs(caller, id) + delayMs(id, caller) + 2 * handlingMs(present, id)
    const slowMs = medianMs * slowdownOf(present, id)
    times.minMs += fixedMs + 2 * Math.max(0, latencyMs - 4 * jitterMs) + workMs(slowMs, 0, route.settings)
    times.meanMs += fixedMs + 2 * latencyMs + meanWorkMs(slowMs, route.settings)
  }
  return times
}

export interface Load {
  readonly stop: Stop
  /** Calls per second. */
  readonly arriving: number
  readonly capacity: number
  /** True if a slow node cannot even read its messages in time, so that no queue bounds their wait. */
  readonly isSwamped: boolean
}

/** The load of the node that is closest to its capacity. */
export function bottleneckOf(present: Present, route: Route): Load {
  const loads = [{ id: route.from } as Stop, ...route.stops].map((stop) => {
    const { id, workMs: medianMs = 0, workers = Infinity, perSecond: arriving = route.perSecond, events = 2 } = stop
    const eventMs = handlingMs(present, id)
    const ofWorkers = (1000 * workers) / (meanWorkMs(medianMs, route.settings) * slowdownOf(present, id) + eventMs)
    const ofInbox = 1000 / (events * eventMs)
    return { stop, arriving, capacity: Math.min(ofWorkers, ofInbox), isSwamped: arriving > 0.85 * ofInbox }
  })
  return loads.reduce((worst, load) => (load.arriving / load.capacity > worst.arriving / worst.capacity ? load : worst))
}
