// What a server knows, whether it leads or follows, and how it keeps its log.
import type { NodeInput } from '../../sim/model.ts'
import type { Received } from '../../sim/node.ts'
import type { Json } from '../../sim/run.ts'
import type { Message } from '../../sim/trace.ts'
import { send, write } from '../common/acts.ts'
import { type Log, termAt } from '../common/raft/log.ts'
import type { Progress } from '../common/raft/progress.ts'
import type { Reaction } from '../common/ruled.ts'

/** A write, or the empty entry with which a leader begins. `call`: the client's own number for it. */
export type Entry = { readonly key: string; readonly value: Json; readonly call: number } | null

export interface Server {
  readonly about: Omit<NodeInput, 'disk'>
  readonly others: readonly string[]
  /** Rises with each failover. */
  readonly term: number
  readonly leader: string | null
  readonly log: Log
  /** What the log's entries hold. */
  readonly entries: readonly Entry[]
  /** The same as people read it: kept, because writing the whole log out at each step is slow once it is long. */
  readonly lines: readonly string[]
  /** Up to which entry readers see it. */
  readonly applied: number
  /** As a leader: how far the others are, which writes still wait for them, and whether it has given up waiting. */
  readonly progress: Progress
  readonly waiting: readonly { readonly index: number; readonly call: number }[]
  readonly waitsForNobody: boolean
}

export type Heard<Fields = object> = Received<Message & Fields>
export type Reacted = Reaction<Server>

export const leads = ({ about, leader }: Server) => leader === about.id

export const refuse = (call: Json | undefined) => ({ acts: [send('client', { type: 'error', call: call ?? null })] })

/** The log is this one now, with these entries after `from`; what is new goes to the disk's buffer. */
export function keeping(node: Server, log: Log, from: number, entries: readonly Entry[]) {
  return {
    now: {
      log,
      entries: node.entries.slice(0, from).concat(entries),
      lines: node.lines.slice(0, from).concat(linesOf(log, from, entries)),
    },
    acts: [write('log', log), ...entries.map((entry, at) => write(`entry ${from + at + 1}`, entry))],
  }
}

/** The entries after `from` as people read them: the number of their leader, and what they hold. */
export function linesOf(log: Log, from: number, entries: readonly Entry[]): string[] {
  return entries.map((entry, at) => `${termAt(log, from + at + 1)} ${entry ? `${entry.key}=${entry.value}` : ''}`)
}
