// The monitor of `lag-drains`. Without faults, a lagging group must keep reducing its lag until it is back to normal. No
// committed offset may stay beyond the high watermark, as it can after an unclean election, because new records would be skipped.

import { MAX_GRACE_MS } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { withKey } from '../../../pattern-parts/node/records.ts'
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED, SUSPENDED, withDeadline } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { NodeContext, NodeState } from '../../../sim/trace.ts'
import type { LogSettings } from '../parameters.ts'
import { brokerFields, leaderLogsIn, leadershipsIn } from '../protocol/broker/fields.ts'
import { configOf, groupOf, groupsOf } from '../protocol/config.ts'
import { commitsIn } from '../protocol/controller/fields.ts'
import { cycleMs, progressAfterFaultMs, progressMs } from './timing.ts'

export interface LagRecovery {
  readonly disturbance: Disturbance
  /** Consumers that have left their group, and when the last one left or came back (µs). */
  readonly away: readonly string[]
  readonly membershipChangedAt: number
  /** By partition, the latest leader and its high watermark. By group and partition, the committed offset. */
  readonly leaders: Readonly<Record<string, { readonly node: string; readonly epoch: number }>>
  readonly hw: Readonly<Record<string, number>>
  readonly committed: Readonly<Record<string, number>>
  /** For each group with abnormal lag: its lowest lag so far, with the time (µs) and trace event of that minimum. */
  readonly lagging: Readonly<Record<string, EventRef & { readonly minLag: number }>>
  /** For each group with any lag: when it last made progress. This catches a small lag that never goes away. */
  readonly idle: Readonly<Record<string, EventRef>>
  /** True once a group has committed an offset after a fault, or with more lag than usual. */
  readonly isTested: boolean
  /** By group and partition: when the committed offset went beyond the high watermark. */
  readonly ahead: Readonly<Record<string, EventRef>>
}

const START: LagRecovery = {
  disturbance: UNDISTURBED,
  away: [],
  membershipChangedAt: 0,
  leaders: {},
  hw: {},
  committed: {},
  lagging: {},
  idle: {},
  isTested: false,
  ahead: {},
}

interface Rules {
  readonly groups: readonly string[]
  readonly normalLag: number
  /** How long the lag may keep growing after a fault, while producers send their buffered records (µs). */
  readonly settleUs: number
}

// Every fault can affect the lag: duplicates add records, and clock changes affect retention. Manual actions are exempt
// because the monitor tracks their effects on consumers and leaders directly.
const trackDisturbance = createDisturbanceTracker({ harmless: ['do'] })

/** The normal lag: twice the records that arrive during one cycle. */
export function normalLagOf(settings: LogSettings): number {
  const { partitions } = configOf(settings)
  return Math.ceil((2 * settings.requestRate * cycleMs(settings)) / 1000) + 2 * partitions
}

const wasDisturbed = ({ disturbance, membershipChangedAt }: LagRecovery) =>
  hasSeenFault(disturbance) || membershipChangedAt > 0

/** Until there is a fault to recover from, keeping up with the producers is the only test. */
const isKeepingUp = (state: LagRecovery) =>
  !wasDisturbed(state) && Object.values(state.committed).some((offset) => offset > 0)

/** The time of the last fault or membership change (µs). */
function undisturbedFrom({ disturbance, membershipChangedAt }: LagRecovery): number {
  return Math.max(faultFreeSince(disturbance), membershipChangedAt)
}

// A replaced leader keeps showing its log until it learns of the new epoch.
function withLeaders(state: LagRecovery, event: NodeContext): LagRecovery {
  const roles = leadershipsIn(brokerFields.changedBy(event))
  if (roles.length === 0) return state
  const leaders = { ...state.leaders }
  for (const [partition, { epoch }] of roles) {
    if (epoch >= (leaders[partition]?.epoch ?? -1)) leaders[partition] = { node: event.node, epoch }
  }
  return { ...state, leaders }
}

function afterContext(before: LagRecovery, event: NodeContext, id: number, rules: Rules): LagRecovery {
  const state = withLeaders(before, event)
  const logs = leaderLogsIn(brokerFields.changedBy(event)).filter(
    ([one]) => (state.leaders[one] ?? event).node === event.node,
  )
  const commits = commitsIn(event)
  if (logs.length === 0 && commits.length === 0) return state
  // Most changes to a log leave its high watermark where it was.
  let { hw } = state
  for (const [partition, log] of logs) if (hw[partition] !== log.hw) hw = withKey(hw, partition, log.hw)
  let { committed } = state
  for (const [group, partition, offset] of commits) committed = withKey(committed, `${group}.${partition}`, offset)
  const advanced = commits
    .filter(([group, one, offset]) => offset > (state.committed[`${group}.${one}`] ?? 0))
    .map(([group]) => group)
  const isTested = state.isTested || advanced.some((group) => wasDisturbed(state) || group in state.lagging)
  const next = { ...state, hw, committed, isTested }
  const moment = { t: event.t, id }
  const hasMoved = hw !== state.hw || committed !== state.committed
  const idle: Record<string, EventRef> = {}
  for (const group of rules.groups)
    if (totalLagIn(next, group) > 0) idle[group] = advanced.includes(group) ? moment : (state.idle[group] ?? moment)
  return {
    ...next,
    idle,
    lagging: laggingIn(next, moment, rules),
    ahead: hasMoved ? aheadIn(next, moment, rules) : state.ahead,
  }
}

