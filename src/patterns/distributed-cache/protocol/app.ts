// The app reads from the cache, and queries the database on a miss. Each variant has its own sequence of steps for a
// write. If the cache times out, the app carries on without it, as memcached clients do.
// Simplified: requests share no state, as if each ran in its own process. Database calls have no timeout, and an
// invalidation is never retried.

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { finishCall, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Body, CallHeader } from '../../../pattern-parts/roles/messages.ts'
import type { Json } from '../../../sim/json.ts'
import type { Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { CACHE_TIMEOUT_MS, type CacheSettings } from '../parameters.ts'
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
  /** True while a read is waiting for the database. */
  readonly loads?: boolean
  /** Extra fields for the `set` message, such as a lease token. If absent, the loaded value is not cached. */
  readonly store?: Pick<CacheSet, 'token'>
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
  const loads = context.loads - (request.loads ? 1 : 0)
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

/** A read that has turned to the database ignores late replies from the cache. */
const isAskingCache = ({ open }: AppContext, call: number) => open.has(call) && !open.get(call)?.loads

const getFromCache = (call: number, key: string) => toCache({ type: 'get', call, key })

function load(context: AppContext, call: number, store?: PendingRequest['store']): HandlerResult<AppContext> {
  const request = context.open.get(call)
  if (!request || request.loads) return {}
  const query = send('db', { type: 'query', call, key: request.key })
  const open = context.open.set(call, { ...request, loads: true, ...(store && { store }) })
  return { update: { open, loads: context.loads + 1 }, effects: [cancelCacheTimeout(call), query] }
}

/** Caches the loaded value and responds to the client, without waiting for the cache. */
function storeLoadedValue(
  context: AppContext,
  { message: { call, value } }: Received<Extract<Reply, { type: 'row' }>>,
): HandlerResult<AppContext> {
  const request = context.open.get(call)
  if (!request?.loads) return {}
  const { key, store } = request
  const effects = store ? [send('cache', { type: 'set', key, value, ...store })] : []
  return respond(context, call, { type: 'response', value }, effects)
}

export const appMachine = reducerMachine<AppContext, AppEvent, CacheSettings>({
  id: 'app',
  start: ({ settings, variant }) => ({ settings, variant, open: SortedMap.EMPTY, loads: 0 }),
  on: {
    read: (context, { from, message: { call, key } }) =>
      context.open.has(call) ? {} : keepPending(context, call, { from, key, steps: [] }, ...getFromCache(call, key)),
    hit: (context, { message: { call, value } }) =>
      isAskingCache(context, call) ? respond(context, call, { type: 'response', value }) : {},
    // Apps never write to an event-driven cache.
    miss: (context, { message: { call, token } }) =>
      load(context, call, context.variant === 'eventFed' ? undefined : token === undefined ? {} : { token }),
    wait: (context, { message: { call, value } }) => {
      const request = context.open.get(call)
      if (!request || request.loads) return {}
      if (value !== undefined) return respond(context, call, { type: 'response', value })
      const waits = (request.waits ?? 0) + 1
      return keepPending(
        context,
        call,
        { ...request, waits },
        cancelCacheTimeout(call),
        startTimer(waits * RETRY_MS, 'again', call),
      )
    },
    again: ({ open }, { about }) => {
      const request = open.get(about)
      return request && !request.loads ? { effects: getFromCache(about, request.key) } : {}
    },
    silent: (context, { about }) => {
      const request = context.open.get(about)
      return request?.value === undefined ? load(context, about) : runNextStep(context, about, request)
    },
    row: storeLoadedValue,
    failed: (context, { message: { call } }) => {
      const key = context.open.get(call)?.key ?? ''
      const effects = context.settings.keepOnError ? [] : [send('cache', { type: 'delete', key })]
      return respond(context, call, { type: 'error' }, effects)
    },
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
