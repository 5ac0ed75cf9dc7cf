// Naive checks of the partitioned log's claims, each computed from the whole trace.
import { ids } from '../../../src/pattern-parts/topologies.ts'
import type { Write } from '../../../src/patterns/partitioned-log/protocol/messages.ts'
import { pick } from '../../../src/sim/random.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import type { MessageSent, TraceEvent } from '../../../src/sim/trace.ts'
import { checkWaitsFinish, type Wait } from '../backlog.ts'
import {
  type CrossCheck,
  clientCalls,
  eventsOf,
  type FinishedRun,
  faultPeriods,
  type NaiveCheck,
} from '../naiveCheck.ts'

const sentOf = (trace: readonly TraceEvent[], type: string) =>
  eventsOf(trace, 'message.sent').filter(({ message }) => message.type === type)

interface LeaderEpoch {
  readonly leader: string
  readonly t: number
  readonly partition: number
  readonly epoch: number
  /** The leader's log when it took over: its bounds, and the epoch of each range of offsets. */
  readonly start: number
  readonly from: number
  readonly epochs: readonly (readonly [epoch: number, offset: number])[]
}

function leaderEpochsOf(trace: readonly TraceEvent[]): LeaderEpoch[] {
  const shown = eventsOf(trace, 'node.context').flatMap(({ changes, t }) =>
    Object.entries(changes).flatMap(([field, value]) => {
      const partition = Number(field.slice('role'.length))
      return Object(value).role === 'leader'
        ? [{ t, partition, start: Object(changes[`log${partition}`]).start ?? 0, ...Object(value) }]
        : []
    }),
  )
  return shown.filter(
    (leadership, at) =>
      !shown
        .slice(0, at)
        .some((earlier) => earlier.partition === leadership.partition && earlier.epoch >= leadership.epoch),
  )
}

const ackedNotLost: NaiveCheck = (finished) => {
  const { trace, settings } = finished
  const leaderEpochs = leaderEpochsOf(trace)
  const faults = faultPeriods(finished).map(({ fault }) => fault.kind)
  if (settings.acks === '0') {
    const count = (events: readonly { readonly message: object }[], batch: object) =>
      events.filter(({ message }) => JSON.stringify(message) === JSON.stringify(batch)).length
    const dropped = eventsOf(trace, 'message.dropped').filter(({ message }) => message.type === 'PRODUCE')
    const duplicates = eventsOf(trace, 'message.duplicated').filter(({ message }) => message.type === 'PRODUCE')
    if (dropped.some(({ message }) => count(dropped, message) > count(duplicates, message))) return 'violated'
    // Without acknowledgements, the trace does not say which records a replaced leader had appended.
    return leaderEpochs.some(({ epoch }) => epoch > 0) || faults.includes('crash') ? 'borderline' : 'untested'
  }
  const acks = eventsOf(trace, 'message.delivered').filter(
    ({ message }) => message.type === 'PRODUCE_ACK' && Number(message.offset) >= 0,
  )
  const sentAt = new Map(sentOf(trace, 'PRODUCE_ACK').map(({ id, t }) => [id, t]))
  const cases = acks.flatMap(({ id, t, from, message: { partition, offset, count, epoch } }) => {
    const own = leaderEpochs.filter((leadership) => leadership.partition === partition)
    // A leader can acknowledge a record of an earlier epoch, which leaders in between did not need to have.
    const acknowledging = own.findLast(
      (leadership) => leadership.leader === from && leadership.t <= (sentAt.get(id) ?? t),
    )
    const later = own.filter((leadership) => leadership.epoch > (acknowledging?.epoch ?? Number(epoch)))
    return later.map((leadership) => ({ leadership, epoch, last: Number(offset) + Number(count) - 1 }))
  })
  const isLost = ({ leadership, epoch, last }: (typeof cases)[number]) =>
    last >= leadership.from ||
    (last >= leadership.start && leadership.epochs.findLast(([, first]) => first <= last)?.[0] !== epoch)
  if (cases.some(isLost)) return 'violated'
  const mayLackStart = faults.includes('diskLose') || faults.includes('diskCorrupt')
  if (mayLackStart && cases.some(({ leadership }) => leadership.start > 0)) return 'borderline'
  return cases.length > 0 ? 'held' : 'untested'
}

