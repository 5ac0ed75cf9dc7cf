// The statechart of one read. An app runs an instance of it for each read that it is serving. If the cache times out, the
// read carries on without it, as memcached clients do. Once it has turned to the database, it ignores the cache's replies.
import { setup } from 'xstate'
import { instanceChart, reducerActions } from '../../../pattern-parts/node/instances.ts'
import type { CacheReply, DatabaseReply } from './trace.ts'

/** `again` ends the wait for a lease, and `silent` is the cache's timeout. */
export type ReadEvent = CacheReply | DatabaseReply | { readonly type: 'again' | 'silent' }

interface ReadContext {
  readonly variant: string
}

const ACTIONS = reducerActions('askCache', 'wait', 'query', 'storeAndRespond', 'respond', 'fail')

const serve = { target: 'served', actions: 'respond' } as const
const oldCopy = { guard: 'hasOldCopy', ...serve } as const

export const readMachine = setup({
  types: {} as { context: ReadContext; input: ReadContext; events: ReadEvent },
  actions: ACTIONS,
  guards: {
    // Apps never write to an event-driven cache.
    eventFed: ({ context }) => context.variant === 'eventFed',
    hasOldCopy: ({ event }) => event.type === 'wait' && event.value !== undefined,
  },
}).createMachine({
  id: 'read',
  context: ({ input }) => input,
  initial: 'asking',
  states: {
    asking: {
      on: {
        hit: serve,
        miss: [{ guard: 'eventFed', target: 'bypassing' }, { target: 'loading' }],
        wait: [oldCopy, { target: 'waiting', actions: 'wait' }],
        silent: 'bypassing',
        // These two are left over from an earlier copy of a request that the network has duplicated.
        again: { actions: 'askCache' },
        failed: 'failed',
      },
    },
    waiting: {
      on: {
        again: { target: 'asking', actions: 'askCache' },
        // Only a duplicated message brings a second reply.
        hit: serve,
        miss: 'loading',
        wait: [oldCopy, { actions: 'wait' }],
        failed: 'failed',
      },
    },
    loading: { entry: 'query', on: { row: { target: 'served', actions: 'storeAndRespond' }, failed: 'failed' } },
    bypassing: { entry: 'query', on: { row: serve, failed: 'failed' } },
    served: { type: 'final' },
    failed: { type: 'final', entry: 'fail' },
  },
})

export const readChart = instanceChart(readMachine, ACTIONS)
