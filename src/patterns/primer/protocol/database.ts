// The database sells the tickets, and its replica keeps a copy of the count. Replication is asynchronous (Kleppmann,
// "Designing Data-Intensive Applications", chapter 5): the database confirms a sale without waiting for the replica,
// and repeats its update until the replica acknowledges it.
// Simplified: the replica never takes over from the database.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { type FieldsOf, shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import type { PrimerSettings } from '../parameters.ts'
import { hasReplica, REPLICA, TICKETS } from './shop.ts'
import {
  type Browse,
  type Buy,
  cancelTimer,
  type Request,
  type ResendTimer,
  type Stock,
  send,
  startTimer,
  type Update,
  type Updated,
} from './trace.ts'

const RESEND_MS = 400

interface Database {
  /** The call that bought each ticket, in the order of the tickets. */
  readonly sales: readonly number[]
  readonly deduplicates: boolean
  readonly isReplicated: boolean
}

interface Replica {
  readonly sold: number
}

export const databaseFields = shownFields(({ sales }: Database) => ({ left: TICKETS - sales.length }))
export const replicaFields = shownFields(
  ({ sold }: Replica): FieldsOf<typeof databaseFields> => ({ left: TICKETS - sold }),
)

const salesRecord = diskRecords<Database['sales']>((key) => key === 'sales')
const soldRecord = diskRecords<Replica['sold']>((key) => key === 'sold')

function respond({ from, message: { call, attempt } }: Received<Request>, value: Stock): Effect {
  return send(from, { type: 'response', call, attempt, value })
}

function replicate({ sales, isReplicated }: Database): Effect[] {
  if (!isReplicated || sales.length === 0) return []
  return [send(REPLICA, { type: 'update', sold: sales.length }), startTimer(RESEND_MS, 'resend')]
}

function sell(context: Database, event: Received<Buy>): HandlerResult<Database> {
  const left = TICKETS - context.sales.length
  const earlierSale = context.deduplicates ? context.sales.indexOf(event.message.call) : -1
  if (earlierSale >= 0) return { effects: [respond(event, { left, ticket: earlierSale + 1 })] }
  if (left === 0) return { effects: [respond(event, { left })] }
  const sales = [...context.sales, event.message.call]
  const response = respond(event, { left: left - 1, ticket: sales.length })
  return {
    update: { sales },
    effects: [salesRecord.write('sales', sales), SYNC, response, ...replicate({ ...context, sales })],
  }
}

type DatabaseEvent = Received<Browse> | Received<Buy> | Received<Updated> | ResendTimer

export const databaseMachine = reducerMachine<Database, DatabaseEvent, PrimerSettings>({
  id: 'database',
  start: ({ disk, settings, variant }) => ({
    sales: salesRecord.read('sales', disk.sales) ?? [],
    deduplicates: settings.deduplicate,
    isReplicated: hasReplica(variant),
  }),
  onStart: replicate,
  on: {
    browse: ({ sales }, event) => ({ effects: [respond(event, { left: TICKETS - sales.length })] }),
    buy: sell,
    updated: ({ sales }, { message }) => (message.sold >= sales.length ? { effects: [cancelTimer('resend')] } : {}),
    resend: (context) => ({ effects: replicate(context) }),
  },
  states: {
    onSale: { guard: 'ticketsLeft', when: ({ sales }) => sales.length < TICKETS },
    soldOut: { guard: 'noTicketLeft', when: ({ sales }) => sales.length >= TICKETS },
  },
})

export const replicaMachine = reducerMachine<Replica, Received<Browse> | Received<Update>, PrimerSettings>({
  id: 'replica',
  start: ({ disk }) => ({ sold: Math.max(0, Math.min(TICKETS, soldRecord.read('sold', disk.sold) ?? 0)) }),
  on: {
    browse: ({ sold }, event) => ({ effects: [respond(event, { left: TICKETS - sold })] }),
    update: (context, { from, message }) => {
      // An update can be overtaken by a later one.
      const sold = Math.max(context.sold, message.sold)
      return {
        update: { sold },
        effects: [soldRecord.write('sold', sold), SYNC, send(from, { type: 'updated', sold })],
      }
    },
  },
  states: {
    onSale: { guard: 'ticketsLeft', when: ({ sold }) => sold < TICKETS },
    soldOut: { guard: 'noTicketLeft', when: ({ sold }) => sold >= TICKETS },
  },
})
