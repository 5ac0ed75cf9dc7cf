// The reference model of a failure detector: how long each server has been silent, and which ones are declared dead.
import { mapValues, withKey } from '../../pattern-parts/node/records.ts'
import { ids } from '../../pattern-parts/topologies.ts'
import type { HeartbeatSettings } from '../../patterns/heartbeat/parameters.ts'
import { detectorFields } from '../../patterns/heartbeat/protocol/detector.ts'
import { MONITOR } from '../../patterns/heartbeat/protocol/messages.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { MessageDelivered, NodeContext, TraceEvent, TraceTypes } from '../../sim/trace.ts'

/** A silence begins with the server's last heartbeat, or else with the monitor's start. */
export interface Silence extends EventRef {
  readonly followsHeartbeat: boolean
  /** True if the monitor has listed the server as dead at some point of this silence. */
  readonly isReported: boolean
}

export interface Silences {
  /** By server. Empty while the monitor is down. */
  readonly since: Readonly<Record<string, Silence>>
  /** By server that is declared dead, the id of the event that declared it. */
  readonly dead: Readonly<Record<string, number>>
}

const NOT_RUNNING: Silences = { since: {}, dead: {} }

/** True if the event changes the monitor's list of dead servers. */
export function isVerdict(event: TraceEvent<TraceTypes>): event is NodeContext {
  return event.type === 'node.context' && event.node === MONITOR && detectorFields.changedBy(event).dead !== undefined
}

export const declaredIn = (event: NodeContext) => detectorFields.changedBy(event).dead ?? []

export function isHeartbeat(event: TraceEvent<TraceTypes>): event is MessageDelivered<TraceTypes> {
  return event.type === 'message.delivered' && event.to === MONITOR
}

/** Returns the servers that the verdict adds to the list, if the event is one. */
export function newlyDeclaredIn(event: TraceEvent<TraceTypes>, { dead }: Silences): readonly string[] {
  return isVerdict(event) ? declaredIn(event).filter((server) => !(server in dead)) : []
}

/** True if the server is listed as dead, although a heartbeat has arrived since it was declared. */
export function isRefuted({ since, dead }: Silences, server: string): boolean {
  return (since[server]?.id ?? 0) > (dead[server] ?? Number.POSITIVE_INFINITY)
}

function afterVerdict(before: Silences, event: NodeContext, id: number): Silences {
  const added = newlyDeclaredIn(event, before)
  return {
    since: mapValues(before.since, (silence, server) =>
      added.includes(server) ? { ...silence, isReported: true } : silence,
    ),
    dead: Object.fromEntries(declaredIn(event).map((server) => [server, before.dead[server] ?? id])),
  }
}

export function silencesFold({ nodes }: HeartbeatSettings): TraceFold<Silences> {
  const servers = ids('n', nodes).filter((node) => node !== MONITOR)
  return {
    start: NOT_RUNNING,
    next: (before, event, id) => {
      const begin = (followsHeartbeat: boolean): Silence => ({ id, t: event.t, followsHeartbeat, isReported: false })
      if (isHeartbeat(event)) return { ...before, since: withKey(before.since, event.from, begin(true)) }
      if (isVerdict(event)) return afterVerdict(before, event, id)
      if (event.type === 'node.crashed' && event.node === MONITOR) return NOT_RUNNING
      const isStart = event.type === 'node.state' && event.node === MONITOR && Object.keys(before.since).length === 0
      return isStart ? { since: Object.fromEntries(servers.map((server) => [server, begin(false)])), dead: {} } : before
    },
  }
}
