// Checks that the records of a run's instances tell a continuous story. A reducer that ignored an arrow's target would
// take its next step from another state.
import type { RunResult } from '../../src/pattern-parts/testing/simulate.ts'

export function findInstanceProblems({ trace }: Pick<RunResult, 'trace'>): string[] {
  const states = new Map<string, string>()
  const restarts = new Map<string, number>()
  const problems = new Set<string>()
  for (const event of trace) {
    if (event.type === 'node.restarted') restarts.set(event.node, event.t)
    for (const { t, node, step } of event.instances ?? []) {
      const name = `Instance “${step.instance}” of “${node}”`
      const last = states.get(name)
      if (step.kind === 'moved' && step.previous !== last)
        problems.add(`${name} leaves “${step.previous}”, but its chart had led to “${last}”.`)
      if (step.kind === 'recovered' && t !== (restarts.get(node) ?? t))
        problems.add(`${name} seems forgotten at the restart. Put \`recover\` before the first sync of \`onStart\`.`)
      states.set(name, step.state)
    }
  }
  return [...problems]
}
