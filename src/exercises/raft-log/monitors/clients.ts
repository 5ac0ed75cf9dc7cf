import type { CommandRequest } from '../../../pattern-parts/raft/messages.ts'
import { commandOf, termOf } from '../../../patterns/consensus/claims/serverLogs.ts'
import { formatEntry } from '../../../patterns/consensus/protocol/fields.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { backlogDeadlines, deadlineMonitor, ruleMonitor } from '../../common/ruleMonitor.ts'
import { REACTION_US } from '../../common/sendsPromptly.ts'
import type { Sent } from '../../common/sentBy.ts'
import { foldWithMembers, type Members, memberOf } from '../../raft-election/monitors/members.ts'
import { type ProgramTrace, sending } from '../../raft-election/trace.ts'
import { foldWithReplicas, type Replicas, replicasFold, serverOf } from './replicas.ts'

/** The delivery of a request. */
export interface Request extends EventRef {
  readonly server: string
  readonly client: string
  readonly message: CommandRequest
  readonly command: string
}

export function requestIn(event: TraceEvent<ProgramTrace>, id: number): Request | null {
  if (event.type !== 'message.delivered' || event.message.type !== 'request') return null
  const { t, from, to } = event
  const message = event.message
  return { id, t, server: to, client: from, message, command: commandOf(formatEntry(0, message)) }
}

const isReply = sending('response', 'redirect')

export function isReplyTo(
  { server, client, message }: Request,
  event: TraceEvent<ProgramTrace>,
): event is Sent<ProgramTrace, 'response' | 'redirect'> {
  return isReply(event) && event.from === server && event.to === client && event.message.id === message.id
}

const hasCommand = (log: readonly string[], command: string | undefined) =>
  log.some((entry) => commandOf(entry) === command)

/** A leader need not append a repeated command again, provided that it can commit the entry that it has. */
function isHandled(request: Request, event: TraceEvent<ProgramTrace>, replicas: Replicas, members: Members): boolean {
  const server = replicas.servers[request.server]
  if (!server) return true
  if (!isReplyTo(request, event))
    return server.isLeader && termOf(server.log.at(-1)) === server.term && hasCommand(server.log, request.command)
  if (event.message.type === 'response') return true
  const { leader, attempt = 1 } = event.message
  const known = memberOf(members, request.server).leader ?? leader
  return !server.isLeader && attempt === (request.message.attempt ?? 1) && leader === known
}

const unhandledFold = foldWithMembers(
  { replicas: replicasFold.start, open: [] as readonly Request[] },
  (before, event, id, members) => {
    const replicas = replicasFold.next(before.replicas, event, id)
    const added = requestIn(event, id)
    const requests = added ? [...before.open, added] : before.open
    if (requests.length === 0 && replicas === before.replicas) return before
    return { replicas, open: requests.filter((request) => !isHandled(request, event, replicas, members)) }
  },
)

export const handlesRequests = deadlineMonitor(
  unhandledFold,
  (_, { state }) => state.open.length > 0,
  ({ state }) => backlogDeadlines(state.open[0], REACTION_US),
)

/** By client and request id. */
const commandsFold = foldWithReplicas<PersistentMap<string>>(EMPTY, (commands, event, id) => {
  const request = requestIn(event, id)
  return request ? put(commands, `${request.client} ${request.message.id}`, request.command) : commands
})

export const respondsAfterCommit = ruleMonitor(commandsFold, sending('response'), (event, { replicas, state }) => {
  const { log, committed } = serverOf(replicas, event.from)
  const command = lookUp(state, `${event.to} ${event.message.id}`)
  if (!hasCommand(log.slice(0, committed), command)) return false
  // A program that commits without replicating anything has had nothing to wait for, so it does not confirm the rule.
  return (
    Object.values(replicas.servers).some(
      (server) => !server.isLeader && server.log[committed - 1] === log[committed - 1],
    ) || null
  )
})
