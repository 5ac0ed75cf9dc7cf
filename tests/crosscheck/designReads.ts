// The naive check of a design's `fresh-reads`. From each answer, it walks back through the trace to the database reads that
// it came from, and looks each write up in a copy of the disk that was read.
import type { Component, Design } from '../../src/designer/design.ts'
import type { Message, TraceEvent } from '../../src/sim/trace.ts'
import type { FinishedRun, NaiveVerdict } from './naiveCheck.ts'

/** A message that was sent or delivered. `index` is its place in the trace. */
interface Hop {
  readonly index: number
  readonly t: number
  readonly id: number
  readonly from: string
  readonly to: string
  readonly message: Message
}

/** A database, and its response. A warm entry has none. */
type Source = readonly [database: string, read: Hop | null]

export function checkFreshReads(design: Design, staleMs: number, { trace }: FinishedRun): NaiveVerdict {
  const history = readHistory(design, trace)
  const { sent, componentAt, requestOf } = history
  const writes = sent.filter(
    ({ from, message }) =>
      message.type === 'written' && componentAt(from).kind === 'database' && (message.applied || message.position),
  )
  const answers = sent.filter(({ from, message }) => {
    const isDirect = componentAt(from)?.kind === 'database' || message.result === 'hit' || message.isStale
    return message.type === 'response' && isDirect
  })
  const { has, lostAt } = replayDisks(trace)
  const lossOf = new Map(
    writes.map((write) => [write, lostAt(write, (node) => componentAt(node) === componentAt(write.from))]),
  )

  let testedUs = -1
  for (const answer of answers) {
    const sources = sourcesOf(design, history, answer)
    const due = writes.filter(
      (write) =>
        requestOf(write).key === requestOf(answer).key &&
        answer.t - write.t > staleMs * 1000 &&
        (lossOf.get(write) as number) > answer.index,
    )
    const lacks = ([database, read]: Source, write: Hop) =>
      componentAt(write.from).id === database && !(read && has(read, write))
    if (sources.some((source) => due.some((write) => lacks(source, write)))) return 'violated'
    if (sources.length > 0 && writes[0] && writes[0].index < answer.index) testedUs = answer.t - writes[0].t
  }
  const keptMs = longestKeptMs(design)
  if (testedUs < 0 || (keptMs > 0 && keptMs >= staleMs)) return 'untested'
  // Before any write is overdue, only the design's settings can say whether one could be missed.
  return testedUs < staleMs * 1000 ? 'borderline' : 'held'
}

function readHistory({ components }: Design, trace: readonly TraceEvent[]) {
  const hops = (type: string) =>
    trace.flatMap((event, index) => (event.type === type ? ({ ...event, index } as Hop) : []))
  const [sent, delivered] = [hops('message.sent'), hops('message.delivered')]
  const deliveries = new Map(delivered.map((hop) => [hop.id, hop]))
  // A duplicate has the same object as its message.
  const sendings = new Map(sent.map((hop) => [hop.message, hop]))
  const arrivalOf = (reply: Hop) => deliveries.get(Number(reply.message.job)) as Hop
  const timeouts = new Map(
    trace.flatMap((event, index) => (event.type === 'timer.fired' ? [[`${event.node} ${event.timer}`, index]] : [])),
  )
  return {
    sent,
    delivered,
    requestOf: (reply: Hop) => arrivalOf(reply).message,
    sendingOf: (delivery: Hop) => sendings.get(delivery.message) as Hop,
    timeoutOf: ({ from, message }: Hop) => timeouts.get(`${from} timeout ${message.call}`) ?? Infinity,
    componentAt: (node: string) =>
      components.find(({ id }) => [node, node.replace(/-\d+$/, '')].includes(id)) as Component,
  }
}

type History = ReturnType<typeof readHistory>

