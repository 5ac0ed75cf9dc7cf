import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TrackRun } from '../../../view/timeline/track/Track.tsx'
import { useSideNames } from '../../display/narration/useSideNames.ts'

/** The open run, and the second run of a comparison once it has started. */
export function useTrackRuns(): TrackRun[] {
  const isComparing = useSession(({ comparison }) => comparison !== null)
  const names = useSideNames()
  // The histories are mutated in place, along with the recordings.
  useSession((session) => session.recordingVersion)
  twin.useStore((session) => session.recordingVersion)
  const sides = isComparing
    ? [
        { history: statusHistory(), name: names.open },
        { history: twin.statusHistory(), name: names.twin },
      ]
    : [{ history: statusHistory() }]
  return sides.flatMap(({ history, ...side }) => (history ? { ...side, history } : []))
}

/** A request that takes this long (µs) has a tall mark. The length of the default run reflects the pattern's pace. */
export const slowTimeOf = ({ untilMs }: Pattern): number => (untilMs * US_PER_MS) / 15