export function totalLagIn({ hw, committed }: LagRecovery, group: string): number {
  let lag = 0
  for (const [partition, end] of Object.entries(hw)) lag += Math.max(0, end - (committed[`${group}.${partition}`] ?? 0))
  return lag
}

function laggingIn(
  state: LagRecovery,
  { t, id }: EventRef,
  { groups, normalLag, settleUs }: Rules,
): LagRecovery['lagging'] {
  const isSettling = wasDisturbed(state) && t < undisturbedFrom(state) + settleUs
  let { lagging } = state
  for (const group of groups) {
    const lag = totalLagIn(state, group)
    const before = lagging[group]
    if (lag <= normalLag) {
      if (!before) continue
      const { [group]: _, ...rest } = lagging
      lagging = rest
    } else if (!before || isSettling || lag < before.minLag) lagging = { ...lagging, [group]: { minLag: lag, t, id } }
  }
  return lagging
}

function aheadIn({ hw, committed, ahead }: LagRecovery, moment: EventRef, { groups }: Rules): LagRecovery['ahead'] {
  const found: Record<string, EventRef> = {}
  for (const [partition, end] of Object.entries(hw)) {
    for (const key of groups.map((group) => `${group}.${partition}`))
      if ((committed[key] ?? 0) > end) found[key] = ahead[key] ?? moment
  }
  return found
}

// A consumer that crashes after leaving its group rejoins when it restarts.
function afterState(state: LagRecovery, { node, state: now, t }: NodeState): LagRecovery {
  const wasAway = state.away.includes(node)
  if ((now === 'away') === wasAway) return state
  return {
    ...state,
    away: wasAway ? state.away.filter((one) => one !== node) : [...state.away, node],
    membershipChangedAt: t,
  }
}

function countAway({ away }: LagRecovery, group: string, settings: LogSettings): number {
  return away.filter((one) => groupOf(one, settings) === group).length
}

/** `lagging`: its lag is not shrinking. `idle`: it commits nothing. `ahead`: an offset is beyond the high watermark. */
export type Stall =
  | { readonly kind: 'lagging' | 'idle'; readonly group: string }
  | { readonly kind: 'ahead'; readonly group: string; readonly partition: string }

/** What the monitor has been waiting for since the trace event `id`. */
export function findStall(state: LagRecovery, id: number, settings: LogSettings): Stall | undefined {
  for (const group of groupsOf(settings)) {
    const away = countAway(state, group, settings)
    if (away === 0 && state.lagging[group]?.id === id) return { kind: 'lagging', group }
    if (away === settings.consumers) continue
    const partition = Object.keys(state.hw).find((one) => state.ahead[`${group}.${one}`]?.id === id)
    if (partition !== undefined) return { kind: 'ahead', group, partition }
    if (state.idle[group]?.id === id) return { kind: 'idle', group }
  }
  return undefined
}

export function lagDrains(settings: LogSettings): Monitor<LagRecovery> {
  const progressUs = Math.ceil(progressMs(settings) * US_PER_MS)
  const graceUs = Math.ceil(Math.min(progressAfterFaultMs(settings), MAX_GRACE_MS) * US_PER_MS)
  const rules: Rules = { groups: groupsOf(settings), normalLag: normalLagOf(settings), settleUs: graceUs / 2 }
  const deadlineOf = (state: LagRecovery, waits: readonly EventRef[]) => {
    const [first] = waits.toSorted((a, b) => a.t - b.t)
    const timeoutUs = wasDisturbed(state) ? Math.max(progressUs, graceUs) : progressUs
    return first && { due: Math.max(first.t, undisturbedFrom(state)) + timeoutUs, evidence: [first.id] }
  }
  return {
    start: START,
    next: (before, event, id) => {
      const disturbance = trackDisturbance(before.disturbance, event, id)
      const state = disturbance === before.disturbance ? before : { ...before, disturbance }
      if (event.type === 'node.context') return afterContext(state, event, id, rules)
      return event.type === 'node.state' ? afterState(state, event) : state
    },
    judge: (state) => {
      if (!isFaultFree(state.disturbance)) return DISTURBED
      // Catching up takes a full group. One member is enough to commit something, or to correct an offset.
      const late: EventRef[] = []
      const idle: EventRef[] = []
      let isExcused = false
      for (const group of rules.groups) {
        const away = countAway(state, group, settings)
        const lagging = state.lagging[group]
        const idleSince = state.idle[group]
        const ahead = Object.keys(state.ahead)
          .filter((key) => key.startsWith(`${group}.`))
          .map((key) => state.ahead[key] as EventRef)
        if (lagging && away === 0) late.push(lagging)
        else if (lagging) isExcused = true
        if (away === settings.consumers) isExcused ||= idleSince !== undefined || ahead.length > 0
        else {
          late.push(...ahead)
          if (idleSince) idle.push(idleSince)
        }
      }
      const deadline = deadlineOf(state, [...late, ...idle])
      if (deadline && late.length > 0) return { verdict: 'pending', ...deadline }
      const judgement = isExcused ? SUSPENDED : state.isTested || isKeepingUp(state) ? HELD : NOT_EXERCISED
      return withDeadline(judgement, deadline)
    },
  }
}
