// Reads the lists that the monitor shows in the trace.
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import { detectorFields } from '../protocol/detector.ts'

/** The lists that the monitor shows have one item per server, starting with n2. */
export const peerIndex = (id: string) => Number(id.slice(1)) - 2

/** Reads one server's item from a list that the monitor shows. */
export function shownFor(monitor: NodeSnapshot | undefined, field: 'since' | 'patience', id: string): number | null {
  return detectorFields.of(monitor)[field]?.[peerIndex(id)] ?? null
}
