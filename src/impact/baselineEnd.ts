// Sets the end of a “what if?” beside that of its baseline, so that the story's own trouble does not pass for an effect of the change.
import type { Status } from '../pattern-api/status.ts'
import type { LocalizedText } from '../text/localizedText.ts'

export interface BaselineEnd {
  /** What the baseline lacks, such as “your change”. */
  readonly change: LocalizedText
  /** Its final status, or `same` if that is also the changed run's. */
  readonly status: Pick<Status, 'level' | 'says'> | 'same'
  /** Set if it also lacks the story's later lines, so that it may end otherwise than the story. */
  readonly hasStoppedScript?: true
}

export interface ComparedEnds {
  /** A baseline that ends `working` is left out, since its sentence tells nothing. */
  readonly baseline?: BaselineEnd
  readonly endsAtSameLevel?: true
}

export const isSameStatus = (a: Status, b: Status): boolean => a.level === b.level && a.says.en === b.says.en

export function compareEnds(baseline: Status, changed: Status, change: LocalizedText): ComparedEnds {
  const { level, says } = baseline
  const status = isSameStatus(baseline, changed) ? 'same' : { level, says }
  return {
    ...(level !== 'working' && { baseline: { change, status } }),
    ...(level !== null && level === changed.level && { endsAtSameLevel: true }),
  }
}
