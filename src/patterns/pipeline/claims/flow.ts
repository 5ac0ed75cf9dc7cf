// A fold that tracks the orders in the pipeline, for the claims, the captions, the metrics and the picture.

import { withoutKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { DiskKeys, MessageSent, TraceEvent } from '../../../sim/trace.ts'
import { queueBefore } from '../protocol/stages.ts'
import type { PipelineTrace } from '../protocol/trace.ts'
import { workerFields } from '../protocol/worker.ts'

/** An order that the first queue has stored: when, in µs, and in which trace event. */
interface Stored {
  readonly call: number
  readonly t: number
  readonly id: number
}

export interface Flow {
  /** The unfinished orders, by the trace event that stored them, so the oldest comes first. */
  readonly inProgress: SortedMap<Stored>
  /** By order, its key in `inProgress`. Finished orders stay, so that a duplicate does not count as a new order. */
  readonly stored: SortedMap<number>
  readonly done: number
  /** By worker, the order that it is processing. */
  readonly orderOf: Readonly<Record<string, number>>
  /** The unfinished orders whose worker has crashed. */
  readonly interrupted: readonly { readonly call: number; readonly worker: string }[]
}

const FIRST = queueBefore('address')
const LAST = queueBefore('invoice')

export const flowFold: TraceFold<Flow, PipelineTrace> = {
  start: { inProgress: SortedMap.EMPTY, stored: SortedMap.EMPTY, done: 0, orderOf: {}, interrupted: [] },
  next: (before, event, id) => {
    switch (event.type) {
      case 'disk.synced':
        return event.node === FIRST ? recordStored(before, event, id) : before
      case 'message.sent':
        return recordFinished(before, event)
      case 'node.context': {
        const { order } = workerFields.changedBy(event)
        if (order === undefined) return before
        const others = withoutKey(before.orderOf, event.node)
        return { ...before, orderOf: order === null ? others : { ...others, [event.node]: order } }
      }
      case 'node.crashed': {
        const { node: worker } = event
        const call = before.orderOf[worker]
        if (call === undefined) return before
        const interrupted = findInProgress(before, call)
          ? [...before.interrupted, { call, worker }]
          : before.interrupted
        return { ...before, orderOf: withoutKey(before.orderOf, worker), interrupted }
      }
      default:
        return before
    }
  },
}

/** A queue syncs its disk for one order at a time. */
function recordStored(before: Flow, { keys, t }: DiskKeys, id: number): Flow {
  const call = Number(keys[0])
  if (before.stored.has(call)) return before
  return { ...before, inProgress: before.inProgress.set(id, { call, t, id }), stored: before.stored.set(call, id) }
}

export function findInProgress({ inProgress, stored }: Flow, call: number | null): Stored | undefined {
  return call === null ? undefined : inProgress.get(stored.get(call) ?? -1)
}

function recordFinished(before: Flow, event: MessageSent<PipelineTrace>): Flow {
  const order = findInProgress(before, finishedOrder(event))
  if (!order) return before
  const interrupted = before.interrupted.filter(({ call }) => call !== order.call)
  return { ...before, inProgress: before.inProgress.delete(order.id), done: before.done + 1, interrupted }
}

/** The order that this event acknowledges in the last stage, if any. */
export function finishedOrder(event: TraceEvent<PipelineTrace>): number | null {
  return event.type === 'message.sent' && event.to === LAST && event.message.type === 'next' ? event.message.done : null
}
