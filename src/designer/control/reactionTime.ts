import { US_PER_MS } from '../../sim/time.ts'
import type { Component, Design } from '../design.ts'
import { autoscaleOf } from '../nodeIds.ts'
import { WINDOW_US } from '../objectives/successWindows.ts'

/** How long the design's failovers and autoscalers take to answer a fault, rounded up to whole windows (µs). */
export function reactionUs({ components }: Pick<Design, 'components'>): number {
  return Math.ceil((Math.max(0, ...components.map(reactionMs)) * US_PER_MS) / WINDOW_US) * WINDOW_US
}

function reactionMs(component: Component): number {
  const autoscale = autoscaleOf(component)
  if (autoscale) return autoscale.periodMs + autoscale.startMs
  const failover = component.kind === 'database' && component.failover
  return failover ? failover.detectMs + failover.promoteMs : 0
}
