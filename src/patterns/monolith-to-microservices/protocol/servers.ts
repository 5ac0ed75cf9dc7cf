// The monolith and the two services that replace it. Each processes one request at a time.
// Simplified: there is one product and no shared database. Only the number of a user's orders is stored, and an email is a
// note in the trace.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import type { ServerLogic, ServerOptions } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { ShopSettings } from '../parameters.ts'
import { pageWorkMs, QUEUE_SIZE } from './architectures.ts'
import type { Page, Request, ShopTrace } from './trace.ts'

const PRODUCT: Page = { price: 20 }

/** A user's number of orders. */
export const orderRecords = diskRecords<number>()
export const ordersKeyOf = (user: string) => `orders/${user}`

interface Orders {
  /** Each user's number of orders, under the same keys as on the disk. */
  readonly counts: Readonly<Record<string, Json>>
  readonly sendsEmail: boolean
}

/** Stores orders, and responds to a page request with their number and `otherFields`. */
function orderStore(otherFields: Page): ServerLogic<Orders, ShopSettings, ShopTrace> {
  return {
    start: ({ id, disk, settings, variant }) => {
      const isShadow = id === 'users' && variant === 'migration' && settings.orderData === 'dualWrite'
      return { counts: disk, sendsEmail: !isShadow || settings.muteCopy === false }
    },
    process: (data, { type, user }: Request) => {
      const key = ordersKeyOf(user)
      const orders = orderRecords.read(key, data.counts[key]) ?? 0
      if (type === 'request') return { data, fields: { value: { orders, ...otherFields } } }
      const email: Effect[] = data.sendsEmail ? [{ type: 'note', params: { text: `e-mail → ${user}` } }] : []
      return {
        data: { ...data, counts: { ...data.counts, [key]: orders + 1 } },
        effects: [orderRecords.write(key, orders + 1), SYNC, ...email],
      }
    },
  }
}

const SINGLE_WORKER = { workers: 1, queue: QUEUE_SIZE }

function orderServerOptions(
  otherFields: Page,
  requestMs: (settings: ShopSettings) => number,
): ServerOptions<Orders, ShopSettings, ShopTrace> {
  return {
    fixed: SINGLE_WORKER,
    responses: { request: { type: 'response' }, order: { type: 'response' } },
    errors: { request: { type: 'error' }, order: { type: 'error' } },
    durationMs: (settings, random, { type }) =>
      workMs(type === 'order' ? settings.userTime : requestMs(settings), random, settings),
    logic: orderStore(otherFields),
  }
}

export const monolithOptions = orderServerOptions(PRODUCT, pageWorkMs)

export const userServiceOptions = orderServerOptions({}, ({ userTime }) => userTime)

export const productServiceOptions: ServerOptions<null, ShopSettings, ShopTrace> = {
  fixed: SINGLE_WORKER,
  durationMs: (settings, random) => workMs(settings.productTime, random, settings),
  logic: { start: null, process: (data) => ({ data, fields: { value: PRODUCT } }) },
}
