// The app reads from the cache, and queries the database on a miss (readMachine.ts). Each variant has its own sequence of
// steps for a write. If the cache times out, the app carries on without it, as memcached clients do.
// Simplified: requests share no state, as if each ran in its own process. Database calls have no timeout, and an
// invalidation is never retried.

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import type { StateOf } from '../../../pattern-parts/node/instances.ts'
import { finishCall, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Body, CallHeader } from '../../../pattern-parts/roles/messages.ts'
import type { Json } from '../../../sim/json.ts'
import type { Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { CACHE_TIMEOUT_MS, type CacheSettings } from '../parameters.ts'
import { type ReadEvent, readChart, type readMachine } from './readMachine.ts'
import {
  type AppTimer,
  type CacheDelete,
  type CacheGet,
  type CacheReply,
  type CacheSet,
  type ClientReply,
  type ClientRequest,
  cancelTimer,
  type DatabaseReply,
  send,
  startTimer,
} from './trace.ts'

type Step = 'update' | 'delete' | 'set'

/** The steps of a write, by variant. Each step waits for the reply to the previous one. */
export const WRITE_STEPS: Readonly<Record<string, readonly Step[]>> = {
  cacheAside: ['update', 'delete'],
  deleteFirst: ['delete', 'update'],
  writeThrough: ['update', 'set'],
  leases: ['update', 'delete'],
  eventFed: ['update'],
}

interface PendingRequest {
  readonly from: string
  readonly key: string
  /** For a write: the new value, and the remaining steps. */
  readonly value?: Json
  readonly steps: readonly Step[]
  /** For a write: the reply that ends the current step. A late or duplicated reply to an earlier step is ignored. */
  readonly awaits?: 'updated' | 'done'
  /** Only a read has one. */
  readonly state?: StateOf<typeof readMachine>
  /** The token of the lease that the cache has granted this read. */
  readonly token?: number | undefined
  /** How many times the cache has told this read to wait. */
  readonly waits?: number
}

interface AppContext extends OpenCalls<PendingRequest> {
  readonly settings: CacheSettings
  readonly variant: string
  /** How many of the open requests are waiting for a query. */
  readonly loads: number
}

export const appFields = shownFields(({ loads }: AppContext) => ({ loads }))

type Reply = CacheReply | DatabaseReply
type AppEvent = Received<ClientRequest | Reply> | AppTimer

/** The delay before the first retry of a read that must wait. It grows linearly. */
const RETRY_MS = 50

const isQuerying = ({ state }: PendingRequest) => state === 'loading' || state === 'bypassing'

function keepPending(
  context: AppContext,
  call: number,
  request: PendingRequest,
  ...effects: readonly Effect[]
): HandlerResult<AppContext> {
  return { update: { open: context.open.set(call, request) }, effects }
}

const toCache = (message: (CacheGet | CacheSet | CacheDelete) & CallHeader) => [
  send('cache', message),
  startTimer(CACHE_TIMEOUT_MS, 'silent', message.call),
]

const cancelCacheTimeout = (call: number) => cancelTimer('silent', call)

function respond(
  context: AppContext,
  call: number,
  message: Body<ClientReply>,
  effects: readonly Effect[] = [],
): HandlerResult<AppContext> {
  const request = context.open.get(call)
  if (!request) return {}
  const loads = context.loads - (isQuerying(request) ? 1 : 0)
  return finishCall(context, call, [cancelCacheTimeout(call), ...effects, send(request.from, { ...message, call })], {
    loads,
  })
}

/** Runs the next step of a write, or responds to the client if none is left. */
function runNextStep(
  context: AppContext,
  call: number,
  request: PendingRequest | undefined,
): HandlerResult<AppContext> {
  if (!request) return {}
  const [next, ...steps] = request.steps
  if (!next) return respond(context, call, { type: 'response' })
  const { key, value = null } = request
  const effects =
    next === 'update'
      ? [cancelCacheTimeout(call), send('db', { type: next, call, key, value })]
      : toCache(next === 'set' ? { type: next, call, key, value } : { type: next, call, key })
  return keepPending(context, call, { ...request, steps, awaits: next === 'update' ? 'updated' : 'done' }, ...effects)
}

const startWrite =
  (stepsOf: (variant: string) => readonly Step[]) =>
  (context: AppContext, { from, message }: Received<ClientRequest>) => {
    const { call, key } = message
    const value = message.type === 'change' ? message.value : null
    return context.open.has(call)
      ? {}
      : runNextStep(context, call, { from, key, value, steps: stepsOf(context.variant) })
  }

function completeStep(context: AppContext, { message: { type, call } }: Received<Reply>): HandlerResult<AppContext> {
  const request = context.open.get(call)
  return request?.awaits === type ? runNextStep(context, call, request) : {}
}

const getFromCache = (call: number, key: string) => toCache({ type: 'get', call, key })

function startRead(
  context: AppContext,
  { from, message: { call, key } }: Received<ClientRequest>,
): HandlerResult<AppContext> {
  if (context.open.has(call)) return {}
  const request = { from, key, steps: [], state: 'asking' } as const
  return keepPending(context, call, request, ...getFromCache(call, key), readChart.start(call, call))
}

/** Passes an event to the chart of its read, and performs that chart's actions. */
function advanceRead(context: AppContext, call: number, event: ReadEvent): HandlerResult<AppContext> {
  const request = context.open.get(call)
  if (!request?.state) return {}
  const { key, token } = request
  const { state, actions, records } = readChart.step(call, request.state, context, event)
  const value = 'value' in event ? (event.value ?? null) : null
  // No transition has more than one action.
  const [action] = actions
  if (!action) return {}
  switch (action) {
    case 'askCache':
      return keepPending(context, call, { ...request, state }, ...getFromCache(call, key), ...records)
    case 'wait': {
      const waits = (request.waits ?? 0) + 1
      const again = startTimer(waits * RETRY_MS, 'again', call)
      return keepPending(context, call, { ...request, state, waits }, cancelCacheTimeout(call), again, ...records)
    }
    case 'query': {
      const open = context.open.set(call, { ...request, state, token: event.type === 'miss' ? event.token : undefined })
      const effects = [cancelCacheTimeout(call), send('db', { type: 'query', call, key }), ...records]
      return { update: { open, loads: context.loads + 1 }, effects }
    }
    // It does not wait for the cache to confirm.
    case 'storeAndRespond': {
      const set = send('cache', { type: 'set', key, value, ...(token !== undefined && { token }) })
      return respond(context, call, { type: 'response', value }, [set, ...records])
    }
    case 'respond':
      return respond(context, call, { type: 'response', value }, records)
    case 'fail':
      return respondWithError(context, call, records)
  }
}

const handleReadReply = (context: AppContext, { message }: Received<Reply>) =>
  advanceRead(context, message.call, message)

function respondWithError(
  context: AppContext,
  call: number,
  records: readonly Effect[] = [],
): HandlerResult<AppContext> {
  const key = context.open.get(call)?.key ?? ''
  const effects = context.settings.keepOnError ? [] : [send('cache', { type: 'delete', key })]
  return respond(context, call, { type: 'error' }, [...effects, ...records])
}

const isRead = ({ open }: AppContext, call: number) => open.get(call)?.state !== undefined

export const appMachine = reducerMachine<AppContext, AppEvent, CacheSettings>({
  id: 'app',
  start: ({ settings, variant }) => ({ settings, variant, open: SortedMap.EMPTY, loads: 0 }),
  on: {
    read: startRead,
    hit: handleReadReply,
    miss: handleReadReply,
    wait: handleReadReply,
    row: handleReadReply,
    again: (context, { about }) => advanceRead(context, about, { type: 'again' }),
    silent: (context, { about }) =>
      isRead(context, about)
        ? advanceRead(context, about, { type: 'silent' })
        : runNextStep(context, about, context.open.get(about)),
    failed: (context, event) =>
      isRead(context, event.message.call)
        ? handleReadReply(context, event)
        : respondWithError(context, event.message.call),
    change: startWrite((variant) => WRITE_STEPS[variant] ?? []),
    invalidate: startWrite(() => ['delete']),
    updated: completeStep,
    done: completeStep,
  },
  states: {
    idle: { guard: 'hasNoRequests', when: (context) => context.open.size === 0 },
    working: { guard: 'hasRequestsButNoQueries', when: (context) => context.open.size > 0 && context.loads === 0 },
    loading: { guard: 'hasQueries', when: (context) => context.loads > 0 },
  },
})
