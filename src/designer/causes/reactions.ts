// What the control plane did about a failure, and when that took effect.
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { AccountStep } from '../../sim/violation.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mentionAll } from '../../text/mentions.ts'
import type { Phase, Phases } from '../control/configuration.ts'
import type { DesignTrace } from '../messages.ts'
import { controlFields } from '../shownFields.ts'

/** Returns the first failover and the first start of replicas that had not taken effect by `fromUs`. */
export function findReactions(trace: Iterable<TraceEvent<DesignTrace>>, fromUs: number): AccountStep[] {
  const steps = new Map<Phase, AccountStep>()
  let known: Phases = {}
  for (const event of trace) {
    const { phases, readyAt = {} } = controlFields.changedBy(event)
    if (!phases) continue
    for (const phase of ['promoting', 'starting'] as const) {
      const nodes = Object.keys(phases).filter((node) => phases[node] === phase && known[node] !== phase)
      const readyUs = (readyAt[nodes[0] ?? ''] ?? 0) * US_PER_MS
      if (readyUs > fromUs && !steps.has(phase)) steps.set(phase, { event, says: describe(phase, nodes, readyUs) })
    }
    known = phases
  }
  return [...steps.values()]
}

function describe(phase: Phase, nodes: readonly string[], readyUs: number): LocalizedText {
  const [names, time] = [mentionAll(nodes), formatDuration(readyUs)]
  if (phase === 'promoting')
    return {
      en: `The primary is given up. ${names.en} is promoted, and will take writes from ${time.en}.`,
      fr: `Le primaire est écarté. La promotion de ${names.fr} commence, et prendra fin à ${time.fr}.`,
    }
  return {
    en: `The autoscaler starts ${names.en}, which will be ready at ${time.en}.`,
    fr: `L’autoscaling démarre ${names.fr}. Mise en service prévue à ${time.fr}.`,
  }
}
