// The statechart of one request at one server of the chain. The server runs an instance of it for each request that it holds.
import { setup } from 'xstate'
import type { Admission } from '../../../pattern-parts/algorithms/threadPool.ts'
import { instanceChart } from '../../../pattern-parts/node/instances.ts'

interface RequestContext {
  /** True if an intervention requires an error response. */
  readonly fails: boolean
  /** In ms on this server's monotonic clock; null if the request carried no timeout. */
  readonly deadline: number | null
}

/** `admit` follows its arrival, with the thread pool's answer. `response` and `error` come from the next server. */
export type RequestEvent =
  | { readonly type: 'admit'; readonly admission: Admission }
  | { readonly type: 'worked'; readonly elapsed: number; readonly isLastServer: boolean }
  | { readonly type: 'workerFreed' | 'response' | 'error' | 'callTimeout' | 'deadline' }

export const requestMachine = setup({
  types: {} as { context: RequestContext; input: RequestContext; events: RequestEvent },
  guards: {
    queueFull: ({ event }) => event.type === 'admit' && event.admission === 'reject',
    workerFree: ({ event }) => event.type === 'admit' && event.admission === 'run',
    workFails: ({ context }) => context.fails,
    lastServer: ({ event }) => event.type === 'worked' && event.isLastServer,
    pastDeadline: ({ context: { deadline }, event }) =>
      event.type === 'worked' && deadline !== null && deadline <= event.elapsed,
  },
}).createMachine({
  id: 'request',
  context: ({ input }) => input,
  initial: 'queued',
  states: {
    queued: {
      on: {
        admit: [
          { guard: 'queueFull', target: 'failed' },
          { guard: 'workerFree', target: 'working' },
        ],
        workerFreed: 'working',
        deadline: 'dropped',
      },
    },
    working: {
      on: {
        worked: [
          { guard: 'workFails', target: 'failed' },
          { guard: 'lastServer', target: 'answered' },
          // After a pause, the deadline may have passed before its timer is handled. gRPC does not send an expired call.
          { guard: 'pastDeadline', target: 'dropped' },
          { target: 'forwarded' },
        ],
        deadline: 'dropped',
      },
    },
    forwarded: { on: { response: 'answered', error: 'failed', callTimeout: 'failed', deadline: 'dropped' } },
    answered: { type: 'final' },
    failed: { type: 'final' },
    dropped: { type: 'final' },
  },
})

export const requestChart = instanceChart(requestMachine)
