// One server of the call chain. It works on a call, forwards it to the next server, and responds when that one has. The call
// occupies a worker thread for the whole time. Its life is in requestMachine.ts.
// The `deadline` variant follows gRPC (doc/PROTOCOL-HTTP2.md, `grpc-timeout`; guides/deadlines). Each request carries the
// time that its caller will still wait, as a duration, so that clocks need not agree. A server forwards what remains of it,
// and drops the call when it expires. Without a timeout, a server waits forever.
// Simplified: callers give up only by timing out, so nobody sends a cancellation (HTTP/2's RST_STREAM).

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { admit, type Pool, removeJob } from '../../../pattern-parts/algorithms/threadPool.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, inOrder, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Received } from '../../../sim/node.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { type RequestEvent, requestChart } from './requestMachine.ts'
import { type ChainTimer, cancelTimer, type Reply, type Request, send, startTimer, work } from './trace.ts'

type ServerEvent = Received<Request> | Received<Reply> | ChainTimer

interface Job {
  readonly call: number
  readonly from: string
  /** True if an intervention requires an error response. */
  readonly fails: boolean
  /** In ms on this server's monotonic clock; null if the request carried no timeout. */
  readonly deadline: number | null
  readonly state: 'queued' | 'working' | 'forwarded'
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

const findJob = ({ running, waiting }: ChainServerContext, call: number) =>
  running.find((job) => job.call === call) ?? waiting.find((job) => job.call === call)

const step = (job: Job, event: RequestEvent) => requestChart.step(job.call, job.state, job, event)

const startWork = ({ medianWorkMs, settings }: ChainServerContext, { call }: Job, random: number) =>
  work(workMs(medianWorkMs, random, settings), 'worked', { about: call })

function acceptRequest(
  context: ChainServerContext,
  { message, from, fail, elapsed, random }: Received<Request>,
): Result {
  const { call, timeout } = message
  if (findJob(context, call)) return {}
  const { running, waiting, settings } = context
  const deadline = timeout === undefined ? null : elapsed + timeout
  const job: Job = { call, from, fails: fail, deadline, state: 'queued' }
  const admission = admit(running.length, waiting.length, { coreSize: settings.workers, queueSize: settings.queue })
  const { state, records } = step(job, { type: 'admit', admission })
  const effects = [requestChart.start(call, call), ...records]
  if (state === 'failed') return { effects: [...effects, send(from, { type: 'error', call })] }
  if (timeout !== undefined) effects.push(startTimer(timeout, 'deadline', call))
  if (state !== 'working') return { update: { waiting: [...waiting, job] }, effects }
  return {
    update: { running: [...running, { ...job, state }] },
    effects: [...effects, startWork(context, job, random)],
  }
}

/** Passes an event to the chart of its call, and does what the call's new state requires. */
function advance(context: ChainServerContext, call: number, event: RequestEvent, trigger: ServerEvent): Result {
  const job = findJob(context, call)
  if (!job) return {}
  const { state, records } = step(job, event)
  if (state === job.state) return {}
  if (state === 'forwarded') return forward(context, job, trigger.elapsed, records)
  if (state === 'working')
    return {
      update: { running: context.running.map((other) => (other === job ? { ...job, state } : other)) },
      effects: [...records, startWork(context, job, trigger.random)],
    }
  const reply = state === 'dropped' ? [] : [send(job.from, { type: state === 'answered' ? 'response' : 'error', call })]
  const timers = [cancelTimer('worked', call), cancelTimer('callTimeout', call), cancelTimer('deadline', call)]
  const { next, running, waiting } = removeJob(context, job)
  const ended = {
    update: { running, waiting, done: context.done + (state === 'answered' ? 1 : 0) },
    effects: [...records, ...timers, ...reply],
  }
  // If the call had a thread, the oldest queued one takes it.
  return next
    ? inOrder(context, ended, (current) => advance(current, next.call, { type: 'workerFreed' }, trigger))
    : ended
}

function forward(context: ChainServerContext, job: Job, elapsed: number, records: readonly Effect[]): Result {
  const { nextServer, variant, settings, running } = context
  const { call, deadline } = job
  const hasOwnTimeout = variant === 'fixed' && settings.timeouts
  return {
    update: { running: running.map((other) => (other === job ? { ...job, state: 'forwarded' } : other)) },
    effects: [
      ...records,
      send(nextServer as string, {
        type: 'request',
        call,
        ...(deadline !== null && { timeout: remainingMs(deadline, elapsed) }),
      }),
      ...(hasOwnTimeout ? [startTimer(settings.serverTimeout, 'callTimeout', call)] : []),
    ],
  }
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
    worked: (context, event) => {
      const isLastServer = context.nextServer === undefined
      return advance(context, event.about, { type: 'worked', elapsed: event.elapsed, isLastServer }, event)
    },
    response: (context, event) => advance(context, event.message.call, { type: event.type }, event),
    error: (context, event) => advance(context, event.message.call, { type: event.type }, event),
    callTimeout: (context, event) => advance(context, event.about, { type: event.type }, event),
    deadline: (context, event) => advance(context, event.about, { type: event.type }, event),
  },
  states: {
    idle: { guard: 'nothingToDo', when: ({ running }) => running.length === 0 },
    working: { guard: 'somethingInWork', when: ({ running }) => running.some(({ state }) => state === 'working') },
    waiting: {
      guard: 'allHandedOn',
      when: ({ running }) => running.length > 0 && running.every(({ state }) => state === 'forwarded'),
    },
  },
})
