// Checks that the tests take every statechart transition except those listed under `unreached` in the pattern's
// coverage.ts. The inspector relies on that list. The transitions that `reducerMachine` generates between derived
// states are exempt.
import { type TestCoverage, type Transitions, transitionName } from '../../src/pattern-api/testCoverage.ts'
import type { Coverage } from '../../src/sim/coverage.ts'
import { statechartOf } from '../../src/sim/machine/statechart.ts'
import type { Model } from '../../src/sim/model.ts'
import { listMachines } from './machines.ts'

// Vitest caches this list of files. If it misses a new one, run `npx vitest --clearCache`.
const files = import.meta.glob<TestCoverage>('../../src/patterns/*/content/coverage.ts', {
  import: 'coverage',
  eager: true,
})

/**
 * Returns the contents of a pattern's coverage.ts. A pattern whose situations take every transition needs no such file.
 */
export function testCoverageOf(id: string): TestCoverage {
  return files[`../../src/patterns/${id}/content/coverage.ts`] ?? {}
}

/** Formats a transition as it is written in coverage.ts. */
const formatEntry = (role: string, name: string): string => `{ ${role}: ['${name}'] }`

function formatEntries(transitions: Transitions): string[] {
  return Object.entries(transitions).flatMap(([role, names]) => names.map((name) => formatEntry(role, name)))
}

function splitByCoverage(model: Model, coverage: Coverage): { reached: string[]; missed: string[] } {
  const reached: string[] = []
  const missed: string[] = []
  for (const { owner: role, machine } of listMachines(model)) {
    for (const transition of statechartOf(machine).transitions) {
      if (transition.derived) continue
      const list = coverage[role]?.[transition.id] === undefined ? missed : reached
      list.push(formatEntry(role, transitionName(transition)))
    }
  }
  return { reached, missed }
}

/** Returns a message for each transition in `reaches` that the run did not take. */
export function findMissedTargets(model: Model, reaches: Transitions, coverage: Coverage): string[] {
  const { reached } = splitByCoverage(model, coverage)
  const missed = formatEntries(reaches).filter((entry) => !reached.includes(entry))
  return missed.map((entry) => `${entry} is not taken by this run. Change the run or its “reaches”.`)
}

/** Returns a message for each difference between the `unreached` list and the combined coverage of all runs. */
export function findCoverageProblems(model: Model, { unreached = [] }: TestCoverage, coverage: Coverage): string[] {
  const { reached, missed } = splitByCoverage(model, coverage)
  const listed = unreached.flatMap(({ transitions }) => formatEntries(transitions))
  return [
    ...missed
      .filter((entry) => !listed.includes(entry))
      .map((entry) => `${entry} is never taken. Add a short run to “runs”, or list it in “unreached” with a reason.`),
    ...listed
      .filter((entry) => reached.includes(entry))
      .map((entry) => `${entry} is taken. Remove it from “unreached”.`),
    ...listed
      .filter((entry) => !reached.includes(entry) && !missed.includes(entry))
      .map((entry) => `${entry} does not exist. Correct it or remove it from “unreached”.`),
  ]
}
