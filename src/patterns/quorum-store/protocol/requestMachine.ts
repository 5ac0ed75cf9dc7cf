// The statechart of one request at its coordinator (Dynamo §4.5), which runs an instance of it for each. Its context has the
// request with the reply that an event reports.
import { setup } from 'xstate'
import { mergeVersions } from '../../../pattern-parts/algorithms/versions.ts'
import { instanceChart, reducerActions } from '../../../pattern-parts/node/instances.ts'
import { type QuorumSettings, quorumSize } from '../parameters.ts'
import type { Request } from './context.ts'

interface RequestContext {
  readonly request: Request
  readonly settings: QuorumSettings
}

/** `reply` is from a replica or its stand-in, and `repaired` confirms a read repair. `check` follows the client's answer. */
export type RequestEvent = { readonly type: 'reply' | 'repaired' | 'check' | 'halfTimeout' | 'timeout' }

/** `needed` is R for a read, and W for a write. */
export type RequestValues = { readonly kind: Request['kind']; readonly replies: number; readonly needed: number }

const ACTIONS = reducerActions('repair', 'respond', 'respondWithFailure', 'close')

export type RequestAction = keyof typeof ACTIONS

const isBlocking = ({ request, settings }: RequestContext) =>
  request.kind === 'read' && settings.readRepair === 'blocking'

/**
 * A blocking read repair waits until R replicas have the result, which makes quorum reads monotonic. Any R will do, so one
 * crash does not fail the read (Cassandra: BlockingReadRepair).
 */
function isResultOnQuorum({ request: { counted, replies, result, versions }, settings }: RequestContext): boolean {
  const hasResult = (node: string) =>
    !replies[node] || mergeVersions(replies[node], result ?? versions, settings.conflict) === replies[node]
  return counted.filter(hasResult).length >= settings.R
}

const respondOnceRepaired = { guard: 'resultOnQuorum', target: 'answered' } as const
const finish = { guard: 'allReplied', target: 'done' } as const

export const requestMachine = setup({
  types: {} as { context: RequestContext; input: RequestContext; events: RequestEvent },
  actions: ACTIONS,
  guards: {
    belowQuorum: ({ context: { request, settings } }) => request.counted.length < quorumSize(settings, request.kind),
    needsRepair: ({ context }) => isBlocking(context) && !isResultOnQuorum(context),
    blockingRead: ({ context }) => isBlocking(context),
    resultOnQuorum: ({ context }) => isResultOnQuorum(context),
    allReplied: ({ context: { request } }) => request.counted.length === request.contacted.length,
  },
}).createMachine({
  id: 'request',
  context: ({ input }) => input,
  initial: 'collecting',
  states: {
    collecting: {
      on: {
        reply: [
          { guard: 'belowQuorum' },
          { guard: 'needsRepair', target: 'repairing', actions: 'repair' },
          { guard: 'blockingRead', target: 'answered', actions: 'repair' },
          { target: 'answered' },
        ],
        timeout: 'failed',
      },
    },
    repairing: {
      on: {
        repaired: respondOnceRepaired,
        reply: [respondOnceRepaired, {}],
        // The repair is extended to every replica that has turned out to be stale (Cassandra: maybeSendAdditionalWrites).
        halfTimeout: { actions: 'repair' },
        timeout: 'failed',
      },
    },
    answered: {
      entry: 'respond',
      on: { check: finish, reply: [finish, {}], timeout: 'done' },
    },
    done: { type: 'final', entry: 'close' },
    failed: { type: 'final', entry: ['respondWithFailure', 'close'] },
  },
})

export const requestChart = instanceChart(requestMachine, ACTIONS)