/** Returns what a response was made from. */
function sourcesOf(design: Design, history: History, response: Hop): Source[] {
  const { sent, delivered, componentAt, requestOf, sendingOf, timeoutOf } = history
  const { from, index, message } = response
  const component = componentAt(from)
  const request = requestOf(response)
  const isSameEntry = (other: Message, wanted: Message) =>
    ['route', 'key', 'origin'].every((field) => other[field] === wanted[field])
  const follow = (delivery: Hop) => sourcesOf(design, history, sendingOf(delivery))
  // A fill follows the response that it stores.
  const followFill = (fill: Hop) => {
    const stored = delivered.findLast(
      (reply) =>
        reply.index < fill.index &&
        reply.to === fill.from &&
        reply.message.result === 'done' &&
        reply.message.request === fill.message.request &&
        requestOf(reply).route === fill.message.route &&
        originsOf(design, componentAt(fill.to), fill.message).includes(componentAt(reply.from).id),
    )
    return follow(stored as Hop)
  }

  if (component.kind === 'database') return [[component.id, response]]
  if (message.result === 'hit' || message.isStale) {
    const isFill = (hop: Hop) => hop.to === from && hop.message.type === 'fill' && isSameEntry(hop.message, request)
    const isMiss = (hop: Hop) =>
      hop.from === from && hop.message.result === 'miss' && isSameEntry(requestOf(hop), request)
    const [hops, stores] = component.kind === 'cdn' ? [sent, isMiss] : [delivered, isFill]
    const stored = hops.findLast((hop) => hop.index < index && stores(hop))
    if (stored) return component.kind === 'cdn' ? sourcesOf(design, history, stored) : followFill(sendingOf(stored))
    const databases = originsOf(design, component, request).flatMap((id) => readable(design, id, `${request.route}`))
    return databases.map((database) => [database, null])
  }

  const calls = sent.filter((hop) => hop.message.type === 'request' && hop.message.parent === message.job)
  const lastCalls = new Map(calls.map((call) => [call.message.path, call]))
  return [...lastCalls.values()].flatMap((call) => {
    const reply = delivered.find(
      (hop) =>
        hop.index > call.index && hop.to === from && 'job' in hop.message && hop.message.call === call.message.call,
    )
    const isInTime = reply && reply.index < Math.min(index, timeoutOf(call))
    if (isInTime && (reply.message.result === 'done' || reply.message.result === 'hit')) return follow(reply)
    if (componentAt(call.to).kind !== 'cache') return []
    // The step made no call after its lookup, so it shared another's.
    const endedAt = isInTime ? reply.index : timeoutOf(call)
    const fill = sent.find(
      (hop) =>
        hop.index > endedAt &&
        hop.from === from &&
        hop.message.type === 'fill' &&
        isSameEntry(hop.message, call.message),
    )
    return fill && fill.index < index ? followFill(fill) : []
  })
}

function callsOf(component: Component, route: string) {
  const steps = component.kind === 'service' ? (component.routes[route] ?? []) : []
  return steps.flatMap((step) => ('parallel' in step ? step.parallel : step)).filter((step) => 'call' in step)
}

/** The components whose responses an entry keeps. */
function originsOf({ components, connections }: Design, cache: Component, { route, origin }: Message): string[] {
  if (cache.kind === 'cdn') return connections.filter(({ from }) => from === cache.id).map(({ to }) => to)
  if (origin) return [`${origin}`]
  return components
    .flatMap((one) => callsOf(one, `${route}`))
    .flatMap((step) => (step.cache === cache.id ? step.call : []))
}

/** The databases that a read can reach from this component. */
function readable(design: Design, id: string, route: string): string[] {
  const component = design.components.find((one) => one.id === id) as Component
  if (component.kind === 'database') return [id]
  if (component.kind === 'gateway') return readable(design, component.routes[route] as string, route)
  if (component.kind === 'load-balancer')
    return design.connections.flatMap(({ from, to }) => (from === id ? readable(design, to, route) : []))
  return callsOf(component, route).flatMap((step) =>
    step.write ? [] : readable(design, step.call, step.route ?? route),
  )
}

interface Visit {
  readonly at: string
  readonly route: string
  readonly write: boolean
  /** The sum of the TTLs of the caches that will store its response. */
  readonly keptMs: number
}

