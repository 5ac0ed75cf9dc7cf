// A fold that tracks which jobs each server (roles/server.ts) is running or has queued, and which of them a client
// (roles/client.ts) still waits for. Pictures, charts and captions use it. A server shows only counts, so the fold
// infers the jobs from its messages. A job is identified by its `call` and its `attempt`.

import { EMPTY, lookUp, type PersistentMap, put, without } from '../../sim/persistentMap.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { withKey } from '../node/records.ts'
import { timerReader } from '../node/timers.ts'
import type { ClientTimer } from '../roles/client.ts'
import type { CallHeader } from '../roles/messages.ts'
import { serverFields } from '../roles/server.ts'

/** A message without a header belongs to no job. */
interface JobTrace extends TraceTypes {
  readonly message: { readonly type: string } & Partial<CallHeader>
}

export interface Job {
  readonly call: number
  /** Numbered from 1. */
  readonly attempt: number
}

interface ServerLoad {
  readonly running: readonly Job[]
  /** The waiting jobs, in arrival order. */
  readonly queue: readonly Job[]
  /** The counts that the server itself reports in its displayed fields. */
  readonly shown: { readonly working: number; readonly queue: number }
}

/** An open request: when the client sent each attempt, and when each was answered or timed out, in µs. */
export interface OpenRequest {
  readonly client: string
  readonly sentAt: readonly number[]
  readonly endedAt: readonly number[]
}

export interface Jobs {
  readonly byServer: Readonly<Record<string, ServerLoad>>
  /** The requests that clients have not completed yet, by call id. */
  readonly open: PersistentMap<OpenRequest>
}

/** Learners' clients call their timeout `attemptTimeout`. */
const timers = timerReader<ClientTimer | ClientTimer<'attemptTimeout'>>()

const IDLE: ServerLoad = { running: [], queue: [], shown: { working: 0, queue: 0 } }

export const loadOf = ({ byServer }: Jobs, server: string): ServerLoad => byServer[server] ?? IDLE

export const jobOf = ({ call = Number.NaN, attempt = 1 }: JobTrace['message']): Job => ({ call, attempt })

/** True if the job's client is still waiting for the response. */
export function isAwaited({ open }: Jobs, { call, attempt }: Job): boolean {
  const request = lookUp(open, String(call))
  return request !== undefined && attempt > request.endedAt.length
}

export function serverJobsFold(...servers: readonly string[]): TraceFold<Jobs, JobTrace> {
  return {
    start: { byServer: Object.fromEntries(servers.map((id) => [id, IDLE])), open: EMPTY },
    next: (jobs, event) => {
      const open = nextOpen(jobs.open, event)
      const node = nodeOf(event)
      const load = jobs.byServer[node]
      const updatedLoad = load && nextLoad(load, event)
      if (updatedLoad === load) return open === jobs.open ? jobs : { byServer: jobs.byServer, open }
      return { byServer: withKey(jobs.byServer, node, updatedLoad as ServerLoad), open }
    },
  }
}

/** Returns the node at which an event happens, or '' if it has none. */
export function nodeOf(event: TraceEvent<TraceTypes>): string {
  if (event.type === 'message.sent') return event.from
  if (event.type === 'message.delivered') return event.to
  return ('node' in event && event.node) || ''
}

function nextOpen(open: Jobs['open'], event: TraceEvent<JobTrace>): Jobs['open'] {
  switch (event.type) {
    case 'operation.invoked':
      return put(open, String(event.id), { client: event.client, sentAt: [], endedAt: [] })
    case 'operation.completed':
      return without(open, String(event.id))
    case 'message.sent': {
      const { call, attempt } = jobOf(event.message)
      const request = lookUp(open, String(call))
      if (request?.client !== event.from || attempt <= request.sentAt.length) return open
      const { client, sentAt, endedAt } = request
      return put(open, String(call), { client, sentAt: [...sentAt, event.t], endedAt })
    }
    case 'message.delivered': {
      const { call, attempt } = jobOf(event.message)
      return endAttempt(open, String(call), event.to, event.t, attempt)
    }
    case 'timer.fired': {
      const call = timers.about(event.timer, 'patience') ?? timers.about(event.timer, 'attemptTimeout')
      return call === undefined ? open : endAttempt(open, String(call), event.node, event.t)
    }
    default:
      return open
  }
}

/** Records that the client has stopped waiting for its latest attempt. A response to an earlier one is ignored. */
function endAttempt(open: Jobs['open'], call: string, client: string, t: number, attempt?: number): Jobs['open'] {
  const request = lookUp(open, call)
  if (request?.client !== client || request.endedAt.length === request.sentAt.length) return open
  if (attempt !== undefined && attempt !== request.sentAt.length) return open
  return put(open, call, { client, sentAt: request.sentAt, endedAt: [...request.endedAt, t] })
}

function nextLoad(load: ServerLoad, event: TraceEvent<JobTrace>): ServerLoad {
  const { running, queue, shown } = load
  switch (event.type) {
    case 'node.context': {
      const { working = shown.working, queue: queued = shown.queue } = serverFields.changedBy(event)
      const updatedLoad = { running, queue, shown: { working, queue: queued } }
      // If the server reports more running jobs than the fold has recorded, it has started the request that just
      // arrived. A job that starts when another finishes is handled by `finishJob`.
      return working > running.length ? startQueuedJobs(updatedLoad) : updatedLoad
    }
    case 'node.crashed':
      return IDLE
    case 'message.delivered':
      return event.message.call === undefined ? load : { running, queue: [...queue, jobOf(event.message)], shown }
    case 'message.sent':
      return finishJob(load, jobOf(event.message))
    default:
      return load
  }
}

const isSameJob = (candidate: Job | undefined, other: Job) =>
  candidate?.call === other.call && candidate.attempt === other.attempt

function finishJob(load: ServerLoad, job: Job): ServerLoad {
  const { running, queue, shown } = load
  const position = running.findIndex((candidate) => isSameJob(candidate, job))
  if (position >= 0) return startQueuedJobs({ running: running.toSpliced(position, 1), queue, shown })
  // The job was not running. If it is the last in the queue, the server rejected it on arrival, so remove it.
  return isSameJob(queue.at(-1), job) ? { running, queue: queue.slice(0, -1), shown } : load
}

/**
 * Moves the jobs that have left the queue to the free workers. If more left than there are free workers, the oldest
 * ones were dropped as expired.
 */
function startQueuedJobs({ running, queue, shown }: ServerLoad): ServerLoad {
  const dequeued = queue.length - shown.queue
  const free = shown.working - running.length
  return {
    running: [...running, ...queue.slice(Math.max(0, dequeued - free), dequeued)],
    queue: queue.slice(dequeued),
    shown,
  }
}
