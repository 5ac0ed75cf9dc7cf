import { describe, expect, it } from 'vitest'
import { createMachine } from 'xstate'
import { countCoverage, mergeCoverage } from './coverage.ts'
import { startMachine, stepMachine } from './machine/adapter.ts'
import { statechartOf, UNNAMED } from './machine/statechart.ts'
import { createSimulation } from './simulation.ts'
import { toyRun } from './testing.ts'
import { toyModel, toySettings } from './toyModel.ts'

const UNTIL_MS = 20_000
/** The id of the greeter's transition on `greetNow`. */
const GREET_NOW = 2

function simulateToEnd(lines: readonly string[]) {
  const run = toyRun(lines, UNTIL_MS)
  const simulation = createSimulation(run, toyModel, toySettings)
  simulation.advance(run.until)
  return simulation
}

describe('coverage', () => {
  it('distinguishes guarded alternatives, and includes initial and eventless transitions', () => {
    const door = createMachine({
      initial: 'new',
      states: {
        new: { always: 'shut' },
        shut: { on: { push: [{ guard: () => false, target: 'ajar' }, { target: 'ajar' }] } },
        ajar: { always: 'shut' },
      },
    })
    const afterStart = startMachine(door, undefined)
    const afterPush = stepMachine(door, afterStart.snapshot, { type: 'push' })
    const transitionById = (id: number) => statechartOf(door).transitions[id]
    expect(afterStart.transitions?.map(transitionById)).toMatchObject([{ source: 'new' }])
    expect(afterPush.transitions?.map(transitionById)).toMatchObject([
      { source: 'shut', guard: null, earlierGuards: [UNNAMED] },
      { source: 'ajar' },
    ])
  })

  it('records the first time that any node of a role took a transition', () => {
    const { greeter } = simulateToEnd(['do n2 greetNow at 15ms', 'do n1 greetNow at 2s']).coverage()
    expect(greeter?.[GREET_NOW]).toBe(15_000)
  })

  it('is the same after an edit as in a fresh simulation', () => {
    const simulation = simulateToEnd(['do n1 greetNow at 15s'])
    for (const lines of [[], ['do n1 greetNow at 0s'], ['do n1 greetNow at 19s']]) {
      const { interventions, until } = toyRun(lines, UNTIL_MS)
      simulation.edit(interventions, until)
      simulation.advance(until)
      expect(simulation.coverage()).toEqual(simulateToEnd(lines).coverage())
    }
  })

  it('merges coverage, and returns the same object if nothing is new', () => {
    const coverage = { greeter: { 0: 5 } }
    expect(mergeCoverage(coverage, { greeter: { 0: 1 } })).toBe(coverage)
    expect(mergeCoverage(coverage, { greeter: { 2: 7 }, asker: {} })).toEqual({ greeter: { 0: 5, 2: 7 }, asker: {} })
  })

  it('counts the transitions of the roles that ran', () => {
    expect(countCoverage(toyModel, { asker: { 1: 0 } })).toEqual({ reached: 1, total: 2 })
  })
})
