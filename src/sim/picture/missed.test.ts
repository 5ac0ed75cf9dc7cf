import { expect, test } from 'vitest'
import { createMachine } from 'xstate'
import { missedIn } from './missed.ts'
import { statechartOf } from './statechart.ts'

const door = createMachine({
  initial: 'shut',
  states: {
    shut: { on: { push: 'open', kick: 'open.wide' } },
    open: { initial: 'ajar', states: { ajar: {}, wide: {} } },
  },
})

test.each([
  [null, ['shut', 'open', 'open.ajar', 'open.wide'], [0, 1]],
  [[], ['open', 'open.ajar', 'open.wide'], [0, 1]],
  [[0], ['open.wide'], [1]],
  [[1], ['open.ajar'], [0]],
])('with %j taken, the states %j are missed', (taken, states, transitions) => {
  expect(missedIn(statechartOf(door), taken)).toEqual({ states: new Set(states), transitions: new Set(transitions) })
})
