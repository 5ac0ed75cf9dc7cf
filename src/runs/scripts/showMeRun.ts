import type { Pattern, ShowMe, Situation } from '../../pattern-api/definePattern.ts'
import { situationRun } from '../../pattern-api/initialRuns.ts'
import { type Intervention, startTime, withStartTime } from '../../sim/intervention.ts'
import type { Run } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { twinOf } from '../comparison.ts'
import { takeOver } from './takeOver.ts'

/** Returns the situation's run once its suggestion has been carried out, `laterUs` after its written time. */
export function showMeRun(pattern: Pattern, situation: Situation, showMe: ShowMe, laterUs = 0): Run {
  const { variant, parameters = {}, answeredAtMs } = showMe
  const pair = variant !== undefined && situation.twin && { pair: situation }
  const changes = { parameters, ...(variant !== undefined && { variant }), ...pair }
  const run = twinOf(situationRun(pattern, situation), changes, pattern)
  const added = linesOf(pattern, situation, showMe).map((line) => withStartTime(line, startTime(line) + laterUs))
  return {
    ...run,
    until: Math.max(run.until, answeredAtMs * US_PER_MS),
    interventions: [...takeOver(run.interventions, added, pattern), ...added],
  }
}

/** Returns the runs that the answer is true of. If the situation pauses on an event, a gesture there is a microsecond later. */
export function answerRunsOf(pattern: Pattern, situation: Situation, showMe: ShowMe): Run[] {
  const times = new Set(linesOf(pattern, situation, showMe).map((line) => startTime(line) / US_PER_MS))
  const isAtPause = times.size === 1 && times.has(situation.point?.madeAtMs ?? Number.NaN)
  return (isAtPause ? [0, 1] : [0]).map((laterUs) => showMeRun(pattern, situation, showMe, laterUs))
}

function linesOf(pattern: Pattern, situation: Situation, { interventions = [] }: ShowMe): readonly Intervention[] {
  return situationRun(pattern, { ...situation, interventions }).interventions
}
