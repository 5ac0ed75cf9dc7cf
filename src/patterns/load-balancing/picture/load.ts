// The picture's fold. It adds to the balancer's activity which request is where on each server.
// A server shows only counts, so its jobs are inferred from its messages.

import type { CallOf } from '../../../pattern-parts/roles/messages.ts'
import { serverFields } from '../../../pattern-parts/roles/server.ts'
import { nextHeld } from '../../../pattern-parts/views/heldRequest.ts'
import { nodeOf } from '../../../pattern-parts/views/serverJobs.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type LoadBalancingTrace, timers } from '../protocol/trace.ts'
import { type Activity, recentActivity } from './activity.ts'

export interface Job {
  readonly key: string
  readonly isCheck: boolean
  /** The id of the event that delivered it. */
  readonly arrival: number
  /** The index of the worker that has it, or null if it is waiting. */
  readonly worker: number | null
  /** The id of the database query that it is waiting for, if any. */
  readonly query: number | null
}

interface Server {
  /** In the order in which they get a worker. */
  readonly jobs: readonly Job[]
  readonly working: number
}

export interface Load {
  readonly activity: Activity
  readonly servers: Readonly<Record<string, Server>>
  /** The number of waiting requests, sampled at regular times. */
  readonly waitingHistory: readonly number[]
  readonly sampledAt: number
  /** The call that the picture singles out until it ends. */
  readonly followed: number | null
}

/** A prime, so that round robin rarely sends all the followed calls to one server. */
const FOLLOWED_STRIDE = 7
const MAX_SAMPLES = 30
const SAMPLE_US = 100_000

/** A request and its response are one thing to follow, and so are a health check and its result. */
export function keyOf({ type, call }: CallOf<LoadBalancingTrace>, server: string): string {
  const isCheck = type === 'check' || type === 'healthy' || type === 'unhealthy'
  return isCheck ? `check ${server} ${call}` : `call ${call}`
}

export function loadFold(serverIds: readonly string[]): TraceFold<Load, LoadBalancingTrace> {
  const servers = Object.fromEntries(serverIds.map((id) => [id, { jobs: [], working: 0 }]))
  return {
    start: { activity: recentActivity.start, servers, waitingHistory: [], sampledAt: 0, followed: null },
    next(before, event, id) {
      const activity = recentActivity.next(before.activity, event, id)
      const followed = nextFollowed(before.followed, event)
      const isSame = activity === before.activity && followed === before.followed
      const load = withSample(isSame ? before : { ...before, activity, followed }, event.t)
      const node = nodeOf(event)
      const server = load.servers[node]
      return server
        ? { ...load, servers: { ...load.servers, [node]: assignWorkers(nextServer(server, event, id)) } }
        : load
    },
  }
}

/** Counts all that the servers' queues show, including the health checks that wait there. */
export function countWaiting({ servers }: Load): number {
  return Object.values(servers).flatMap(({ jobs }) => jobs.filter(({ worker }) => worker === null)).length
}

function nextFollowed(followed: number | null, event: TraceEvent<LoadBalancingTrace>): number | null {
  if (event.type === 'operation.invoked')
    return nextHeld(null, event)?.id ?? followed ?? (event.id % FOLLOWED_STRIDE === 1 ? event.id : null)
  return event.type === 'operation.completed' && event.id === followed ? null : followed
}

function withSample(load: Load, t: number): Load {
  if (t - load.sampledAt < SAMPLE_US) return load
  return { ...load, waitingHistory: [...load.waitingHistory, countWaiting(load)].slice(-MAX_SAMPLES), sampledAt: t }
}

function nextServer(server: Server, event: TraceEvent<LoadBalancingTrace>, id: number): Server {
  const { jobs } = server
  switch (event.type) {
    case 'node.crashed':
      return { jobs: [], working: 0 }
    case 'node.context':
      return { jobs, working: serverFields.changedBy(event).working ?? server.working }
    case 'message.delivered': {
      const { message, from, to } = event
      if (message.type === 'advert') return server
      if (from === 'db') return resumeJob(server, message.call)
      const job = { key: keyOf(message, to), isCheck: message.type === 'check', arrival: id, worker: null, query: null }
      return { ...server, jobs: [...jobs, job] }
    }
    case 'timer.fired': {
      const query = timers.about(event.timer, 'queryTimeout')
      return query === undefined ? server : resumeJob(server, query)
    }
    case 'message.sent': {
      const { message, from, to, cause } = event
      if (message.type === 'advert') return server
      const query = message.call
      if (to === 'db') return { ...server, jobs: jobs.map((job) => (job.arrival === cause ? { ...job, query } : job)) }
      const done = jobs.findIndex(({ key }) => key === keyOf(message, from))
      return done < 0 ? server : { ...server, jobs: jobs.toSpliced(done, 1) }
    }
    default:
      return server
  }
}

/** A job that has its answer from the database goes to the back of the queue. */
function resumeJob(server: Server, query: number): Server {
  const job = server.jobs.find((candidate) => candidate.query === query)
  return job ? { ...server, jobs: [...server.jobs.filter((other) => other !== job), { ...job, query: null }] } : server
}

/** Gives the first free worker to the next job, if the server reports more busy workers than have one. */
function assignWorkers(server: Server): Server {
  const { jobs, working } = server
  const busy = new Set(jobs.flatMap(({ worker }) => worker ?? []))
  const next = jobs.find(({ worker, query }) => worker === null && query === null)
  if (!next || busy.size >= working) return server
  let worker = 0
  while (busy.has(worker)) worker++
  return assignWorkers({ working, jobs: jobs.map((job) => (job === next ? { ...job, worker } : job)) })
}
