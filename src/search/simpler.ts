// What makes one intervention simpler than another, for the shrinker.
import type { Intervention } from '../sim/intervention.ts'
import { US_PER_MS } from '../sim/run.ts'

/** Faults of much the same effect that are easier to explain, the easiest first. */
export function simplerThan(one: Intervention): Intervention[] {
  if ('percent' in one && one.percent < 100) return [{ ...one, percent: 100 }]
  if (one.kind !== 'partition') return []
  const all = one.groups.flat()
  const smallest = one.groups.reduce((least, group) => (group.length < least.length ? group : least))
  if (smallest.length === 1 && one.groups.length === 2) return []
  return smallest.map((node) => ({ ...one, groups: [[node], all.filter((other) => other !== node)] }))
}

/** A number in an intervention that makes it milder the lower it is. */
export interface Knob {
  readonly value: number
  readonly least: number
  /** What it should be a multiple of, the roundest first. */
  readonly steps: readonly number[]
  set(one: Intervention, value: number): Intervention
}

export const TIME_STEPS = [500, 100, 10].map((ms) => ms * US_PER_MS)

export function knobsOf(one: Intervention): Knob[] {
  const knob = (field: string, value: number, least: number, steps: readonly number[], sign = 1): Knob => {
    return { value, least, steps, set: (line, to) => ({ ...line, [field]: sign * to }) }
  }
  return [
    ...('from' in one && one.to !== undefined ? [knob('to', one.to, one.from + US_PER_MS, TIME_STEPS)] : []),
    ...('factor' in one ? [knob('factor', one.factor, 2, [1])] : []),
    ...('byUs' in one ? [knob('byUs', Math.abs(one.byUs), US_PER_MS, TIME_STEPS, Math.sign(one.byUs))] : []),
  ]
}

export function moved(one: Intervention, byUs: number): Intervention {
  if ('from' in one) return { ...one, from: one.from + byUs, ...(one.to !== undefined && { to: one.to + byUs }) }
  return one.at === undefined ? one : { ...one, at: one.at + byUs }
}
