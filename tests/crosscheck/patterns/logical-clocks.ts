// Naive checks of the logical-clocks claims. They build happens-before as explicit sets, and compare every pair.
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import type { TraceEvent, Untyped } from '../../../src/sim/trace.ts'
import type { Violation } from '../../../src/sim/violation.ts'
import {
  type CrossCheck,
  eventsOf,
  type FinishedRun,
  faultPeriods,
  isFaultFree,
  type NaiveCheck,
  verdictOver,
} from '../naiveCheck.ts'

interface Stamped {
  readonly id: number
  readonly timestamp: readonly number[]
  /** The operations that happened before this one. */
  readonly past: ReadonlySet<number>
}

/** A node handles its requests and messages in order of arrival, and loses those that are waiting when it crashes. */
function stampedOperations({ trace, run }: FinishedRun): Stamped[] {
  const inboxes = new Map<string, { operation?: number; past?: ReadonlySet<number> | undefined }[]>()
  const known = new Map<string, ReadonlySet<number>>()
  const carried = new Map<number, ReadonlySet<number> | undefined>()
  const operations: Stamped[] = []
  const inboxOf = (node: string) => inboxes.get(node) ?? (inboxes.set(node, []).get(node) as [])
  const handled = run.variant === 'wallClock' ? 'disk.written' : 'disk.synced'
  for (const event of trace) {
    if (event.type === 'operation.invoked') inboxOf(event.client).push({ operation: event.id })
    if (event.type === 'message.delivered') inboxOf(event.to).push({ past: carried.get(event.id) })
    if (event.type === 'node.crashed') inboxes.delete(event.node)
    if (event.type === 'message.sent') carried.set(event.id, known.get(event.from))
    if (event.type === 'message.duplicated') carried.set(event.id, carried.get(event.of))
    if (event.type === handled && 'node' in event) {
      const { operation, past = [] } = inboxOf(event.node).shift() ?? {}
      const own = operation === undefined ? [] : [operation]
      known.set(event.node, new Set([...(known.get(event.node) ?? []), ...past, ...own]))
    }
    if (event.type !== 'operation.completed') continue
    if (event.outcome === 'fail') inboxOf(event.client).shift()
    const timestamp = [event.value].flat() as number[]
    const past = known.get(event.client) ?? new Set<number>()
    if (event.outcome === 'ok') operations.push({ id: event.id, timestamp, past })
  }
  return operations
}

const pairsOf = <T>(items: readonly T[]) => items.flatMap((a) => items.flatMap((b) => (a === b ? [] : [{ a, b }])))

const isLess = ({ timestamp: a }: Stamped, { timestamp: b }: Stamped) =>
  String(a) !== String(b) && a.every((count, index) => count <= Number(b[index]))

const clockCondition: NaiveCheck = (finished) =>
  verdictOver(
    pairsOf(stampedOperations(finished)).filter(({ a, b }) => b.past.has(a.id)),
    ({ a, b }) => !isLess(a, b),
  )

const strongClockCondition: NaiveCheck = (finished) =>
  verdictOver(pairsOf(stampedOperations(finished)), ({ a, b }) => isLess(a, b) && !b.past.has(a.id))

/** The ids of the broadcasts that a node delivered, in order. */
function deliveredBy(trace: readonly TraceEvent[], node: string): number[] {
  const writes = eventsOf(trace, 'disk.written').filter((event) => event.node === node)
  return [...new Set(writes.map(({ value }) => (value as { id: number }).id))]
}

const nodesIn = ({ settings }: FinishedRun) => Array.from({ length: Number(settings.nodes) }, (_, at) => `n${at + 1}`)

const broadcastsIn = (trace: readonly TraceEvent[]) =>
  eventsOf(trace, 'operation.completed').filter(({ outcome }) => outcome === 'ok')

