// Lists every different statechart that a pattern can show, over its variants, its settings and an operator's lines.
import type { AnyStateMachine } from 'xstate'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { statechartOf } from '../../src/sim/machine/statechart.ts'
import { type ChartOfRun, chartOfRun } from '../../src/view/statechart/chartOfRun.ts'
import { type ChartedMachine, listMachines } from './machines.ts'
import { choicesFor, SCRIPTS } from './ruledOut.ts'

export interface ShownChart extends ChartOfRun {
  readonly owner: ChartedMachine['owner']
  /** Describes the first run that shows it. */
  readonly when: string
  readonly machine: AnyStateMachine
}

export function listCharts(pattern: Pattern): ShownChart[] {
  const shown = listMachines(pattern).filter(({ owner }) => !pattern.roles[owner]?.instances?.standsAlone)
  const all = shown.flatMap((charted) => chartsOf(pattern, charted))
  const keys = all.map(({ owner, chart, content }) => JSON.stringify([owner, chart, content.arrows]))
  return all.filter((_, index) => keys.indexOf(keys[index] as string) === index)
}

function chartsOf(pattern: Pattern, { owner, machine, display }: ChartedMachine): ShownChart[] {
  const runs = choicesFor(pattern, display).flatMap(({ variant, parameters }) =>
    SCRIPTS.map((interventions) => ({
      when: `${variant} ${JSON.stringify(parameters)}${interventions.length > 0 ? ' with an operator' : ''}`,
      variant,
      parameters,
      interventions,
    })),
  )
  const withProgram = runs.slice(0, 1).map((run) => ({ ...run, when: 'beside a learner’s program', program: '' }))
  return [...runs, ...withProgram].map((run) => ({
    owner,
    when: run.when,
    machine,
    ...chartOfRun(statechartOf(machine), display, resolveSettings(pattern, run.variant, run.parameters), run),
  }))
}
