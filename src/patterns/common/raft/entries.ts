// What a pattern that runs Raft says itself: what its entries are for, and whether its members change.
import type { Received } from '../../../sim/node.ts'
import type { Json } from '../../../sim/run.ts'
import type { Request } from '../leaderClient.ts'
import type { Reaction } from '../ruled.ts'
import type { Appended, Log } from './log.ts'
import type { AddServer, AppendEntries, AppendEntriesResponse, RemoveServer } from './messages.ts'
import type { Progress } from './progress.ts'
import type { Voter } from './voter.ts'

/** What a pattern makes of the log, as pure rules. Whatever they change of it they force to the disk (`forced`). */
export interface Entries<Node extends Voter> {
  /** What goes with the terms of these entries to those who lack them; or what they are sent instead. */
  carries?(node: Node, appended: Appended): Readonly<Record<string, Json>>
  /** Whether that may be a snapshot. */
  readonly hasSnapshots?: boolean
  /** Whether messages are limited in size, to the entries of one term; otherwise one holds all that a follower lacks. */
  readonly oneTermPerMessage?: boolean
  /** The leader has spoken, and by the log's own rules a follower's is `log` now. */
  follows(node: Node, message: AppendEntries, log: Log): Reaction<Node>
  /** It has been elected. */
  leads(node: Node): Reaction<Node>
  /** Somebody asks it, as the leader, for something. */
  takes(node: Node, request: Received<Request>): Reaction<Node>
  /** As the leader it gets an answer, which may tell nothing new of that follower's log. */
  hears?(node: Node, answer: Received<AppendEntriesResponse>): Reaction<Node>
  /** As the leader it knows more of the others' logs than before: `progress`. */
  advances(node: Node, progress: Progress): Reaction<Node>
  /** Where servers come and go while the others are at work. */
  readonly membership?: Membership<Node>
}

export interface Membership<Node extends Voter> {
  /** Whether it waits to become a member, and stands for no election meanwhile. */
  isOutside(node: Node): boolean
  /** It asks whoever leads to let it in. */
  joins(node: Node): Reaction<Node>
  /** It is told to leave: it asks to be let go. */
  leaves(node: Node): Reaction<Node>
  /** As the leader it is asked for one of these. */
  changes(node: Node, asked: Received<AddServer | RemoveServer>): Reaction<Node>
}
