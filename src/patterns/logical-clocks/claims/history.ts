// The events of a run and their true happens-before relation, which follows from the messages alone, whatever the
// timestamps say.

import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { type ClockSettings, nodesOf } from '../parameters.ts'
import { clockRecord } from '../protocol/process.ts'
import { increment, isSmaller, merge, type Timestamp, type Vector, zeroVector } from '../protocol/timestamps.ts'
import { nameAt } from './names.ts'

export interface ClockEvent {
  /** The id of the trace event that the node was handling. */
  readonly id: number
  /** In µs. */
  readonly t: number
  /** The event's position among the events of all nodes, from 0. */
  readonly position: number
  /** The index of its node. */
  readonly lane: number
  readonly timestamp: Timestamp
  /** For each node, how many of its events are this one or happened before it. */
  readonly past: Vector
  /** Only a receive event has one. */
  readonly send: ClockEvent | undefined
}

export interface History {
  /** For each node, its events in order, with keys from 0. */
  readonly lanes: readonly SortedMap<ClockEvent>[]
  readonly latest: ClockEvent | undefined
  /** The send event of each message, by message id. */
  readonly sends: SortedMap<ClockEvent>
  /** The send event of each message that has arrived, by the trace id of its arrival. */
  readonly arrivals: SortedMap<ClockEvent | undefined>
  /** For each node, the last timestamp that it wrote to disk. */
  readonly written: readonly Timestamp[]
}

export function historyFold(settings: ClockSettings, variant: string): TraceFold<History> {
  const nodes = nodesOf(settings)

  function addEvent(history: History, lane: number, { t, cause: id = 0 }: TraceEvent<TraceTypes>): History {
    const events = history.lanes[lane] as SortedMap<ClockEvent>
    const send = history.arrivals.get(id)
    const own = events.last()?.value.past ?? zeroVector(nodes.length)
    const past = increment(send ? merge(own, send.past) : own, lane)
    const position = (history.latest?.position ?? -1) + 1
    const latest = { id, t, position, lane, timestamp: history.written[lane] ?? 0, past, send }
    return { ...history, latest, lanes: history.lanes.with(lane, events.push(latest)) }
  }

  const lanes = nodes.map(() => SortedMap.EMPTY)
  return {
    start: { lanes, latest: undefined, sends: SortedMap.EMPTY, arrivals: SortedMap.EMPTY, written: nodes.map(() => 0) },
    next: (history, event, id) => {
      const { sends, arrivals, written, latest } = history
      switch (event.type) {
        case 'message.sent':
        case 'message.duplicated': {
          const send = event.type === 'message.sent' ? latest : sends.get(event.of)
          return send ? { ...history, sends: sends.set(event.id, send) } : history
        }
        case 'message.delivered':
          return { ...history, arrivals: arrivals.set(id, sends.get(event.id)) }
        case 'disk.written': {
          const lane = nodes.indexOf(event.node)
          const after = { ...history, written: written.with(lane, clockRecord.writtenBy(event) ?? 0) }
          // With a logical clock, the event counts only once it is synced, because a crash could still undo it.
          return variant === 'wallClock' ? addEvent(after, lane, event) : after
        }
        case 'disk.synced':
          return addEvent(history, nodes.indexOf(event.node), event)
        default:
          return history
      }
    },
  }
}

export const happenedBefore = (a: ClockEvent, b: ClockEvent) => isSmaller(a.past, b.past)

/** The event that a step of the fold added, if it is a local or send event. */
export const newOperation = (before: History, { latest }: History) =>
  latest !== before.latest && !latest?.send ? latest : undefined

/** A test of two events, of which `a` was recorded first. */
export type PairTest = (a: ClockEvent, b: ClockEvent) => boolean

export const breaksClockCondition: PairTest = (a, b) => happenedBefore(a, b) && !isSmaller(a.timestamp, b.timestamp)

export const breaksConverse: PairTest = (a, b) =>
  isSmaller(b.timestamp, a.timestamp) || (isSmaller(a.timestamp, b.timestamp) && !happenedBefore(a, b))

/** The events are concurrent, but their timestamps suggest an order. */
export const seemOrdered: PairTest = (a, b) => breaksConverse(a, b) && !happenedBefore(a, b) && !happenedBefore(b, a)

/**
 * Finds an earlier local or send event that passes the test together with `event`. On each node, the search stops at
 * the first one that both happened before `event` and has a smaller timestamp. By transitivity, anything older can
 * only break a condition if it already did with that one.
 */
export function findEarlier({ lanes }: History, event: ClockEvent, test: PairTest): ClockEvent | undefined {
  for (const events of lanes) {
    for (let key = events.size - 1; key >= 0; key--) {
      const other = events.get(key) as ClockEvent
      if (other.send || other === event) continue
      if (test(other, event)) return other
      if (happenedBefore(other, event) && isSmaller(other.timestamp, event.timestamp)) break
    }
  }
  return undefined
}

export const eventName = ({ position }: ClockEvent) => nameAt(position)
