import { preferenceList } from '../../../src/patterns/quorum-store/protocol/ring.ts'
import type { Json } from '../../../src/sim/json.ts'
import { pick } from '../../../src/sim/random.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { checkRegisterLinearizability, orderedCalls } from '../linearizability.ts'
import { type ClientCall, type CrossCheck, faultPeriods, type NaiveCheck, verdictOver } from '../naiveCheck.ts'
import { acknowledgedAt, isOlderThan, isPut, keyOf, readsAfterWrites } from '../staleReads.ts'

const readYourQuorum: NaiveCheck = ({ trace }) => {
  const calls = orderedCalls(trace)
  return verdictOver(readsAfterWrites(calls), ({ read, writes }) => writes.some((one) => isOlderThan(read, one, calls)))
}

/** The ids of the writes in a disk record: the versions of one key, or hints for several. */
function writesIn(record: Json | undefined): number[] {
  return Object.values(record ?? {})
    .flat()
    .map((version) => (version as { op: number }).op)
}

/** After each event, the writes that are durable on any disk. */
function durableWrites(trace: readonly TraceEvent[]): ReadonlySet<number>[] {
  const written = new Map<string, Json>()
  const durable = new Map<string, number[]>()
  let all = new Set<number>()
  return trace.map((event) => {
    if (event.type === 'disk.written') written.set(`${event.node}/${event.key}`, event.value)
    if (event.type !== 'disk.synced' && event.type !== 'disk.lost' && event.type !== 'disk.corrupted') return all
    for (const place of event.keys.map((key) => `${event.node}/${key}`))
      durable.set(place, event.type === 'disk.synced' ? writesIn(written.get(place)) : [])
    all = new Set([...durable.values()].flat())
    return all
  })
}

/** By write, the writes that its client had made or read before it, and everything that their writers had seen. */
function pastsOfWrites(trace: readonly TraceEvent[], calls: readonly ClientCall[]): Map<number, Set<number>> {
  const pasts = new Map<number, Set<number>>()
  const sessions = new Map<string, number[]>()
  for (const [position, event] of trace.entries()) {
    if (event.type === 'node.crashed') sessions.delete(event.node)
    if (event.type === 'operation.invoked') pasts.set(event.id, new Set(sessions.get(event.client)))
    if (event.type !== 'message.delivered' || !event.message.ok) continue
    const call = calls.find(({ id, end }) => id === event.message.id && position < end)
    const learned = !call ? [] : isPut(call) ? [call.id] : writesIn(event.message.versions)
    const known = [...(sessions.get(event.to) ?? []), ...learned.flatMap((id) => [id, ...(pasts.get(id) ?? [])])]
    sessions.set(event.to, [...new Set(known)])
  }
  return pasts
}

const ackedNotLost: NaiveCheck = ({ trace, settings }) => {
  const calls = orderedCalls(trace)
  const durable = durableWrites(trace)
  const pasts = pastsOfWrites(trace, calls)
  const mayReplace = (other: ClientCall, write: ClientCall) =>
    settings.conflict === 'lww' ? acknowledgedAt(other) > write.start : pasts.get(other.id)?.has(write.id)
  const writes = calls.filter(isPut)
  const acknowledged = writes.filter(({ outcome }) => outcome === 'ok')
  return verdictOver(acknowledged, (write) => {
    const keepers = writes.filter(
      (other) => other === write || (keyOf(other) === keyOf(write) && mayReplace(other, write)),
    )
    return [...new Set(durable.slice(write.end))].some((onDisk) => !keepers.some(({ id }) => onDisk.has(id)))
  })
}

