// The group coordinator's handlers: joins, departures, heartbeats, rebalances and offset commits. The rules are in groups.ts
// and groupMachine.ts.

import { type Effect, SYNC } from '../../../../pattern-parts/node/effects.ts'
import { reduceEach } from '../../../../pattern-parts/node/reducerMachine.ts'
import type { Received } from '../../../../sim/node.ts'
import type { Heartbeat, JoinGroup, LeaveGroup, OffsetCommit } from '../messages.ts'
import { send, startTimer } from '../trace.ts'
import { type ControllerContext, groupRecords, offsetRecords, type Result } from './context.ts'
import { type GroupEvent, groupChart } from './groupMachine.ts'
import {
  applyCommit,
  type Committed,
  expire,
  type Group,
  join,
  leave,
  nextGeneration,
  offsetOf,
  recordHeartbeat,
} from './groups.ts'

/** How long an empty group waits for more members before its first rebalance (group.initial.rebalance.delay.ms). */
const INITIAL_DELAY_MS = 100

const CHECK: GroupEvent = { type: 'check' }

function setGroup({ groups }: ControllerContext, group: Group, effects: readonly Effect[] = []): Result {
  return { update: { groups: { ...groups, [group.id]: group } }, effects }
}

export function handleMemberHeartbeat(
  context: ControllerContext,
  { message, from, elapsed }: Received<Heartbeat>,
  id: string,
): Result {
  const known = context.groups[id]
  if (!known) return {}
  const { group, error } = recordHeartbeat(known, from, message, elapsed)
  const { generation, boot } = message
  return setGroup(context, group, [send(from, { type: 'HEARTBEAT_RESPONSE', generation, boot, error })])
}

export function joinGroup(context: ControllerContext, { message, from, elapsed }: Received<JoinGroup>): Result {
  const known = context.groups[message.group]
  if (!known) return {}
  const { group, isNew, shouldResend } = join(known, from, message, elapsed)
  if (shouldResend) return setGroup(context, group, sendAssignment(group, from))
  const isFirst = Object.keys(known.members).length === 0
  return advance(context, group, isNew ? { type: 'JOIN_GROUP', isFirst } : CHECK)
}

export function leaveGroup(context: ControllerContext, { message, from }: Received<LeaveGroup>): Result {
  const known = context.groups[message.group]
  const member = known?.members[from]
  if (!known || !member || member.boot !== message.boot || member.joining > message.joining) return {}
  return advance(context, leave(known, [from]), { type: 'LEAVE_GROUP' })
}

export function expireMembers(context: ControllerContext, known: Group, now: number): Result {
  const group = expire(known, context.config.sessionMs, now)
  return advance(context, group, group.members === known.members ? CHECK : { type: 'sessionExpired' })
}

export function endInitialDelay(context: ControllerContext): Result {
  return reduceEach(context, {}, Object.values(context.groups), (latest, group) =>
    advance(latest, group, { type: 'initialDelayOver' }),
  )
}

/** Steps the group's chart and stores the group. It then checks whether a rebalance is over. */
function advance(
  context: ControllerContext,
  before: Group,
  event: GroupEvent,
  earlier: readonly Effect[] = [],
): Result {
  const { state, actions, records } = groupChart.step(before.id, before.state, before, event)
  const group = state === before.state ? before : { ...before, state }
  const effects = [...earlier, ...records]
  if (actions.includes('startInitialDelay')) effects.push(startTimer(INITIAL_DELAY_MS, 'rebalance'))
  if (actions.includes('startGeneration')) return startGeneration(context, group, effects)
  return event === CHECK ? setGroup(context, group, effects) : advance(context, group, CHECK, effects)
}

function startGeneration(context: ControllerContext, group: Group, earlier: readonly Effect[]): Result {
  const next = nextGeneration(group, context.config)
  const { id, state, generation, members, assignment } = next
  return setGroup(context, next, [
    ...earlier,
    groupRecords.write(id, { state, generation, members, assignment }),
    SYNC,
    ...Object.keys(members).flatMap((to) => sendAssignment(next, to)),
  ])
}

/** A group that has had no generation is not on the disk. */
export function recordGroups({ groups }: ControllerContext): Effect[] {
  return Object.values(groups).map(({ id, state, generation }) =>
    generation === 0 ? groupChart.start(id) : groupChart.recover(id, state),
  )
}

function sendAssignment(group: Group, to: string): Effect[] {
  const { members, assignment, generation, committed } = group
  const member = members[to]
  if (!member) return []
  const { boot, joining } = member
  const partitions = assignment[to] ?? []
  const offsets = Object.fromEntries(partitions.map((partition) => [partition, offsetOf(group, partition)]))
  const epochs = Object.fromEntries(partitions.map((partition) => [partition, committed[partition]?.epoch ?? -1]))
  return [send(to, { type: 'ASSIGNMENT', generation, boot, joining, offsets, epochs })]
}

export function commitOffsets(context: ControllerContext, { message, from }: Received<OffsetCommit>): Result {
  const known = context.groups[message.group]
  if (!known) return {}
  const { group, error } = applyCommit(known, from, message)
  const { generation, boot, offsets } = message
  const writes = error
    ? []
    : [
        ...Object.keys(offsets).map((partition) =>
          offsetRecords.write(`${group.id}.${partition}`, group.committed[partition] as Committed),
        ),
        SYNC,
      ]
  return setGroup(context, group, [
    ...writes,
    send(from, { type: 'OFFSET_COMMIT_RESPONSE', generation, boot, offsets, error }),
  ])
}
