// The node that fails databases over, scales components, and tells callers where to send their requests. No request goes
// through it, so while it is down, nothing changes, except that a primary can no longer renew its lease.
// Simplified: it is one node outside every zone, and callers learn of a change within one hop, with no DNS cache.
import { defineRole, type Role } from '../../pattern-api/role.ts'
import { type Effect, SYNC, typedEffects, write } from '../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../pattern-parts/node/reducerMachine.ts'
import type { NodeInput } from '../../sim/model.ts'
import type { Received, Signal } from '../../sim/node.ts'
import type { Component, Design } from '../design.ts'
import type { Report, Update } from '../messages.ts'
import { autoscaleOf, componentsByNode } from '../nodeIds.ts'
import { controlFields } from '../shownFields.ts'
import { type Autoscaled, type Scaler, scale } from './autoscaler.ts'
import { CONTROL_PLANE, heartbeatMsOf, initialConfiguration, reportingNodes } from './configuration.ts'
import { type FailingOver, failOver, leaseEnd, recordStandbys } from './failover.ts'
import { PHASE_NAMES } from './phaseNames.ts'
import { type Heard, type Plan, withPhase } from './plan.ts'

const { send, startTimer } = typedEffects<Update, Signal<'wake'>>()

interface State {
  readonly plan: Plan
  readonly heard: Heard
  /** By component. */
  readonly scalers: Readonly<Record<string, Scaler>>
}

/** The autoscaler gives up a replica that has missed this many heartbeats. */
const MISSED_HEARTBEATS = 3
/** The kernel's timers count whole µs, so a deadline is over after this margin. */
const MARGIN_MS = 0.001

export function controlPlaneRole(design: Design): Role {
  const nodes = reportingNodes(design)
  const components = componentsByNode(design)
  const databases = design.components.filter((one): one is FailingOver => one.kind === 'database' && !!one.failover)
  const autoscaled = design.components.filter((one): one is Autoscaled => autoscaleOf(one) !== undefined)

  function start({ disk, elapsed }: NodeInput): State {
    const scalerOf = ({ autoscale }: Autoscaled) => ({
      decidesAt: elapsed + autoscale.periodMs,
      samples: {},
      recent: [],
    })
    return {
      plan: (disk.plan as Plan | null) ?? { ...initialConfiguration(design, elapsed), readyAt: {} },
      // After a restart, it does not know which leases it has granted, so it lets them all run out.
      heard: Object.fromEntries(nodes.map((node) => [node, { at: elapsed }])),
      scalers: Object.fromEntries(autoscaled.map((component) => [component.id, scalerOf(component)])),
    }
  }

  /** Does whatever is due. */
  function reconcile({ plan, heard, scalers }: State, now: number): State {
    for (const database of databases) plan = failOver(plan, heard, database, now)
    for (const component of autoscaled) {
      const scaler = scalers[component.id] as Scaler
      if (now < scaler.decidesAt) continue
      const isSilent = (node: string) => now - (heard[node]?.at ?? 0) > MISSED_HEARTBEATS * heartbeatMsOf(design)
      const scaled = scale(plan, scaler, component, isSilent, now)
      plan = scaled.plan
      scalers = { ...scalers, [component.id]: scaled.scaler }
    }
    for (const [node, at] of Object.entries(plan.readyAt))
      if (at <= now) plan = withPhase(plan, [node], plan.phases[node] === 'promoting' ? 'primary' : 'serving')
    return { plan, heard, scalers }
  }

  /** Saves and announces a new plan, and waits for the next deadline. */
  function commit(before: State, after: State, now: number, ...replies: Effect[]): HandlerResult<State> {
    const { plan, heard, scalers } = after
    const deadlines = [
      ...Object.values(plan.readyAt),
      ...Object.values(scalers).map(({ decidesAt }) => decidesAt),
      ...databases.flatMap((database) => leaseEnd(plan, heard, database) ?? []),
    ].filter((at) => at > now)
    const announcement = plan === before.plan ? [] : [write('plan', plan), SYNC, send(nodes, updateOf(plan, now, null))]
    const wake = deadlines.length === 0 ? [] : [startTimer(Math.min(...deadlines) - now + MARGIN_MS, 'wake')]
    return { update: after, effects: [...announcement, ...replies, ...wake] }
  }

  const machine = reducerMachine<State>({
    id: CONTROL_PLANE,
    start,
    onStart: () => [startTimer(0, 'wake')],
    on: {
      wake: (state, { elapsed }: Signal<'wake'>) => commit(state, reconcile(state, elapsed), elapsed),
      report(state, { from, message, elapsed }: Received<Report>) {
        const after = reconcile(recordReport(state, components.get(from) as Component, from, message, elapsed), elapsed)
        return commit(state, after, elapsed, send(from, updateOf(after.plan, elapsed, message.at)))
      },
    },
  })
  return defineRole({
    title: { en: 'Control plane', fr: 'Plan de contrôle' },
    kind: 'coordinator',
    machine,
    highVolume: true,
    syncMs: 0.1,
    show: ({ plan }) => controlFields.show(plan),
    values: { phases: PHASE_NAMES },
    fields: {
      phases: { en: 'Replicas', fr: 'Réplicas' },
      readyAt: { en: 'Ready at (ms)', fr: 'Prêts à (ms)' },
    },
  })
}

function updateOf({ phases, epochs }: Plan, at: number, confirms: number | null): Update {
  return { type: 'update', phases, epochs, at, confirms }
}

function recordReport(state: State, component: Component, node: string, report: Report, now: number): State {
  // The network has reordered or duplicated it.
  if (report.at < (state.heard[node]?.report?.at ?? 0)) return state
  const heard = { ...state.heard, [node]: { at: now, report } }
  const { plan, scalers } = state
  const phase = plan.phases[node]
  if (component.kind === 'database')
    return {
      ...state,
      heard,
      plan: phase === 'primary' && report.inSync ? recordStandbys(plan, component, node, report.inSync) : plan,
    }
  const isRunning = phase === 'serving' || phase === 'draining' || phase === 'lost'
  const scaler = scalers[component.id]
  const samples = scaler && { ...scaler.samples, [node]: (scaler.samples[node] ?? []).concat(report.busyPercent ?? []) }
  return {
    plan: isRunning ? withPhase(plan, [node], report.isDraining ? 'draining' : 'serving') : plan,
    heard,
    scalers: samples ? { ...scalers, [component.id]: { ...scaler, samples } } : scalers,
  }
}
