// Computes the faults that are active at a given time, as a pure function of the interventions. The kernel simulates
// them and the stage draws them.
import { type Intervention, type LinkSelector, startTime } from '../intervention.ts'
import { isCrash } from '../interventionCategory.ts'

export interface Faults {
  /** Groups of nodes that cannot reach each other. A node in no group can reach every node. */
  readonly partition: readonly (readonly string[])[] | null
  readonly cuts: readonly LinkSelector[]
  readonly drops: readonly { readonly link: LinkSelector; readonly percent: number }[]
  readonly duplicates: readonly { readonly link: LinkSelector; readonly percent: number }[]
  readonly delays: readonly { readonly link: LinkSelector; readonly byUs: number }[]
  readonly reorders: readonly LinkSelector[]
  readonly paused: readonly string[]
  /** Slowdown factors, by node. */
  readonly slow: Readonly<Record<string, number>>
  readonly diskSlow: Readonly<Record<string, number>>
  readonly diskFull: readonly string[]
  /** The total offset of each node's clock. */
  readonly skewUs: Readonly<Record<string, number>>
  /** Clock rate by node (1 = true time). */
  readonly drift: Readonly<Record<string, number>>
  /** The percentage of requests that get an error response, by node. */
  readonly fail: Readonly<Record<string, number>>
  /** The multiplier of the request rate. During a ramp, this is the higher of its two ends. */
  readonly traffic: number
  readonly ramp: Ramp | null
}

/** A multiplier that changes linearly, from `first` at time `from` to `factor` at time `to` (µs). */
export interface Ramp {
  readonly first: number
  readonly factor: number
  readonly from: number
  readonly to: number
}

/** True if the selector covers a message sent from node `from` to node `to`. */
export function selectsLink(link: LinkSelector, from: string, to: string): boolean {
  const matches = (a: string, b: string) => (link.a === '*' || link.a === a) && (link.b === '*' || link.b === b)
  return matches(from, to) || (link.way === 'both' && matches(to, from))
}

/** True if there is no partition or cut to heal. */
export function isFullyConnected({ partition, cuts }: Pick<Faults, 'partition' | 'cuts'>): boolean {
  return partition === null && cuts.length === 0
}

/**
 * Returns the faults that are active at `t` (µs). A fault is active from its start, inclusive, to its end, exclusive.
 */
export function faultsAt(interventions: readonly Intervention[], t: number): Faults {
  // Sort by start time. Interventions that start together keep their order in the list.
  const active = activeLines(interventions, t).sort((a, b) => startTime(a) - startTime(b))
  const ofKind = <K extends Intervention['kind']>(...kinds: K[]) =>
    active.filter((intervention): intervention is Extract<Intervention, { kind: K }> =>
      (kinds as string[]).includes(intervention.kind),
    )
  // If several traffic interventions overlap, the one that started last applies.
  const traffic = ofKind('traffic').at(-1)
  return {
    partition: ofKind('partition')[0]?.groups ?? null,
    cuts: ofKind('cut').map((intervention) => intervention.link),
    drops: ofKind('drop').map(({ link, percent }) => ({ link, percent })),
    duplicates: ofKind('duplicate').map(({ link, percent }) => ({ link, percent })),
    delays: ofKind('delay').map(({ link, byUs }) => ({ link, byUs })),
    reorders: ofKind('reorder').map((intervention) => intervention.link),
    paused: ofKind('pause').map((intervention) => intervention.node),
    // Factors do not multiply: if several overlap on a node, the one that started last applies.
    slow: Object.fromEntries(ofKind('slow').map((intervention) => [intervention.node, intervention.factor])),
    diskSlow: Object.fromEntries(ofKind('diskSlow').map((intervention) => [intervention.node, intervention.factor])),
    diskFull: ofKind('diskFull').map((intervention) => intervention.node),
    skewUs: skewAt(interventions, t),
    drift: Object.fromEntries(ofKind('drift').map((intervention) => [intervention.node, intervention.rate])),
    fail: Object.fromEntries(ofKind('fail').map((intervention) => [intervention.node, intervention.percent])),
    traffic: traffic ? Math.max(traffic.factor, traffic.first ?? 0) : 1,
    ramp: traffic ? rampOf(traffic) : null,
  }
}

