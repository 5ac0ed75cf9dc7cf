// The rules of a consumer group: membership, assignment and committed offsets. This is Kafka’s classic, eager protocol.
// When the membership changes, every member rejoins, and the next generation starts once all have rejoined or expired
// (see groupMachine.ts).
// Simplified: the coordinator assigns the partitions itself, as in KIP-848, instead of leaving that to a member. It also sends
// the committed offsets with the assignment, whereas Kafka’s consumers request them (OFFSET_FETCH).

import type { Config } from '../config.ts'
import type { ErrorCode, Heartbeat, JoinGroup, OffsetCommit } from '../messages.ts'
import { assign } from './assignors.ts'

type GroupMember = {
  readonly boot: number
  /** The sequence number of its latest join. */
  readonly joining: number
  /** True once it has received the assignment for this join. */
  readonly answered: boolean
  readonly heardAt: number
}

/** A committed offset, with its leader epoch, and the generation and the sequence number of its commit. */
export type Committed = {
  readonly offset: number
  readonly epoch: number
  readonly generation: number
  readonly number: number
}

export interface Group {
  readonly id: string
  readonly state: 'Empty' | 'PreparingRebalance' | 'Stable'
  readonly generation: number
  readonly members: Readonly<Record<string, GroupMember>>
  /** For each consumer that has restarted, the last heartbeat of its previous session. */
  readonly former: Readonly<Record<string, number>>
  readonly assignment: Readonly<Record<string, readonly number[]>>
  readonly committed: Readonly<Record<string, Committed>>
}

export function emptyGroup(id: string): Group {
  return { id, state: 'Empty', generation: 0, members: {}, former: {}, assignment: {}, committed: {} }
}

/**
 * Handles a join. Returns the updated group, whether the join is new, and whether to resend the member's current
 * assignment. As in Kafka, a restarted consumer is a new member, and the old member stays until its session expires.
 */
export function join(
  group: Group,
  from: string,
  message: JoinGroup,
  now: number,
): { group: Group; isNew: boolean; shouldResend: boolean } {
  const { boot, joining } = message
  const known = group.members[from]
  const isStale = known && (boot < known.boot || (boot === known.boot && joining < known.joining))
  if (isStale) return { group, isNew: false, shouldResend: false }
  const isSame = known?.boot === boot && known.joining === joining
  const answered = isSame && known.answered
  const member: GroupMember = { boot, joining, answered, heardAt: now }
  const members = { ...group.members, [from]: member }
  if (isSame) return { group: { ...group, members }, isNew: false, shouldResend: answered }
  const hasRestarted = known?.answered && boot > known.boot
  // A restarted coordinator has no heartbeat from this member yet, so it grants a full session.
  const heardAt = known && Number.isFinite(known.heardAt) ? known.heardAt : now
  const former = hasRestarted ? { ...group.former, [from]: heardAt } : group.former
  return { group: { ...group, members, former }, isNew: true, shouldResend: false }
}

export function leave(group: Group, removed: readonly string[]): Group {
  if (removed.length === 0) return group
  const members = Object.fromEntries(Object.entries(group.members).filter(([id]) => !removed.includes(id)))
  return { ...group, members }
}

/** Removes the members whose session has expired. `members` stays the same object if there is none. */
export function expire(group: Group, sessionMs: number, now: number): Group {
  const isExpired = (heardAt: number) => now - heardAt > sessionMs
  const removed = Object.entries(group.members).flatMap(([id, { heardAt }]) => (isExpired(heardAt) ? [id] : []))
  const former = Object.fromEntries(Object.entries(group.former).filter(([, heardAt]) => !isExpired(heardAt)))
  return leave({ ...group, former }, removed)
}

/** The next generation, with its assignment. */
export function nextGeneration(group: Group, { assignor, partitions }: Config): Group {
  const ids = Object.keys(group.members).sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)))
  const members = Object.fromEntries(ids.map((id) => [id, { ...(group.members[id] as GroupMember), answered: true }]))
  const assignment = ids.length === 0 ? {} : assign(assignor, ids, partitions)
  return { ...group, members, assignment, generation: group.generation + 1 }
}

/** Renews a member's session. Returns the group, and the error to send to the member, if any. */
export function recordHeartbeat(
  group: Group,
  from: string,
  { boot, generation }: Heartbeat,
  now: number,
): { group: Group; error: ErrorCode | null } {
  const known = group.members[from]
  if (known?.boot !== boot) return { group, error: 'UNKNOWN_MEMBER_ID' }
  const next = { ...group, members: { ...group.members, [from]: { ...known, heardAt: now } } }
  return { group: next, error: errorFor(next, generation) }
}

function errorFor({ state, generation: current }: Group, generation: number): ErrorCode | null {
  if (generation !== current) return 'ILLEGAL_GENERATION'
  return state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : null
}

/**
 * Stores the offsets committed by a member of the current generation. The latest commit wins even if its offset is
 * lower, as it can be after a log truncation. Simplified: sequence numbers order the commits, whereas Kafka relies on
 * the connection.
 */
export function applyCommit(
  group: Group,
  from: string,
  { boot, generation, number, offsets, epochs }: OffsetCommit,
): { group: Group; error: ErrorCode | null } {
  const known = group.members[from]
  if (known?.boot !== boot) return { group, error: 'UNKNOWN_MEMBER_ID' }
  if (generation !== group.generation) return { group, error: 'ILLEGAL_GENERATION' }
  const next = { ...group.committed }
  for (const [partition, offset] of Object.entries(offsets)) {
    const before = next[partition]
    const epoch = epochs[partition] ?? -1
    if (before?.generation !== generation || before.number < number)
      next[partition] = { offset, epoch, generation, number }
  }
  return { group: { ...group, committed: next }, error: null }
}

/** A group's committed offset in a partition, or 0 if it has never committed. */
export function offsetOf({ committed: known }: Group, partition: string | number): number {
  return known[partition]?.offset ?? 0
}