const orderPerKey: NaiveCheck = ({ trace }) => {
  const calls = new Map(clientCalls(trace).map((call) => [call.id, call]))
  const streams = new Map<string, { id: number; position: string }[]>()
  for (const { message } of eventsOf(trace, 'message.sent')) {
    if (message.type !== 'WRITE') continue
    const { group, partition, offset, records } = message as Write
    for (const [at, { id }] of records.entries()) {
      const { client, operation } = calls.get(id) ?? {}
      const name = `${group} ${client} ${operation?.key}`
      if (operation?.key !== undefined)
        streams.set(name, [...(streams.get(name) ?? []), { id, position: `${partition} ${offset + at}` }])
    }
  }
  const isSorted = (ids: readonly number[]) => ids.every((id, at) => id >= (ids[at - 1] ?? 0))
  const all = [...streams.values()]
  const firsts = all.map((stream) => [...new Set(stream.map(({ id }) => id))])
  if (!firsts.every(isSorted)) return 'violated'
  // A record that is in the log twice breaks the order, unless the log was truncated in between.
  const copies = all.map((stream) => [...new Map(stream.map(({ id, position }) => [`${id} ${position}`, id])).values()])
  if (!copies.every(isSorted)) return leaderEpochsOf(trace).some(({ epoch }) => epoch > 0) ? 'borderline' : 'violated'
  return firsts.some((ids) => ids.length > 1) ? 'held' : 'untested'
}

const oneConsumerPerPartition: NaiveCheck = ({ trace, settings }) => {
  const sent = eventsOf(trace, 'message.sent')
  const groupOf = (consumer: string) => Math.ceil(Number(consumer.slice(1)) / Number(settings.consumers))
  const assignments = sent.flatMap(({ message, to }, at) =>
    message.type === 'ASSIGNMENT'
      ? Object.keys(Object(message.offsets)).map((partition) => ({ at, to, partition, generation: message.generation }))
      : [],
  )
  const partitionsIn = ({ from, message }: MessageSent) => {
    if (message.type === 'OFFSET_COMMIT_RESPONSE' && !message.error) return Object.keys(Object(message.offsets))
    if (message.type === 'FETCH' && from.startsWith('c')) return Object.keys(Object(message.partitions))
    return message.type === 'WRITE' ? [String(message.partition)] : []
  }
  const lastAssignment = (before: number, consumer: string, partition: string) =>
    assignments.findLast(
      (assignment) =>
        assignment.at < before && assignment.partition === partition && groupOf(assignment.to) === groupOf(consumer),
    )
  const hasNonOwnerActivity = sent.some((event, at) => {
    const consumer = event.from === 'controller' ? event.to : event.from
    return partitionsIn(event).some((partition) => lastAssignment(at, consumer, partition)?.to !== consumer)
  })
  const moves = assignments.flatMap((assignment) => {
    const previous = lastAssignment(assignment.at, assignment.to, assignment.partition)
    return previous && previous.to !== assignment.to ? [previous.generation === assignment.generation] : []
  })
  if (hasNonOwnerActivity || moves.includes(true)) return 'violated'
  return moves.length > 0 ? 'held' : 'untested'
}

/** A group's lag, and the sum of its committed offsets, after every change. */
function lagsOf({ trace }: Pick<FinishedRun, 'trace'>, group: string) {
  const ends = new Map<string, number>()
  const offsets = new Map<string, number>()
  const epochs = new Map<string, number>()
  return eventsOf(trace, 'node.context').flatMap(({ node, changes, t }) => {
    if (!/^(b\d|controller)/.test(node)) return []
    for (const [field, value] of Object.entries(changes)) {
      if (Object(value).role === 'leader') epochs.set(`${node} ${field.slice(4)}`, Object(value).epoch)
      if (field.startsWith(`${group}.`)) offsets.set(field.slice(group.length + 1), Number(value))
    }
    for (const [field, value] of Object.entries(changes)) {
      const partition = field.slice('log'.length)
      const newest = Math.max(...[...epochs].flatMap(([key, epoch]) => (key.endsWith(` ${partition}`) ? [epoch] : [])))
      if ('hw' in Object(value) && epochs.get(`${node} ${partition}`) === newest) ends.set(partition, Object(value).hw)
    }
    const gaps = [...ends].map(([partition, end]) => end - (offsets.get(partition) ?? 0))
    const lag = gaps.reduce((sum, gap) => sum + Math.max(0, gap), 0)
    return [
      {
        t,
        lag,
        isAhead: gaps.some((gap) => gap < 0),
        committed: [...offsets.values()].reduce((sum, offset) => sum + offset, 0),
      },
    ]
  })
}