const causalOrder: NaiveCheck = (finished) => {
  const { trace } = finished
  const orders = nodesIn(finished).map((node) => deliveredBy(trace, node))
  const cases = broadcastsIn(trace).flatMap((broadcast) => {
    const before = trace.slice(0, trace.indexOf(broadcast))
    const sent = broadcastsIn(before).flatMap(({ client, id }) => (client === broadcast.client ? [id] : []))
    const causes = [...sent, ...deliveredBy(before, broadcast.client)]
    return orders
      .filter((order) => causes.length > 0 && order.includes(broadcast.id))
      .map((order) => ({ causes, earlier: order.slice(0, order.indexOf(broadcast.id)) }))
  })
  return verdictOver(cases, ({ causes, earlier }) => causes.some((cause) => !earlier.includes(cause)))
}

const totalOrder: NaiveCheck = (finished) => {
  const cases = pairsOf(nodesIn(finished).map((node) => deliveredBy(finished.trace, node)))
    .map(({ a, b }) => ({ a: a.filter((id) => b.includes(id)), b: b.filter((id) => a.includes(id)) }))
    .filter(({ a }) => a.length > 1)
  return verdictOver(cases, ({ a, b }) => String(a) !== String(b))
}

const WITHIN_US = 2 * US_PER_S

const eventualDelivery: NaiveCheck = (finished) => {
  const { trace, run } = finished
  const writes = eventsOf(trace, 'disk.written')
  const waits = broadcastsIn(trace).map(({ id, t }) => {
    const deliveredAt = (node: string) =>
      writes.find((write) => write.node === node && (write.value as { id: number }).id === id)?.t ?? run.until
    return { from: t, to: Math.max(...nodesIn(finished).map(deliveredAt)) }
  })
  if (waits.length === 0) return 'untested'
  const late = waits.filter(({ from, to }) => to - from >= WITHIN_US)
  const faults = faultPeriods(finished)
  // Delayed messages and work outlast their fault, so a violation is certain only after a longer calm.
  const wasCalm = (from: number, to: number) => to - from > WITHIN_US && isFaultFree(faults, to - 2 * WITHIN_US, to)
  if (late.some(({ from, to }) => wasCalm(from, to))) return 'violated'
  const lasting = faults.filter(({ fault }) => !['skew', 'drift', 'duplicate', 'traffic'].includes(fault.kind))
  const starts = (from: number) => [from, ...lasting.map(({ to }) => to + 1).filter((t) => t > from)]
  const mayBeLate = ({ from, to }: { from: number; to: number }) =>
    starts(from).some((t) => t + WITHIN_US <= to + 1 && isFaultFree(lasting, t, t + WITHIN_US - 2))
  return late.some(mayBeLate) ? 'borderline' : 'held'
}

/** Events are named A to Z, then A1 to Z1, and so on. These are the numbers in the names of the two cited events. */
function numbersInNames({ all, variant, event }: Violation): number[] {
  const events = all(variant === 'wallClock' ? 'disk.written' : 'disk.synced')
  return event.evidence.map((id) => Math.floor(events.findIndex(({ cause }) => cause === id) / 26))
}

/** Broadcasts of the same value are numbered: A, A#2, A#3. */
function numbersInLabels({ all }: Violation<Settings, Untyped>): number[] {
  const sent = all('message.sent').filter(({ message }) => message.type === 'Broadcast')
  const values = [...new Map(sent.map(({ message }) => [message.id, message.value])).values()]
  return values.map((value, index) => values.slice(0, index + 1).filter((other) => other === value).length)
}

export const crossCheck: CrossCheck = {
  claims: {
    'clock-condition': clockCondition,
    'strong-clock-condition': strongClockCondition,
    'causal-order': causalOrder,
    'total-order': totalOrder,
    'eventual-delivery': eventualDelivery,
  },
  derived: {
    'clock-condition': numbersInNames,
    'strong-clock-condition': numbersInNames,
    'causal-order': numbersInLabels,
    'total-order': numbersInLabels,
    'eventual-delivery': numbersInLabels,
  },
  typedRequest: (random, { nodes }, variant) => {
    const node = () => `n${random.int(1, Number(nodes))}`
    if (variant.endsWith('Broadcast')) return `ask ${node()} broadcast value=${random.chance(50) ? 'A' : 'B'}`
    return random.chance(30) ? `ask ${node()} local` : `ask ${node()} send to=${node()}`
  },
}
