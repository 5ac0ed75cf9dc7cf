// Follows how far a trace has taken each part of a challenge's goal.
import type { Condition, Goal, GoalPart } from '../../pattern-api/challenge.ts'
import type { TraceEvent } from '../../sim/trace.ts'

export interface PartProgress {
  readonly part: GoalPart
  /** The count, or the highest level, so far. A violation counts as 1. */
  readonly reached: number
  readonly needed: number
  /** For a count: the condition to apply to the next event. */
  readonly condition?: Condition
  /** For a metric: its value, once the run has ended. */
  readonly measured?: number
}

export function startGoal({ parts }: Goal): readonly PartProgress[] {
  return parts.map((part) => ({ part, reached: 0, needed: 'needed' in part ? part.needed : 1 }))
}

export function isMet({ reached, needed }: PartProgress): boolean {
  return reached >= needed
}

export function advanceGoal(goal: Goal, progress: readonly PartProgress[], event: TraceEvent): readonly PartProgress[] {
  const firstUnmet = progress.findIndex((part) => !isMet(part))
  return progress.map((part, index) =>
    isMet(part) || (goal.isOrdered && index > firstUnmet) ? part : advancePart(part, event),
  )
}

/** Judges the parts that depend on the run's final metrics. */
export function measureGoal(
  progress: readonly PartProgress[],
  metrics: Readonly<Record<string, unknown>>,
): readonly PartProgress[] {
  return progress.map((current) => {
    const { part } = current
    const measured = part.kind === 'metric' && metrics[part.metric]
    if (part.kind !== 'metric' || typeof measured !== 'number') return current
    return { ...current, measured, reached: Number(measured >= part.min && measured <= part.max) }
  })
}

function advancePart(progress: PartProgress, event: TraceEvent): PartProgress {
  const { part, reached } = progress
  switch (part.kind) {
    case 'violation':
      return event.type === 'claim.violated' && event.claim === part.claim ? { ...progress, reached: 1 } : progress
    case 'metric':
      return progress
    case 'level': {
      if (event.type !== 'node.context' || (part.node ?? event.node) !== event.node) return progress
      const level = Number(event.changes[part.field])
      return level > reached ? { ...progress, reached: level } : progress
    }
    case 'count': {
      const condition = (progress.condition ?? part.when)(event)
      if (condition === 'met') return { ...progress, reached: reached + 1, condition: part.when }
      return condition === progress.condition ? progress : { ...progress, condition }
    }
  }
}
