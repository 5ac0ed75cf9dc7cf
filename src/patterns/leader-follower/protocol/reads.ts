// How servers handle reads. A read carries the latest log position that its client has seen, and a follower that is behind
// this position forwards the read to the leader (session guarantees: Terry et al. 1994; MySQL: WAIT_FOR_EXECUTED_GTID_SET).

import { isUpToDate } from '../../../pattern-parts/raft/log.ts'
import type { Received } from '../../../sim/node.ts'
import type { Result, Server } from './context.ts'
import type { Get } from './messages.ts'
import { LOG_START, positionAt } from './positions.ts'
import { send } from './trace.ts'

const requiredPosition = ({ node }: Server, { seen }: Get) => (node.settings.readFromLeader ? seen : LOG_START)

/** A server that has just restarted has applied nothing, because it does not know which of its entries are still valid. */
const isReadable = ({ entries }: Server, upTo: number) => upTo > 0 || entries.size === 0

const reject = ({ call }: Get): Result => ({ effects: [send('client', { type: 'error', call })] })

function respond({ log, entries }: Server, { call, key }: Get, upTo: number): Result {
  let index = Math.min(upTo, entries.size)
  while (index > 0 && entries.get(index)?.key !== key) index -= 1
  const value = entries.get(index)?.value ?? null
  return { effects: [send('client', { type: 'found', call, value, at: positionAt(log, upTo) })] }
}

export function isFreshEnough(server: Server, { message }: Received<Get>): boolean {
  const { log, applied } = server
  return isReadable(server, applied) && isUpToDate(positionAt(log, applied), requiredPosition(server, message))
}

export const readOnFollower = (server: Server, { message }: Received<Get>) => respond(server, message, server.applied)

export function forwardRead({ leader }: Server, { message }: Received<Get>): Result {
  return leader && !message.isSentOn ? { effects: [send(leader, { ...message, isSentOn: true })] } : reject(message)
}

export function readOnLeader(server: Server, { message }: Received<Get>): Result {
  const { lastLogIndex, lastLogTerm } = requiredPosition(server, message)
  // The leader shows any entry that the client has read on a follower, even before that follower's ack has arrived.
  const upTo = Math.max(server.applied, Math.min(lastLogIndex, server.entries.size))
  return isReadable(server, upTo) && lastLogTerm <= server.term ? respond(server, message, upTo) : reject(message)
}
