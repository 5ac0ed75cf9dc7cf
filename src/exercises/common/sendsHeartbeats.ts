// The monitor of a leader's heartbeats, for the bully and Raft exercises.
import { mapValues, withKey, withoutKey } from '../../pattern-parts/node/records.ts'
import type { ElectionSettings } from '../../patterns/leader-election/parameters.ts'
import type { Deadline, Monitor } from '../../sim/claim.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { otherNodes } from './elections.ts'
import { deadlineMonitor } from './ruleMonitor.ts'
import { REACTION_US } from './sendsPromptly.ts'
import { sendingTests } from './sentBy.ts'

/** When the next heartbeat is due, by leader and recipient. */
type Schedules = Readonly<Record<string, Readonly<Record<string, Deadline>>>>

interface Protocol<T extends TraceTypes> {
  readonly heartbeat: T['message']['type']
  /** False if the leader announces itself with another message. */
  readonly isFirstImmediate: boolean
  /** Returns the node that may start a new interval at this event, if any. */
  restartIn?(event: TraceEvent<T>): string | undefined
}

export function sendsHeartbeats<T extends TraceTypes = TraceTypes>(
  settings: ElectionSettings,
  protocol: Protocol<T>,
): Monitor<unknown> {
  const { heartbeat, isFirstImmediate, restartIn } = protocol
  const isHeartbeat = sendingTests<T>().sending(heartbeat)
  const intervalUs = settings.heartbeatInterval * US_PER_MS
  const schedulesFold: TraceFold<Schedules, T> = {
    start: {},
    next: (schedules, event, id) => {
      if (event.type === 'node.state' && event.state === 'leader') {
        const first = { due: event.t + (isFirstImmediate ? 0 : intervalUs) + REACTION_US, evidence: [id] }
        const schedule = Object.fromEntries(otherNodes(event.node, settings).map((other) => [other, first]))
        return withKey(schedules, event.node, schedule)
      }
      if (event.type === 'node.state' || event.type === 'node.crashed') return withoutKey(schedules, event.node)
      const isSent = isHeartbeat(event)
      const leader = isSent ? event.from : restartIn?.(event)
      const schedule = leader && schedules[leader]
      if (!schedule) return schedules
      const next = { due: event.t + intervalUs + REACTION_US, evidence: [id] }
      return withKey(schedules, leader, isSent ? withKey(schedule, event.to, next) : mapValues(schedule, () => next))
    },
  }
  // An interval of 0 turns the built-in node's heartbeats off.
  return deadlineMonitor(schedulesFold, isHeartbeat, (schedules) =>
    intervalUs === 0 ? [] : Object.values(schedules).flatMap((schedule) => Object.values(schedule)),
  )
}
