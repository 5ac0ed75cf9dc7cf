import { expect, test } from 'vitest'
import { simulateSpec, situationSpec } from '../../../../pattern-parts/testing/simulate.ts'
import saga from '../../../../patterns/saga/pattern.ts'
import { phasesIn } from '../../../../patterns/saga/protocol/orchestrator.ts'
import { sagaMachine } from '../../../../patterns/saga/protocol/sagaMachine.ts'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import { indexInstances, recentInstances } from './instances.ts'

const { trace } = simulateSpec(saga, situationSpec(saga, 'orchestrator-returns'))
const sagas = { machine: sagaMachine, statesIn: phasesIn }
const index = indexInstances('orchestrator', sagas)(createTraceBuffer([...trace]))

test('follows each saga of an orchestrator through a crash and a restart', () => {
  const statesAt = (ms: number) =>
    recentInstances(index, trace.filter(({ t }) => t <= ms * 1000).length)
      .map(({ instance, state }) => `${instance} ${state}`)
      .sort()
  expect([0, 440, 1000, 1510, 3000].map(statesAt)).toEqual([
    [],
    ['1 compensating', '2 executing'],
    [],
    ['1 compensating', '2 executing'],
    ['1 compensated', '2 completed'],
  ])
})

test('takes each step and each compensation for one transition, and a command that is resent for none', () => {
  const pathOf = (id: number) =>
    index.recent.flatMap(([change]) => (change?.instance === id ? `${change.previous} → ${change.state}` : []))
  expect([pathOf(1), pathOf(2)]).toMatchInlineSnapshot(`
    [
      [
        "null → executing",
        "executing → executing",
        "executing → executing",
        "executing → compensating",
        "compensating → compensating",
        "null → compensating",
        "compensating → compensated",
      ],
      [
        "null → executing",
        "executing → executing",
        "null → executing",
        "executing → executing",
        "executing → executing",
        "executing → completed",
      ],
    ]
  `)
})
