import type { CommandRequest } from '../../../pattern-parts/raft/messages.ts'
import { DEFAULT_KEY } from '../../../pattern-parts/raft/stateMachine.ts'
import { type ServerLog, termOf } from '../../../patterns/consensus/claims/serverLogs.ts'
import type { Json } from '../../../sim/json.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { MessageSent, OperationCompleted, OperationInvoked } from '../../../sim/trace.ts'
import type { ProgramAppendEntries, ProgramTrace } from '../../raft-election/trace.ts'
import { commandsIn, termsIn } from '../../raft-log/entries.ts'
import { foldWithReplicas, serverOf } from '../../raft-log/monitors/replicas.ts'

/** A copy of a request reaches a leader, which has this term and this commit index. */
interface Arrival {
  readonly server: string
  readonly term: number
  readonly committed: number
}

/** A client's operation. Its id is unique across clients, unlike that of its request. */
export interface Call {
  readonly id: number
  readonly client: string
  readonly isRead: boolean
  readonly key: string
  /** What it writes. A deletion writes null. */
  readonly value: Json
  /** The highest index of a write that had been acknowledged when the call began. */
  readonly floor: number
  /** The index of its first committed entry, where it takes effect. */
  readonly index: number | null
  readonly arrivals: readonly Arrival[]
  /** True if a later request of its client reached a leader before this one was committed. */
  readonly isOverlapped: boolean
  readonly isOpen: boolean
}

interface CommittedEntry {
  readonly term: number
  readonly callId: number | undefined
}

export interface Store {
  readonly calls: PersistentMap<Call>
  /** By `requestKey`. */
  readonly callIds: PersistentMap<number>
  /** The calls that their client still awaits. */
  readonly openIds: readonly number[]
  /** By index and term: the call in each entry that a leader has sent. The logs on display do not identify it. */
  readonly sent: PersistentMap<number>
  readonly committed: readonly CommittedEntry[]
  /** The highest index of a write that has been acknowledged. */
  readonly acknowledged: number
}

export const findCall = ({ calls }: Store, id: number | undefined) => lookUp(calls, String(id))

export const requestKey = (client: string, id: number | undefined) => `${client} ${id}`

export const callOfRequest = (store: Store, client: string, id: number | undefined) =>
  findCall(store, lookUp(store.callIds, requestKey(client, id)))

const withCall = (store: Store, call: Call): Store => ({ ...store, calls: put(store.calls, String(call.id), call) })

function afterInvocation(store: Store, { id, client, operation }: OperationInvoked<ProgramTrace>): Store {
  const { type, key = DEFAULT_KEY, value = null } = operation
  const command = { id, client, isRead: type === 'get', key: String(key), value: type === 'put' ? value : null }
  const call = { ...command, floor: store.acknowledged, index: null, arrivals: [], isOverlapped: false, isOpen: true }
  return withCall({ ...store, openIds: [...store.openIds, id] }, call)
}

function afterCompletion(store: Store, { id, outcome }: OperationCompleted<ProgramTrace>): Store {
  const call = findCall(store, id)
  if (!call) return store
  const acknowledged = Math.max(store.acknowledged, outcome === 'ok' && !call.isRead ? (call.index ?? 0) : 0)
  const openIds = store.openIds.filter((other) => other !== id)
  return withCall({ ...store, acknowledged, openIds }, { ...call, isOpen: false })
}

function afterRequest(
  store: Store,
  to: string,
  message: CommandRequest,
  { isLeader, term, committed }: ServerLog,
): Store {
  const call = findCall(store, message.operationId)
  if (!call || !isLeader) return store
  const overlapped = store.openIds
    .flatMap((id) => findCall(store, id) ?? [])
    .filter(({ id, client, index }) => client === call.client && id < call.id && index === null)
    .map((other) => ({ ...other, isOverlapped: true }))
  return [...overlapped, { ...call, arrivals: [...call.arrivals, { server: to, term, committed }] }].reduce(
    withCall,
    store,
  )
}

function afterAppendEntries(store: Store, message: ProgramAppendEntries): Store {
  const { entries, prevLogIndex } = message
  if (prevLogIndex === undefined) return store
  const commands = commandsIn(message)
  let { sent } = store
  for (const [offset, term] of termsIn(entries, prevLogIndex).entries()) {
    const command = commands[offset]
    const key = `${prevLogIndex + offset + 1} ${term}`
    if (!command || lookUp(sent, key) !== undefined) continue
    const call = callOfRequest(store, command.client, command.id)
    if (call) sent = put(sent, key, call.id)
  }
  return sent === store.sent ? store : { ...store, sent }
}

function afterSending(store: Store, { from, message }: MessageSent<ProgramTrace>): Store {
  if (message.type === 'AppendEntries') return afterAppendEntries(store, message)
  if (message.type !== 'request' || message.operationId === undefined) return store
  return { ...store, callIds: put(store.callIds, requestKey(from, message.id), message.operationId) }
}

function afterCommit(store: Store, entry: string): Store {
  const [index, term] = [store.committed.length + 1, termOf(entry)]
  const call = findCall(store, lookUp(store.sent, `${index} ${term}`))
  const after = { ...store, committed: [...store.committed, { term, callId: call?.id }] }
  return call?.index === null ? withCall(after, { ...call, index }) : after
}

export const storeFold = foldWithReplicas<Store>(
  { calls: EMPTY, callIds: EMPTY, openIds: [], sent: EMPTY, committed: [], acknowledged: 0 },
  (store, event, _, replicas) => {
    switch (event.type) {
      case 'operation.invoked':
        return afterInvocation(store, event)
      case 'operation.completed':
        return afterCompletion(store, event)
      case 'message.delivered':
        return event.message.type === 'request'
          ? afterRequest(store, event.to, event.message, serverOf(replicas, event.to))
          : store
      case 'message.sent':
        return afterSending(store, event)
      case 'node.context': {
        const { log, committed } = serverOf(replicas, event.node)
        return log.slice(store.committed.length, Math.max(0, committed)).reduce(afterCommit, store)
      }
      default:
        return store
    }
  },
)