/** Tries every way from a client to a database that gets writes, and adds up the TTLs on it and the database's lag. */
function longestKeptMs({ components, connections }: Design): number {
  const find = (id: string) => components.find((one) => one.id === id) as Component
  const ttlOf = (id: string) => (find(id) as { ttlMs: number }).ttlMs
  function nextOf(visit: Visit): Visit[] {
    const { at, route, write, keptMs } = visit
    const component = find(at)
    if (component.kind === 'gateway') return [component.routes[route] ?? []].flat().map((to) => ({ ...visit, at: to }))
    if (component.kind !== 'service' && component.kind !== 'worker') {
      const expiredMs = () => (component.kind === 'cdn' && meetsErrors(visit) ? (component.staleIfErrorMs ?? 0) : 0)
      const ownMs = component.kind === 'cdn' && !write ? component.ttlMs + expiredMs() : 0
      // What becomes of a message is in no response.
      const onward = component.kind === 'queue' ? { write: true, keptMs: 0 } : { keptMs: keptMs + ownMs }
      return connections.filter(({ from }) => from === at).map(({ to }) => ({ ...visit, ...onward, at: to }))
    }
    return (component.kind === 'worker' ? component.steps : (component.routes[route] ?? []))
      .filter(({ percent }) => percent !== 0)
      .flatMap((step) => ('parallel' in step ? step.parallel : step))
      .filter(({ percent }) => percent !== 0)
      .map((step) => {
        if ('publish' in step) return { ...visit, at: step.publish }
        const writes = step.write ?? (write && !step.cache)
        const ownMs = step.cache && !writes ? ttlOf(step.cache) : 0
        return { at: step.call, route: step.route ?? route, write: writes, keptMs: keptMs + ownMs }
      })
  }
  /** True if a component that this visit waits for, other than its own, fails some calls. */
  function meetsErrors(visit: Visit): boolean {
    const origins = connections.filter(({ from }) => from === visit.at).map(({ to }) => ({ ...visit, at: to }))
    const fails = (next: Visit): boolean =>
      ((find(next.at) as { errorPercent?: number }).errorPercent ?? 0) > 0 ||
      (find(next.at).kind !== 'queue' && nextOf(next).some(fails))
    return origins.some(fails)
  }
  const clients = components.filter((one) => one.kind === 'client')
  const isManual = clients.every(({ rate }) => rate === 0)
  const visits = new Map<string, Visit>()
  const add = (visit: Visit) => visits.set(JSON.stringify(visit), visit)
  for (const { id, rate, routes, writes } of clients)
    for (const [route, share] of Object.entries(routes))
      if (isManual || (rate > 0 && share > 0)) add({ at: id, route, write: writes.includes(route), keptMs: 0 })
  for (const visit of visits.values()) nextOf(visit).forEach(add)
  const all = [...visits.values()]
  const times = all.map(({ at, write, keptMs }) => {
    const database = find(at)
    const isWritten = all.some((other) => other.at === at && other.write)
    if (database.kind !== 'database' || write || !isWritten) return 0
    return keptMs + (database.replicas > 1 ? (database.lagMs ?? 0) : 0)
  })
  return Math.max(0, ...times)
}

/** A replicated database has a write if its log does. Any other has every write that it has acknowledged. */
function replayDisks(trace: readonly TraceEvent[]) {
  const nameOf = (write: unknown) => JSON.stringify(write, ['request', 'path'])
  const changes = new Map<string, { index: number; name: string | null }[]>()
  const takeovers: { index: number; node: string }[] = []
  const losses: { index: number; node: string }[] = []
  const change = (record: string, index: number, name: string | null) =>
    changes.set(record, [...(changes.get(record) ?? []), { index, name }])
  for (const [index, event] of trace.entries()) {
    if (event.type === 'disk.erased') for (const key of event.keys) change(`${event.node} ${key}`, index, null)
    if (event.type === 'disk.lost') losses.push({ index, node: event.node })
    if (event.type !== 'disk.written') continue
    if (event.key === 'takeover') takeovers.push({ index, node: event.node })
    else change(`${event.node} ${event.key}`, index, nameOf(event.value))
  }
  const isInLog = (node: string, index: number, { message }: Hop) =>
    changes.get(`${node} entry ${message.position}`)?.findLast((one) => one.index < index)?.name === nameOf(message)
  return {
    has: (read: Hop, write: Hop) =>
      write.message.position === undefined ? write.index < read.index : isInLog(read.from, read.index, write),
    /** The place in the trace at which the write is lost, if it is. `isReplica` tells the nodes of its database. */
    lostAt(write: Hop, isReplica: (node: string) => boolean): number {
      const loss =
        write.message.position === undefined
          ? losses.find(({ index, node }) => index > write.index && node === write.from)
          : takeovers.find(({ index, node }) => index > write.index && isReplica(node) && !isInLog(node, index, write))
      return loss?.index ?? Infinity
    },
  }
}
