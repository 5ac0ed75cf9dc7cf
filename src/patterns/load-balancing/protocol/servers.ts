// The interchangeable servers and their shared database. If a request needs the database, the server sends the query
// first and processes the request when the result arrives. Waiting does not occupy a worker.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { requestIdBase } from '../../../pattern-parts/node/openCalls.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import type { ExtraHandlers, ServerContext, ServerOptions } from '../../../pattern-parts/roles/server.ts'
import { ids, maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Received } from '../../../sim/node.ts'
import { between } from '../../../sim/random.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { LoadBalancingSettings } from '../parameters.ts'
import {
  type Check,
  cancelTimer,
  type LoadBalancingTrace,
  type QueryReply,
  type QueryTimer,
  type Request,
  send,
  startTimer,
} from './trace.ts'

const QUERY_MS = 25
/** The median service time of a health check. It is fixed, so that slow requests do not make a server look unhealthy. */
export const CHECK_MS = 50

export const serversOf = ({ servers }: Pick<LoadBalancingSettings, 'servers'>) => ids('s', servers)

export function hasDatabase({ deepChecks, databaseShare }: LoadBalancingSettings): boolean {
  return deepChecks || databaseShare > 0
}

/** An upper bound on a query's latency without faults. The database's 8 workers keep up with any request rate. */
export function queryMs(settings: LoadBalancingSettings): number {
  return hasDatabase(settings) ? 2 * maxLatencyMs(settings) + 6 * QUERY_MS : 0
}

type Incoming = Received<Request | Check>

interface Queries {
  readonly lastQuery?: number
  /** The requests that are waiting for the database, by query id. */
  readonly waiting?: SortedMap<Incoming>
}

type Context = ServerContext<unknown, LoadBalancingSettings> & Queries
type Result = HandlerResult<Context>

function needsDatabase({ message, random }: Incoming, { deepChecks, databaseShare }: LoadBalancingSettings): boolean {
  if (message.type === 'check') return deepChecks
  // Use the lower bits, because the upper ones determine the service time.
  return between((random << 16) >>> 0, 1, 100) <= databaseShare
}

const databaseHandlers: ExtraHandlers<unknown, LoadBalancingSettings> = (acceptRequest) => {
  const queryOrAccept = (context: Context, request: Incoming): Result => {
    if (request.fail || !needsDatabase(request, context.settings)) return acceptRequest(context, request)
    const { lastQuery = requestIdBase(context.boot), waiting = SortedMap.EMPTY as SortedMap<Incoming> } = context
    const query = lastQuery + 1
    return {
      update: { lastQuery: query, waiting: waiting.set(query, request) },
      effects: [
        send('db', { type: 'query', call: query }),
        startTimer(context.settings.callTimeout, 'queryTimeout', query),
      ],
    }
  }
  const resume = (context: Context, query: number, fail: boolean, random: number): Result => {
    const request = context.waiting?.get(query)
    if (!context.waiting || !request) return {}
    const { update, effects = [] } = acceptRequest(context, { ...request, fail, random })
    return {
      update: { ...update, waiting: context.waiting.delete(query) },
      effects: [cancelTimer('queryTimeout', query), ...effects],
    }
  }
  return {
    request: queryOrAccept,
    check: queryOrAccept,
    rows: (context: Context, { message, random }: Received<QueryReply>) => resume(context, message.call, false, random),
    noRows: (context: Context, { message, random }: Received<QueryReply>) =>
      resume(context, message.call, true, random),
    queryTimeout: (context: Context, { about, random }: QueryTimer) => resume(context, about, true, random),
  }
}

export const databaseOptions: ServerOptions<unknown, LoadBalancingSettings, LoadBalancingTrace> = {
  fixed: { serviceTimeMs: QUERY_MS, workers: 8, queue: 32 },
  responses: { query: { type: 'rows' } },
  errors: { query: { type: 'noRows' } },
}

export const serverOptions: ServerOptions<unknown, LoadBalancingSettings, LoadBalancingTrace> = {
  responses: { request: { type: 'response' }, check: { type: 'healthy' } },
  errors: { request: { type: 'error' }, check: { type: 'unhealthy' } },
  durationMs: (settings, random, { type }) =>
    workMs(type === 'check' ? CHECK_MS : settings.serviceTime, random, settings),
  extraHandlers: databaseHandlers,
}
