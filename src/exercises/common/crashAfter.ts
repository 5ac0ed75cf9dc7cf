import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { AimedFault } from '../exercise.ts'

/** Shorter than any disk sync, so a record that the node has only begun to save is lost. */
const DELAY_MS = 0.5

const OUTAGE_MS = 150

/** Crashes the node just after the first event that `isTarget` selects, and soon restarts it. */
export function crashAfter<T extends TraceTypes = TraceTypes>(
  node: string,
  isTarget: (event: TraceEvent<T>) => boolean,
  ifMissed: LocalizedText,
): AimedFault {
  return {
    linesFor: (event, { after }) =>
      isTarget(event) ? [`crash ${node} at ${after(DELAY_MS)}`, `restart ${node} at ${after(OUTAGE_MS)}`] : undefined,
    ifMissed,
  }
}
