// The handlers that sell tickets. The leader counts sales in memory, and writes each new total with its token.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import type { Received } from '../../../sim/node.ts'
import type { Result, Server } from './leadership.ts'
import type { ReadResult, Refused, Sell, Written } from './messages.ts'
import { type Printed, send, work } from './trace.ts'

const fail = (call: number): Result => ({ effects: [send('client', { type: 'error', call })] })

export const rejectSale = (_: Server, { message }: Received<Sell | Refused>): Result =>
  typeof message.call === 'number' ? fail(message.call) : {}

export const abortSale = (_: Server, { call }: Printed): Result => fail(call)

export const forwardSale = ({ leader }: Server, { message: { call } }: Received<Sell>): Result =>
  leader ? { effects: [send(leader, { type: 'sell', call })] } : {}

/** Checking the lease here is not enough for safety, because it can expire before the write reaches the storage. */
export const canSell = ({ sold, needed, until }: Server, { elapsed }: Received<Sell>) =>
  sold !== null && (needed === 0 || elapsed < until)

export function startSale(
  { self: { settings }, token }: Server,
  { message: { call }, random }: Received<Sell>,
): Result {
  return { effects: [work(workMs(settings.serviceTime, random, settings), 'printed', { call, token })] }
}

export function writeSale(server: Server, { call, token }: Printed): Result {
  const sold = (server.sold ?? 0) + 1
  const own = server.own + 1
  return { update: { sold, own }, effects: [send('storage', { type: 'write', call, token, sold, own })] }
}

export const loadCount = ({ token, sold }: Server, { message }: Received<ReadResult>): Result =>
  message.token === token && sold === null ? { update: { sold: message.sold } } : {}

export const confirmSale = (_: Server, { message: { call, sold } }: Received<Written>): Result => ({
  effects: [send('client', { type: 'sold', call, value: sold })],
})
