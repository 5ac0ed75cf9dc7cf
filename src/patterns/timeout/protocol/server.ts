// One server of the call chain. It works on a call, forwards it to the next server, and responds when that one has. The call
// occupies a worker thread for the whole time.
// The `deadline` variant follows gRPC (doc/PROTOCOL-HTTP2.md, `grpc-timeout`; guides/deadlines). Each request carries the
// time that its caller will still wait, as a duration, so that clocks need not agree. A server forwards what remains of it,
// and drops the call when it expires. Without a timeout, a server waits forever.
// Simplified: callers give up only by timing out, so nobody sends a cancellation (HTTP/2's RST_STREAM).

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { type Pool, removeJob, submit } from '../../../pattern-parts/algorithms/threadPool.ts'
import type { TimerFired } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Received } from '../../../sim/node.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { type ChainTimer, cancelTimer, type Reply, type Request, send, startTimer, work } from './trace.ts'

type ServerEvent = Received<Request> | Received<Reply> | ChainTimer

interface Job {
  readonly call: number
  readonly from: string
  /** True if an intervention requires an error response. */
  readonly fails: boolean
  /** In ms on this server's monotonic clock; null if the request carried no timeout. */
  readonly deadline: number | null
  /** True once this server has done its work and is waiting for the next one. */
  readonly isForwarded: boolean
}

interface ChainServerContext extends Pool<Job> {
  readonly settings: TimeoutSettings
  readonly variant: string
  readonly medianWorkMs: number
  /** Undefined for the last server of the chain. */
  readonly nextServer: string | undefined
  /** The number of successful responses. */
  readonly done: number
}

export const chainFields = shownFields(({ running, waiting, done }: ChainServerContext) => ({
  calls: running.map(({ call }) => call),
  queue: waiting.map(({ call }) => call),
  done,
}))

type Result = HandlerResult<ChainServerContext>

/** The parameter that sets each server's service time. */
export const SERVICE_TIME_PARAMETERS = { shop: 'workShop', payment: 'workPayment', bank: 'workBank' } as const

/** Rounded to the microsecond. */
const remainingMs = (deadline: number, elapsed: number) => Math.round((deadline - elapsed) * 1000) / 1000

const findJob = (jobs: readonly Job[], call: number) => jobs.find((job) => job.call === call)

const startWork = ({ medianWorkMs, settings }: ChainServerContext, { call }: Job, random: number) =>
  work(workMs(medianWorkMs, random, settings), 'worked', { about: call })

function acceptRequest(
  context: ChainServerContext,
  { message, from, fail, elapsed, random }: Received<Request>,
): Result {
  const { call, timeout } = message
  const isDuplicate = findJob([...context.running, ...context.waiting], call) !== undefined
  if (isDuplicate) return {}
  const deadline = timeout === undefined ? null : elapsed + timeout
  const job = { call, from, fails: fail, deadline, isForwarded: false }
  const pool = submit(context, job, { coreSize: context.settings.workers, queueSize: context.settings.queue })
  if (!pool) return { effects: [send(from, { type: 'error', call })] }
  const timers = timeout === undefined ? [] : [startTimer(timeout, 'deadline', call)]
  return { update: pool, effects: pool.running.includes(job) ? [...timers, startWork(context, job, random)] : timers }
}

function forwardOrRespond(context: ChainServerContext, { about: call, elapsed, random }: TimerFired<'worked'>): Result {
  const { nextServer, variant, settings, running } = context
  const job = findJob(running, call)
  if (!job) return {}
  if (job.fails) return finishJob(context, job, random, 'error')
  if (nextServer === undefined) return finishJob(context, job, random, 'response')
  const { deadline } = job
  // After a pause, the deadline may have passed before its timer is handled. gRPC does not send an expired call.
  if (deadline !== null && deadline <= elapsed) return finishJob(context, job, random)
  const hasOwnTimeout = variant === 'fixed' && settings.timeouts
  return {
    update: { running: running.map((other) => (other === job ? { ...job, isForwarded: true } : other)) },
    effects: [
      send(nextServer, {
        type: 'request',
        call,
        ...(deadline !== null && { timeout: remainingMs(deadline, elapsed) }),
      }),
      ...(hasOwnTimeout ? [startTimer(settings.serverTimeout, 'callTimeout', call)] : []),
    ],
  }
}

/** Frees the job's thread for the next queued job. Without a `reply`, the call is dropped silently. */
function finishJob(context: ChainServerContext, job: Job, random: number, reply?: Reply['type']): Result {
  const { next, ...pool } = removeJob(context, job)
  const { call, from } = job
  const effects = [cancelTimer('worked', call), cancelTimer('callTimeout', call), cancelTimer('deadline', call)]
  if (reply) effects.push(send(from, { type: reply, call }))
  if (next) effects.push(startWork(context, next, random))
  return { update: { ...pool, done: context.done + (reply === 'response' ? 1 : 0) }, effects }
}

function relayReply(context: ChainServerContext, { message, random }: Received<Reply>): Result {
  const job = findJob(context.running, message.call)
  return job?.isForwarded ? finishJob(context, job, random, message.type) : {}
}

export const serverMachine = reducerMachine<ChainServerContext, ServerEvent, TimeoutSettings>({
  id: 'server',
  start: ({ id, nodes, settings, variant }) => {
    const servers = idsOf(nodes, 'server')
    const nextServer = servers[servers.indexOf(id) + 1]
    const medianWorkMs = settings[SERVICE_TIME_PARAMETERS[id as keyof typeof SERVICE_TIME_PARAMETERS]]
    return { settings, variant, medianWorkMs, nextServer, running: [], waiting: [], done: 0 }
  },
  on: {
    request: acceptRequest,
    worked: forwardOrRespond,
    response: relayReply,
    error: relayReply,
    callTimeout: (context, { about: call, random }) => {
      const job = findJob(context.running, call)
      return job ? finishJob(context, job, random, 'error') : {}
    },
    deadline: (context, { about: call, random }) => {
      const job = findJob([...context.running, ...context.waiting], call)
      return job ? finishJob(context, job, random) : {}
    },
  },
  states: {
    idle: { guard: 'nothingToDo', when: ({ running }) => running.length === 0 },
    working: { guard: 'somethingInWork', when: ({ running }) => running.some(({ isForwarded }) => !isForwarded) },
    waiting: {
      guard: 'allHandedOn',
      when: ({ running }) => running.length > 0 && running.every(({ isForwarded }) => isForwarded),
    },
  },
})
