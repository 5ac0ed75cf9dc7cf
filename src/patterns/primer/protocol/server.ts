// A server works on a request, then responds. If the shop has a database, it passes the request on instead, and relays
// the database's response.
// Simplified: without a database, a server counts no tickets, so a purchase is a request like any other.
import type { ServerOptions } from '../../../pattern-parts/roles/server.ts'
import type { Received } from '../../../sim/node.ts'
import type { PrimerSettings } from '../parameters.ts'
import { BALANCER, DATABASE, hasDatabase, hasReplica, REPLICA } from './shop.ts'
import { type PrimerTrace, type Reply, send } from './trace.ts'

export const QUEUE_SIZE = 20

/** The node to which each type of request is passed on. */
type Routes = { readonly [Type in PrimerTrace['message']['type']]?: string }

export const serverOptions: ServerOptions<Routes, PrimerSettings, PrimerTrace> = {
  fixed: { workers: 1, queue: QUEUE_SIZE },
  responses: { browse: { type: 'response' }, buy: { type: 'response' } },
  errors: { browse: { type: 'error' }, buy: { type: 'error' } },
  logic: {
    start: ({ settings, variant }): Routes => {
      const reader = hasReplica(variant) && settings.readFromReplica ? REPLICA : DATABASE
      return hasDatabase(variant) ? { browse: reader, buy: DATABASE } : {}
    },
    process: (routes, { type }) => ({ data: routes, forwardTo: routes[type] }),
  },
  extraHandlers: () => ({
    response: (_, { message }: Received<Reply>) => ({ effects: [send(BALANCER, message)] }),
  }),
}
