// The application that the bulkheads protect. Each call to a service takes a permit (or a thread) from that service's
// pool, and holds it until the response arrives or the call times out. Without bulkheads, all services share one pool.
// The rules follow Resilience4j. Its semaphore (BulkheadConfig) has `maxConcurrentCalls` permits, and a call waits at most
// `maxWaitDuration` for one. Its thread pool (ThreadPoolBulkheadConfig) is Java's: see threadPool.ts.
// In a thread pool, the timeout starts when the call is submitted, as in Hystrix. With a semaphore, it starts when the call
// acquires its permit.
// Simplified: threads cost nothing and start instantly, and a call that times out releases its permit immediately. A call
// that waits for a permit blocks one of the caller's threads, but those never run out.

import { type Pool, removeJob, submit } from '../../../pattern-parts/algorithms/threadPool.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { type FieldsOf, shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { BulkheadSettings } from '../parameters.ts'
import { type AppTimer, cancelTimer, type Destination, type Reply, type Request, send, startTimer } from './trace.ts'

/** The node ids of Checkout and Search. */
export const SERVICES = ['a', 'b'] as const
export type Service = (typeof SERVICES)[number]

export const isService = (name: unknown): name is Service => SERVICES.some((service) => service === name)

/** The service that a request needs; `a` by default. A request typed by the user may name one that does not exist. */
export const serviceOf = ({ to = 'a' }: Destination) => to

type AppEvent = Received<Request> | Received<Reply> | AppTimer

interface Job {
  readonly call: number
  readonly from: string
  readonly to: Service
}

interface AppContext {
  readonly settings: BulkheadSettings
  readonly variant: string
  /** One pool per service, or a single pool named `all` if there are no bulkheads. */
  readonly pools: Readonly<Record<string, Pool<Job>>>
  /** The running and waiting calls of all pools, by id. */
  readonly jobs: SortedMap<Job>
  /** The number of `jobs` for each service. */
  readonly counts: Readonly<Record<Service, number>>
}

const countRunning = ({ pools }: AppContext, service: Service) =>
  Object.values(pools).reduce((sum, { running }) => sum + running.filter(({ to }) => to === service).length, 0)

export const appFields = shownFields((context: AppContext) => {
  const toA = countRunning(context, 'a')
  const toB = countRunning(context, 'b')
  return { toA, toB, waitingForA: context.counts.a - toA, waitingForB: context.counts.b - toB }
})

export type AppFields = FieldsOf<typeof appFields>

type Result = HandlerResult<AppContext>

export function hasBulkheads({ walls }: BulkheadSettings, variant: string): boolean {
  return variant !== 'shared' && walls
}

/** The limits of each pool. With the bulkheads switched off, the single pool has their combined capacity. */
export function poolLimits(
  settings: BulkheadSettings,
  variant: string,
): Parameters<typeof submit>[2] & { readonly maxSize: number } {
  if (variant === 'shared') return { coreSize: settings.poolSize, queueSize: 0, maxSize: settings.poolSize }
  const scale = settings.walls ? 1 : SERVICES.length
  if (variant === 'semaphore') {
    const permits = scale * settings.maxConcurrentCalls
    return {
      coreSize: permits,
      queueSize: settings.maxWaitDuration > 0 ? Number.POSITIVE_INFINITY : 0,
      maxSize: permits,
    }
  }
  return {
    coreSize: scale * settings.coreSize,
    queueSize: scale * settings.queueSize,
    // Java refuses a maximum below the core size. Here the core size wins, with a warning.
    maxSize: scale * Math.max(settings.coreSize, settings.maxSize),
    rejectionThreshold: scale * settings.rejectionThreshold,
  }
}

const poolNameFor = ({ settings, variant }: AppContext, service: Service) =>
  hasBulkheads(settings, variant) ? service : 'all'

const startTimeout = ({ settings }: AppContext, { call }: Job) => startTimer(settings.callTimeout, 'callTimeout', call)

const startCall = (context: AppContext, job: Job): readonly Effect[] => [
  cancelTimer('maxWait', job.call),
  send(job.to, { type: 'request', call: job.call }),
  ...(context.variant === 'semaphore' ? [startTimeout(context, job)] : []),
]

const reject = ({ from, call }: Job) => send(from, { type: 'rejected', call, value: 'full' })

function acceptRequest(context: AppContext, { from, message: { call, to } }: Received<Request>): Result {
  const { settings, variant, pools, jobs, counts } = context
  const isDuplicate = jobs.has(call)
  if (isDuplicate) return {}
  if (!isService(to)) return { effects: [send(from, { type: 'error', call })] }
  const name = poolNameFor(context, to)
  const job = { call, from, to }
  const pool = submit(pools[name] as Pool<Job>, job, poolLimits(settings, variant))
  if (!pool) return { effects: [reject(job)] }
  const update = {
    pools: { ...pools, [name]: pool },
    jobs: jobs.set(call, job),
    counts: { ...counts, [to]: counts[to] + 1 },
  }
  const isRunning = pool.running.includes(job)
  const effects = isRunning ? startCall(context, job) : []
  if (variant !== 'semaphore') return { update, effects: [...effects, startTimeout(context, job)] }
  return { update, effects: isRunning ? effects : [startTimer(settings.maxWaitDuration, 'maxWait', call)] }
}

/** Replies to the client, and passes the call's permit to the call that has waited longest. */
function finishCall(context: AppContext, call: number, reply: (job: Job) => Effect): Result {
  const { pools, jobs, counts } = context
  const job = jobs.get(call)
  if (!job) return {}
  const name = poolNameFor(context, job.to)
  const { next, ...pool } = removeJob(pools[name] as Pool<Job>, job)
  return {
    update: {
      pools: { ...pools, [name]: pool },
      jobs: jobs.delete(call),
      counts: { ...counts, [job.to]: counts[job.to] - 1 },
    },
    effects: [cancelTimer('callTimeout', call), reply(job), ...(next ? startCall(context, next) : [])],
  }
}

function relayReply(context: AppContext, { message: { type, call } }: Received<Reply>): Result {
  // A call that is still waiting has not been sent, so a reply to it belongs to an earlier duplicate.
  const isRunning = Object.values(context.pools).some(({ running }) => running.some((job) => job.call === call))
  return isRunning ? finishCall(context, call, ({ from }) => send(from, { type, call })) : {}
}

const hasFullPool = ({ pools, settings, variant }: AppContext) =>
  Object.values(pools).some(({ running }) => running.length >= poolLimits(settings, variant).maxSize)

export const appMachine = reducerMachine<AppContext, AppEvent, BulkheadSettings>({
  id: 'app',
  start: ({ settings, variant }) => {
    const names = hasBulkheads(settings, variant) ? SERVICES : ['all']
    const pools = Object.fromEntries(names.map((name) => [name, { running: [], waiting: [] }]))
    return { settings, variant, pools, jobs: SortedMap.EMPTY, counts: { a: 0, b: 0 } }
  },
  on: {
    request: acceptRequest,
    response: relayReply,
    error: relayReply,
    maxWait: (context, { about: call }) => finishCall(context, call, reject),
    callTimeout: (context, { about: call }) =>
      finishCall(context, call, ({ from }) => send(from, { type: 'error', call })),
  },
  states: {
    afloat: { guard: 'everyPoolHasRoom', when: (context) => !hasFullPool(context) },
    full: { guard: 'somePoolIsFull', when: hasFullPool },
  },
})
