import { parseLine } from '../../sim/interventions/syntax/parse.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Design, Zone } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { zoneId, zonesOf } from '../zones.ts'

/** Returns the zone that the event takes down or brings back as a whole, if any. */
export function zoneChangeIn(
  design: Design,
  event: TraceEvent<DesignTrace>,
): { zone: Zone; isDown: boolean } | undefined {
  const parsed = event.type === 'intervention' ? parseLine(event.text) : null
  if (!parsed?.ok) return undefined
  const { intervention } = parsed
  if (intervention.kind !== 'crash' && intervention.kind !== 'kill' && intervention.kind !== 'restart') return undefined
  const zone = zonesOf(design).find((one) => zoneId(one) === intervention.node)
  return zone && { zone, isDown: intervention.kind !== 'restart' }
}
