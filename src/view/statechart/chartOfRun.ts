import type { ChartDisplay } from '../../pattern-api/role.ts'
import { applySettings } from '../../sim/machine/applySettings.ts'
import type { Statechart } from '../../sim/machine/statechart.ts'
import type { Run, Settings } from '../../sim/run.ts'
import { applyWords } from './arrows.ts'
import type { ChartContent } from './labeller.ts'

export interface ChartOfRun {
  readonly chart: Statechart
  readonly content: ChartContent
}

/** Returns a machine's statechart as it is drawn for one run, with its words. */
export function chartOfRun(
  ofMachine: Statechart,
  { states, arrows, possible }: ChartDisplay,
  settings: Settings,
  { variant, interventions, program }: Pick<Run, 'variant' | 'interventions' | 'program'>,
): ChartOfRun {
  const words = arrows?.(settings, variant, interventions)
  const whole = applyWords(ofMachine, words ?? {})
  // A learner's program can send what the settings would rule out.
  const isNarrowed = possible && program === undefined
  return {
    chart: isNarrowed ? applySettings(whole, possible(settings, variant, interventions)) : whole,
    content: { states, arrows: words },
  }
}
