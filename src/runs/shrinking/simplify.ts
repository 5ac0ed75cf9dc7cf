// Defines what makes one intervention simpler than another, for the shrinker.
import type { Intervention } from '../../sim/intervention.ts'
import { US_PER_MS } from '../../sim/time.ts'

/** Returns faults that have a similar effect but are easier to explain. */
export function simplerAlternatives(intervention: Intervention): Intervention[] {
  if ('percent' in intervention && intervention.percent < 100) return [{ ...intervention, percent: 100 }]
  // A copy's id follows that of its original. If delaying the original is enough, the `duplicate` can be removed.
  if (intervention.kind === 'delayMessage') return [{ ...intervention, message: intervention.message - 1 }]
  if (intervention.kind !== 'partition') return []
  const allNodes = intervention.groups.flat()
  const smallest = intervention.groups.reduce((best, group) => (group.length < best.length ? group : best))
  if (smallest.length === 1 && intervention.groups.length === 2) return []
  return smallest.map((node) => ({ ...intervention, groups: [[node], allNodes.filter((other) => other !== node)] }))
}

/** A numeric field of an intervention for which a lower value means a milder fault. */
export interface ShrinkableNumber {
  readonly value: number
  readonly minimum: number
  /** The value should be a multiple of one of these. The coarsest comes first. */
  readonly steps: readonly number[]
  set(intervention: Intervention, value: number): Intervention
}

export const TIME_STEPS = [500, 100, 10].map((ms) => ms * US_PER_MS)

export function shrinkableNumbersOf(intervention: Intervention): ShrinkableNumber[] {
  const shrinkable = (
    field: string,
    value: number,
    minimum: number,
    steps: readonly number[],
    sign = 1,
  ): ShrinkableNumber => {
    return { value, minimum, steps, set: (line, to) => ({ ...line, [field]: sign * to }) }
  }
  return [
    ...('from' in intervention && intervention.to !== undefined
      ? [shrinkable('to', intervention.to, intervention.from + US_PER_MS, TIME_STEPS)]
      : []),
    ...('factor' in intervention ? [shrinkable('factor', intervention.factor, 2, [1])] : []),
    ...('byUs' in intervention
      ? [shrinkable('byUs', Math.abs(intervention.byUs), US_PER_MS, TIME_STEPS, Math.sign(intervention.byUs))]
      : []),
  ]
}

export function shiftInTime(intervention: Intervention, byUs: number): Intervention {
  if ('from' in intervention)
    return {
      ...intervention,
      from: intervention.from + byUs,
      ...(intervention.to !== undefined && { to: intervention.to + byUs }),
    }
  return intervention.at === undefined ? intervention : { ...intervention, at: intervention.at + byUs }
}
