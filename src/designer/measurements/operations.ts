// Tells what happens to a design's zones and replicas: outages, failovers, scaling and draining.
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mention } from '../../text/mentions.ts'
import { topologyOf } from '../components/topology.ts'
import { initialConfiguration, nodesIn, type Phase, type Phases } from '../control/configuration.ts'
import { phasesIn } from '../control/shownPlan.ts'
import type { Component, Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { autoscaleOf } from '../nodeIds.ts'
import { zoneId } from '../zones.ts'
import { OPERATIONS } from './operationTexts.ts'
import { zoneChangeIn } from './zoneChanges.ts'

export interface Operations {
  readonly phases: Phases
  /** When each zone went down, and when each replica began to drain or to be promoted (µs). */
  readonly since: Readonly<Record<string, number>>
}

export interface Report {
  readonly operations: Operations
  /** The caption of what the user has done, which replaces the usual one. */
  readonly answer?: LocalizedText
  /** What the control plane has decided. */
  readonly decisions?: readonly LocalizedText[]
}

export const initialOperations = (design: Design): Operations => ({
  phases: initialConfiguration(design).phases,
  since: {},
})

/** Returns null for an event that has nothing to do with them. */
export function readOperations(design: Design, before: Operations, event: TraceEvent<DesignTrace>): Report | null {
  const { t } = event
  const { phases, since } = before
  const next = phasesIn(event)
  if (next) {
    const changed = Object.keys(next).filter((node) => next[node] !== phases[node])
    const started = changed.filter((node) => next[node] === 'promoting' || next[node] === 'draining')
    const drains = (node: string) => next[node] === 'draining'
    return {
      ...(changed.some(drains) && { answer: OPERATIONS.draining(Object.keys(next).filter(drains)) }),
      operations: { phases: next, since: { ...since, ...Object.fromEntries(started.map((node) => [node, t])) } },
      decisions: design.components.flatMap((component) => decisionsOn(component, before, next, t)),
    }
  }
  if (event.type === 'node.crashed' && event.reason === 'killed' && phases[event.node] === 'draining')
    return { operations: before, answer: OPERATIONS.drained(mention(event.node), durationSince(before, event.node, t)) }
  const change = zoneChangeIn(design, event)
  if (!change) return null
  const id = zoneId(change.zone)
  if (!change.isDown) {
    const { [id]: downAt, ...others } = since
    const answer = OPERATIONS.zoneBack(mention(id), downAt === undefined ? null : formatDuration(t - downAt))
    return { operations: { phases, since: others }, answer }
  }
  const struck = topologyOf(design).nodes.flatMap((node) =>
    node.zone === id && phases[node.id] !== 'off' ? node.id : [],
  )
  const primaries = struck.filter((node) => phases[node] === 'primary')
  return {
    operations: { phases, since: { ...since, [id]: t } },
    answer: OPERATIONS.zoneDown(mention(id), struck, primaries),
  }
}

const durationSince = ({ since }: Operations, id: string, t: number) => formatDuration(t - (since[id] ?? t))

function decisionsOn(component: Component, before: Operations, phases: Phases, t: number): LocalizedText[] {
  const moved = (from: Phase, ...to: Phase[]) =>
    nodesIn(phases, component, ...to).filter((node) => before.phases[node] === from)
  if (component.kind === 'database' && component.failover) {
    const [deposed] = moved('primary', 'lost')
    const silence = formatDuration(component.failover.detectMs * US_PER_MS)
    return [
      ...moved('standby', 'promoting', 'primary').map((node) =>
        OPERATIONS.givenUp(mention(deposed ?? node), silence, mention(node)),
      ),
      ...moved('promoting', 'primary').map((node) =>
        OPERATIONS.promoted(mention(node), durationSince(before, node, t)),
      ),
      ...moved('standby', 'lost').map((node) => OPERATIONS.standbyLost(mention(node))),
      ...moved('lost', 'standby').map((node) => OPERATIONS.standbyBack(mention(node))),
    ]
  }
  const { name = component.id } = component
  const startTime = formatDuration((autoscaleOf(component)?.startMs ?? 0) * US_PER_MS)
  const serving = nodesIn(phases, component, 'serving').length
  const started = moved('off', 'starting', 'serving').length
  const ready = moved('starting', 'serving').length
  const stopped = moved('serving', 'off').length + moved('starting', 'off').length
  return [
    ready > 0 && OPERATIONS.ready(name, ready, serving),
    started > 0 && OPERATIONS.scalesUp(name, started, startTime),
    stopped > 0 && OPERATIONS.scalesDown(name, stopped, serving),
  ].filter((decision) => decision !== false)
}
