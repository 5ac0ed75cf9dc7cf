// A fold that tracks where each message is and how many times it was processed, for the picture, captions and charts.

import type { FieldsOf } from '../../../pattern-parts/node/shownFields.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { NodeContext, TraceEvent } from '../../../sim/trace.ts'
import { consumerFields } from '../protocol/consumer.ts'
import { queueFields } from '../protocol/queue.ts'
import type { QueueTrace } from '../protocol/trace.ts'

const MAX_CHARGES = 12

interface Worker {
  /** The first message is being processed. */
  readonly messages: readonly number[]
  /** The message that it was processing when it last crashed. */
  readonly interrupted?: number | undefined
  /** The last message that it processed, if that was not its first delivery. */
  readonly redelivered?: number | undefined
  /** What went wrong with its latest attempt, if anything. */
  readonly setback?: 'ackIgnored' | 'failed' | undefined
}

/** Processing a message charges the customer's card. */
interface Charge {
  readonly message: number
  readonly receipt: number
  readonly isDuplicate: boolean
}

export interface Activity {
  readonly queue: FieldsOf<typeof queueFields>
  readonly workers: Readonly<Record<string, Worker>>
  readonly timesProcessed: PersistentMap<number>
  /** By message, the receipt of its latest delivery. The queue ignores any other. */
  readonly latestReceipts: PersistentMap<number>
  /** By consumer and message, the receipt of the latest delivery that arrived. */
  readonly heldReceipts: PersistentMap<number>
  /** The number of distinct messages processed, and the number of repetitions. */
  readonly processed: number
  readonly duplicates: number
  readonly latestCharges: readonly Charge[]
  /** The unprocessed messages of which a delivery came to nothing. Without acknowledgements, they are lost. */
  readonly undone: SortedMap<true>
}

export const timesProcessed = (activity: Activity, message: number) =>
  lookUp(activity.timesProcessed, String(message)) ?? 0

export const latestReceipt = ({ latestReceipts }: Activity, message: number) =>
  lookUp(latestReceipts, String(message)) ?? 0

export const heldReceipt = ({ heldReceipts }: Activity, worker: string, message: number) =>
  lookUp(heldReceipts, `${worker} ${message}`) ?? 0

/** The consumers that hold the message, even if their lease has expired. */
export const workersOn = ({ workers }: Activity, message: number) =>
  Object.keys(workers).filter((id) => workers[id]?.messages.includes(message))

export const activityFold: TraceFold<Activity, QueueTrace> = {
  start: {
    queue: { waiting: [], handedOut: {}, setAside: [] },
    workers: {},
    timesProcessed: EMPTY,
    latestReceipts: EMPTY,
    heldReceipts: EMPTY,
    processed: 0,
    duplicates: 0,
    latestCharges: [],
    undone: SortedMap.EMPTY,
  },
  next,
}

function next(activity: Activity, event: TraceEvent<QueueTrace>): Activity {
  switch (event.type) {
    case 'node.crashed': {
      if (event.node === 'queue') return activity
      const held = activity.workers[event.node]?.messages ?? []
      const workers = { ...activity.workers, [event.node]: { messages: [], interrupted: held[0] } }
      return held.reduce(markUndone, { ...activity, workers })
    }
    case 'message.dropped':
      return event.message.type === 'message' ? markUndone(activity, event.message.message) : activity
    case 'message.sent': {
      if (event.message.type !== 'message') return activity
      const { message, receipt } = event.message
      return { ...activity, latestReceipts: put(activity.latestReceipts, String(message), receipt) }
    }
    case 'message.delivered': {
      if (event.message.type !== 'message' && event.message.type !== 'delete') return activity
      const { type, message, receipt } = event.message
      if (type === 'message')
        return { ...activity, heldReceipts: put(activity.heldReceipts, `${event.to} ${message}`, receipt) }
      const isValid = latestReceipt(activity, message) === receipt && !activity.queue.setAside.includes(message)
      return updateWorker(activity, event.from, { setback: isValid ? undefined : 'ackIgnored' })
    }
    case 'node.context':
      return event.node === 'queue'
        ? { ...activity, queue: { ...activity.queue, ...queueFields.changedBy(event) } }
        : recordWork(activity, event)
    default:
      return activity
  }
}

function markUndone(activity: Activity, message: number | undefined): Activity {
  if (message === undefined || timesProcessed(activity, message) > 0) return activity
  return { ...activity, undone: activity.undone.set(message, true) }
}

function updateWorker(activity: Activity, id: string, change: Partial<Worker>): Activity {
  return { ...activity, workers: { ...activity.workers, [id]: { messages: [], ...activity.workers[id], ...change } } }
}

function recordWork(before: Activity, event: NodeContext): Activity {
  const { node } = event
  const { holds, done, failed = 0 } = consumerFields.changedBy(event)
  if (!holds) return before
  const message = done === undefined ? undefined : before.workers[node]?.messages[0]
  const activity = updateWorker(before, node, {
    messages: holds,
    ...(failed > 0 && { setback: 'failed' }),
    ...(message !== undefined && {
      setback: undefined,
      redelivered: heldReceipt(before, node, message) > 1 ? message : undefined,
    }),
  })
  if (message === undefined) return failed > 0 ? markUndone(activity, before.workers[node]?.messages[0]) : activity
  const times = timesProcessed(activity, message)
  const charge = { message, receipt: heldReceipt(activity, node, message), isDuplicate: times > 0 }
  return {
    ...activity,
    timesProcessed: put(activity.timesProcessed, String(message), times + 1),
    undone: activity.undone.delete(message),
    latestCharges: [...activity.latestCharges, charge].slice(-MAX_CHARGES),
    ...(times === 0 ? { processed: activity.processed + 1 } : { duplicates: activity.duplicates + 1 }),
  }
}