/** What each replica holds at the end, rebuilt from its disk writes, and when a key last changed anywhere. */
function finalCopies(trace: readonly TraceEvent[]) {
  const memory = new Map<string, string>()
  const disk = new Map<string, string>()
  const changedAt = new Map<string, number>()
  for (const event of trace) {
    if (event.type === 'disk.written' && !event.key.startsWith('hints ')) {
      memory.set(`${event.node}/${event.key}`, String(writesIn(event.value)))
      changedAt.set(event.key, event.t)
    }
    if (event.type === 'disk.synced' || event.type === 'disk.lost' || event.type === 'disk.corrupted')
      for (const place of event.keys.map((key) => `${event.node}/${key}`))
        disk.set(place, event.type === 'disk.synced' ? (memory.get(place) ?? '') : '')
    if (event.type === 'node.restarted')
      for (const place of memory.keys())
        if (place.startsWith(`${event.node}/`)) memory.set(place, disk.get(place) ?? '')
  }
  return { memory, changedAt }
}

const replicasConverge: NaiveCheck = (finished) => {
  const { trace, settings, run } = finished
  const ring = Array.from({ length: Number(settings.replicas) }, (_, index) => `r${index + 1}`)
  const n = Math.min(Number(settings.N), ring.length)
  if (!trace.some(({ type }) => type === 'disk.written')) return 'untested'
  const lastFault = Math.max(0, ...faultPeriods(finished).map(({ to }) => to))
  const roundsMs = 2 * Number(settings.requestTimeout) + Math.max(2, 2 * n - 1) * Number(settings.antiEntropy)
  const longestUs = (roundsMs + 10 * (Number(settings.latency) + Number(settings.jitter)) + 2500) * US_PER_MS
  /** For how long the replicas of some key have been different and unchanged at `t`, counted from `since` at the earliest. */
  const stuckFor = (t: number, since: number) => {
    const { memory, changedAt } = finalCopies(trace.filter((event) => event.t <= t))
    const differs = (key: string) =>
      new Set(preferenceList(ring, key, n).map((node) => memory.get(`${node}/${key}`) ?? '')).size > 1
    return Math.max(0, ...[...changedAt].map(([key, at]) => (differs(key) ? t - Math.max(at, since) : 0)))
  }
  const instants = Array.from({ length: 40 }, (_, index) => (run.until * (index + 1)) / 40)
  const isSlowed = run.interventions.some(({ kind }) =>
    ['delay', 'delayMessage', 'reorder', 'slow', 'diskSlow'].includes(kind),
  )
  if (instants.some((t) => stuckFor(t, lastFault) > longestUs + (isSlowed ? 10_000_000 : 0))) return 'violated'
  const shortestUs = (2 * Number(settings.requestTimeout) + 2 * Number(settings.antiEntropy) + 2000) * US_PER_MS
  return instants.some((t) => stuckFor(t, 0) > shortestUs - run.until / 40) ? 'borderline' : 'held'
}

export const crossCheck: CrossCheck = {
  claims: {
    'read-your-quorum': readYourQuorum,
    linearizable: ({ trace }) => checkRegisterLinearizability(trace),
    'acked-not-lost': ackedNotLost,
    'replicas-converge': replicasConverge,
  },
  derived: {
    // The replicas that have nothing for a key that was written.
    'replicas-converge': ({ trace, settings }) => {
      const { memory, changedAt } = finalCopies(trace)
      const ring = Array.from({ length: Number(settings.replicas) }, (_, index) => `r${index + 1}`)
      const n = Math.min(Number(settings.N), ring.length)
      return [...changedAt.keys()].flatMap((key) =>
        preferenceList(ring, key, n).filter((node) => !memory.get(`${node}/${key}`)),
      )
    },
  },
  typedRequest: (random, { clients }) => {
    const key = pick(random, ['a', 'x', 'constructor', 'constructor'])
    const put = `put ${key}=${pick(random, ['1', '1', '2', 'red', 'true'])}`
    const request = pick(random, [put, put, put, `get key=${key}`, `get key=${key}`, 'get key=__proto__'])
    return `ask ${Number(clients) > 1 && random.chance(50) ? 'client2' : 'client'} ${request}`
  },
}