/** Returns the ramp of a traffic intervention, or null if its factor is constant. */
export function rampOf({ first, factor, from, to }: Extract<Intervention, { kind: 'traffic' }>): Ramp | null {
  return first === undefined || to === undefined ? null : { first, factor, from, to }
}

/** A ramp that is cut short may end up to this much later (µs) than asked. */
export const RAMP_END_SLACK_US = 100
/** A line gives a factor in millionths. */
const FACTOR_SCALE = 1e6

/**
 * Returns the intervention with its end moved to `t` (µs). A ramp keeps its slope, or its earlier requests would move. So it
 * ends at the first instant whose factor a line can give exactly.
 */
export function endingAt(intervention: Extract<Intervention, { from: number }>, t: number): Intervention {
  const ramp = intervention.kind === 'traffic' ? rampOf(intervention) : null
  if (!ramp) return { ...intervention, to: t }
  const rise = Math.round((ramp.factor - ramp.first) * FACTOR_SCALE)
  const riseAt = (end: number) => (rise * (end - ramp.from)) / (ramp.to - ramp.from)
  const ends = Array.from({ length: RAMP_END_SLACK_US }, (_, laterUs) => t + laterUs)
  const to = ends.find((end) => Number.isInteger(riseAt(end))) ?? t
  const factor = Math.round(ramp.first * FACTOR_SCALE + riseAt(to)) / FACTOR_SCALE
  return { ...intervention, kind: 'traffic', factor, to }
}

function skewAt(interventions: readonly Intervention[], t: number): Record<string, number> {
  const sums: Record<string, number> = {}
  for (const intervention of interventions) {
    if (intervention.kind === 'skew' && intervention.at <= t)
      sums[intervention.node] = (sums[intervention.node] ?? 0) + intervention.byUs
  }
  return sums
}

/**
 * True for a partition, or a fault with a duration, that is in force at `t` (µs). It is false for a crash: only the trace says
 * which nodes are down, since a node can also crash by itself.
 */
export function isActive(line: Intervention, t: number, script: readonly Intervention[]): boolean {
  return ('from' in line || line.kind === 'partition') && startTime(line) <= t && t < endTime(line, script)
}

/** Returns the lines for which `isActive` holds, in the script's order. */
export function activeLines(script: readonly Intervention[], t: number): Intervention[] {
  // Finding a partition's end takes a pass over the script, and only the latest to have begun can be in force.
  let latest: Extract<Intervention, { kind: 'partition' }> | undefined
  for (const line of script)
    if (line.kind === 'partition' && line.at <= t && line.at >= (latest?.at ?? 0)) latest = line
  return script.filter((line) => (line.kind !== 'partition' || line === latest) && isActive(line, t, script))
}

/** True if `line` ends `fault` when it comes later. There is one partition at a time, so the next one ends it too. */
export function ends(line: Intervention, fault: Intervention): boolean {
  if (fault.kind === 'partition') return line.kind === 'heal' || line.kind === 'partition'
  if (fault.kind === 'cut') return line.kind === 'heal' && fault.to === undefined
  return isCrash(fault) && line.kind === 'restart' && line.node === fault.node
}

/** When a fault ends (µs), or Infinity. Of two lines at the same time, the one that is further down the script is later. */
export function endTime(fault: Intervention, script: readonly Intervention[]): number {
  if ('from' in fault && (fault.to !== undefined || fault.kind !== 'cut')) return fault.to ?? Number.POSITIVE_INFINITY
  const [start, place] = [startTime(fault), script.indexOf(fault)]
  const isLater = (line: Intervention, index: number) =>
    startTime(line) > start || (startTime(line) === start && index > place)
  return script.reduce(
    (end, line, index) => (isLater(line, index) && ends(line, fault) ? Math.min(end, startTime(line)) : end),
    Number.POSITIVE_INFINITY,
  )
}

/** Returns the kind of fault that blocks messages from `from` to `to`, or null if there is none. */
export function findBarrier(faults: Faults, from: string, to: string): 'partition' | 'cut' | null {
  if (faults.partition) {
    const groupOf = (node: string) => faults.partition?.findIndex((group) => group.includes(node)) ?? -1
    const a = groupOf(from)
    const b = groupOf(to)
    if (a >= 0 && b >= 0 && a !== b) return 'partition'
  }
  return faults.cuts.some((link) => selectsLink(link, from, to)) ? 'cut' : null
}
