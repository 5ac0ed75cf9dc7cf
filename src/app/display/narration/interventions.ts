// Describes and classifies the interventions of a run, as they appear in its script and in its trace.

import type { Intervention } from '../../../sim/intervention.ts'
import { categoryOf, type InterventionCategory } from '../../../sim/interventionCategory.ts'
import { parseLine } from '../../../sim/interventions/syntax/parse.ts'
import { describeInterventionLine, describeInterventionWithTime } from '../../../sim/interventions/wording/describe.ts'
import type { Wording } from '../../../sim/interventions/wording/wording.ts'
import { US_PER_MS } from '../../../sim/time.ts'

/** Describes an intervention or a script line, with its time. */
export type InterventionDescriber = (intervention: Intervention | string) => string

export function createInterventionDescriber(wording: Wording): InterventionDescriber {
  return (intervention) =>
    typeof intervention === 'string'
      ? describeInterventionLine(intervention, wording)
      : describeInterventionWithTime(withRoundedTimes(intervention), wording)
}

/** Rounds the times to the clock's precision, for a description that is only read, and never typed. */
function withRoundedTimes(line: Intervention): Intervention {
  const round = (us: number) => Math.round(us / US_PER_MS) * US_PER_MS
  if ('from' in line) return { ...line, from: round(line.from), ...(line.to !== undefined && { to: round(line.to) }) }
  return line.at === undefined ? line : { ...line, at: round(line.at) }
}

/** Returns the category of an intervention given in its text syntax, as in the trace. */
export function categoryOfLine(line: string): InterventionCategory {
  const parsed = parseLine(line)
  return parsed.ok ? categoryOf(parsed.intervention) : 'fault'
}
