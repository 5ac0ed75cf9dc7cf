// Checks what a role's `possible` and `arrows` leave out of its statechart against the transitions that a run takes.
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import type { Parameter } from '../../src/pattern-api/parameter.ts'
import type { ChartDisplay, Role } from '../../src/pattern-api/role.ts'
import { appliesToVariant, resolveSettings } from '../../src/pattern-api/settings.ts'
import { transitionName } from '../../src/pattern-api/testCoverage.ts'
import type { RunResult } from '../../src/pattern-parts/testing/simulate.ts'
import type { Coverage } from '../../src/sim/coverage.ts'
import { hasStatechart, type Statechart, statechartOf } from '../../src/sim/machine/statechart.ts'
import type { ParameterValue, Run, Settings } from '../../src/sim/run.ts'
import { chartOfRun } from '../../src/view/statechart/chartOfRun.ts'
import { listMachines, withInstances } from './machines.ts'

/** Returns the chart that the inspector draws for a run, or undefined if the role has none. */
export function chartWith(
  role: Role,
  settings: Settings,
  run: Pick<Run, 'variant' | 'interventions'>,
): Statechart | undefined {
  return hasStatechart(role.machine) ? chartOfRun(statechartOf(role.machine), role, settings, run).chart : undefined
}

type Result = Pick<RunResult, 'run' | 'settings' | 'coverage' | 'trace'>

/** Returns the transitions that a run's nodes and their instances took. */
export function wholeCoverage(pattern: Pattern, { run, settings, coverage, trace }: Result): Coverage {
  return withInstances(coverage, trace, pattern.topology(settings, run.variant, run.seed))
}

/** Returns the transitions that the run took, although its charts leave them out. */
export function findRuledOutTaken(pattern: Pattern, result: Result): string[] {
  const coverage = wholeCoverage(pattern, result)
  return listMachines(pattern).flatMap(({ owner, machine, display }) =>
    chartOfRun(statechartOf(machine), display, result.settings, result.run)
      .chart.transitions.filter((transition) => transition.ruledOut && coverage[owner]?.[transition.id] !== undefined)
      .map(
        (transition) => `Role “${owner}”, \`possible\` or \`arrows\`: the run takes “${transitionName(transition)}”.`,
      ),
  )
}

export type Choice = Pick<Run, 'variant' | 'parameters'>

/** A run without an operator's line, and one with. Which line it is makes no difference to a chart. */
export const SCRIPTS: readonly Run['interventions'][] = [[], [{ kind: 'do', node: 'any', action: 'any', at: 0 }]]

/** Returns, in each variant, a choice of parameters for each different answer of the role's `possible` and `arrows`. */
export function choicesFor(pattern: Pattern, { possible, arrows }: ChartDisplay): Choice[] {
  return pattern.variants.flatMap(({ id: variant }) => {
    const answerTo = (parameters: Settings) => {
      const settings = resolveSettings(pattern, variant, parameters)
      return JSON.stringify(
        SCRIPTS.map((lines) => [possible?.(settings, variant, lines), arrows?.(settings, variant, lines)]),
      )
    }
    const byAnswer = new Map<string, Settings>([[answerTo({}), {}]])
    const offered = pattern.parameters.filter((parameter) => appliesToVariant(parameter, variant))
    // The loop also visits the entries that it adds, so it finds combinations.
    for (const known of byAnswer.values())
      for (const parameter of offered)
        for (const value of valuesOf(parameter)) {
          const parameters = { ...known, [parameter.id]: value }
          if (!byAnswer.has(answerTo(parameters))) byAnswer.set(answerTo(parameters), parameters)
        }
    return [...byAnswer.values()].map((parameters) => ({ variant, parameters }))
  })
}

function valuesOf(parameter: Parameter): ParameterValue[] {
  if (parameter.kind === 'switch') return [true, false]
  return parameter.kind === 'choice' ? parameter.choices.map(({ value }) => value) : [parameter.min, parameter.max]
}