const lagDrains: NaiveCheck = (finished) => {
  const { settings, run, trace } = finished
  const setting = (id: string) => Number(settings[id])
  const pollMs = setting('heartbeatInterval') + setting('fetchMaxWait')
  const cycleMs =
    pollMs + 10 * (setting('latency') + 4 * setting('jitter')) + setting('maxPollRecords') * setting('processingTime')
  const normalLagOver = (ms: number) => Math.ceil((2 * setting('requestRate') * ms) / 1000) + 2 * setting('partitions')
  const shortMs = 2000 + 4 * setting('heartbeatInterval') + 2 * setting('requestTimeout') + 2 * pollMs
  const periods = faultPeriods(finished)
  const graceMs =
    periods.length > 0
      ? Math.min(60_000, shortMs + 2 * setting('sessionTimeout') + setting('replicaLagTimeMax') + 2 * cycleMs)
      : 0
  const settledUs = Math.max(0, ...periods.map(({ to }) => to + graceMs * US_PER_MS))
  const longUs = Math.max(graceMs, shortMs + 4 * cycleMs) * US_PER_MS
  const hasLeft = eventsOf(trace, 'node.state').some(({ state }) => state === 'away')

  const waits: Wait[] = []
  for (let group = 1; group <= setting('groups'); group++) {
    const lags = lagsOf(finished, `g${group}`)
    const neverImproves = lags.some(
      ({ t, lag }, at) =>
        t >= settledUs &&
        t + longUs < run.until &&
        lag > normalLagOver(cycleMs) &&
        lags.slice(at).every((later) => later.lag >= lag),
    )
    if (neverImproves && !hasLeft) return 'violated'
    for (const [at, { t, lag, isAhead, committed }] of lags.entries()) {
      if (lag === 0 && !isAhead) continue
      const end = lags.find(
        (later, index) =>
          index > at &&
          !later.isAhead &&
          later.lag <= normalLagOver(pollMs) &&
          (later.committed > committed || later.lag === 0),
      )
      waits.push({ from: t, to: end?.t ?? Number.POSITIVE_INFINITY })
    }
  }
  const verdict = checkWaitsFinish(finished, waits, { shortMs, longMs: Number.POSITIVE_INFINITY })
  return verdict === 'untested' && sentOf(trace, 'OFFSET_COMMIT').length > 0 ? 'held' : verdict
}

export const crossCheck: CrossCheck = {
  claims: {
    'acked-not-lost': ackedNotLost,
    'order-per-key': orderPerKey,
    'one-consumer-per-partition': oneConsumerPerPartition,
    'lag-drains': lagDrains,
  },
  derived: {
    'acked-not-lost': ({ cited }) => [
      ...cited('message.delivered').map(({ message }) => Number(message.offset) + Number(message.count) - 1),
      ...cited('node.context').flatMap(({ changes }) => Object.values(changes).map((log) => Object(log).end - 1)),
    ],
    'lag-drains': ({ trace, event, settings }) => {
      const lagsAtEndOf = (events: readonly TraceEvent[]) =>
        ids('g', Number(settings.groups)).map((group) => lagsOf({ trace: events }, group).at(-1)?.lag ?? 0)
      return [...lagsAtEndOf(trace.slice(0, Number(event.evidence[0]) + 1)), ...lagsAtEndOf(trace)]
    },
  },
  typedRequest: (random, { producers }) => {
    const key = pick(random, ['', 'key=k1', 'key=k1', 'key=7', 'key=constructor', 'key=__proto__'])
    return `ask p${random.int(1, Number(producers))} send ${key} ${pick(random, ['', 'value=1', 'value=text'])}`
  },
}
