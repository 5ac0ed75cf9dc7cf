import { expect, test } from 'vitest'
import { createMachine } from 'xstate'
import { type RunSpec, simulateSpec, situationSpec } from '../../../../pattern-parts/testing/simulate.ts'
import saga from '../../../../patterns/saga/pattern.ts'
import { sagaMachine } from '../../../../patterns/saga/protocol/sagaMachine.ts'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import type { InstanceStep, TraceEvent } from '../../../../sim/trace.ts'
import { changeAt, type InstanceIndex, indexInstances, listFinished, listUnfinished, valuesAt } from './instances.ts'

const RETURNS = situationSpec(saga, 'orchestrator-returns')

function indexOf(spec: RunSpec): InstanceIndex {
  const events = createTraceBuffer([...simulateSpec(saga, spec).trace])
  return indexInstances('orchestrator', statechartOf(sagaMachine))(events)
}

const pathOf = ({ changes }: InstanceIndex, id: number) =>
  changes
    .get(id)
    ?.map(({ kind, previous, state }) => (kind === 'moved' ? `${previous} → ${state}` : `${kind} ${state}`))

const index = indexOf(RETURNS)

test('follows each saga of an orchestrator through a crash and a restart', () => {
  const statesAt = (ms: number) => [1, 2].map((id) => changeAt(index.changes.get(id), ms * 1000)?.state)
  expect([0, 440, 1000, 1510, 3000].map(statesAt)).toEqual([
    [undefined, undefined],
    ['compensating', 'executing'],
    [null, null],
    ['compensating', 'executing'],
    ['compensated', 'completed'],
  ])
  expect([0, 1000, 3000].map((ms) => listUnfinished(index, ms * 1000))).toEqual([[], [1, 2], []])
  expect([listFinished(index, 3_000_000, 5), listFinished(index, 3_000_000, 1)]).toEqual([[2, 1], [2]])
  expect(index.byOperation.get(2)).toBe(2)
})

test('takes each step and each compensation for one transition, and a command that is resent for none', () => {
  expect(pathOf(index, 1)).toEqual([
    'started executing',
    'executing → executing',
    'executing → executing',
    'executing → compensating',
    'compensating → compensating',
    'crashed null',
    'recovered compensating',
    'compensating → compensated',
  ])
  expect(pathOf(index, 2)).toEqual([
    'started executing',
    'executing → executing',
    'crashed null',
    'recovered executing',
    'executing → executing',
    'executing → executing',
    'executing → completed',
  ])
  const resent = indexOf({ ...RETURNS, parameters: { ...RETURNS.parameters, retryDelay: 40, attempts: 10 } })
  expect(pathOf(resent, 2)?.filter((step) => step === 'executing → executing')).toHaveLength(3)
})

test('a saga that is not recovered is forgotten, and has ended', () => {
  const forgetful = indexOf({ ...RETURNS, parameters: { ...RETURNS.parameters, progressLog: false } })
  expect(pathOf(forgetful, 2)?.slice(2, 4)).toEqual(['crashed null', 'forgotten null'])
  expect(changeAt(forgetful.changes.get(2), 1_500_000)).toMatchObject({ previous: 'executing', isEnd: true })
  expect(listUnfinished(forgetful, 1_500_000)).toEqual([])
})

test('a saga that had ended before a crash is left as it was', () => {
  const interventions = [...(RETURNS.interventions ?? []), 'crash orchestrator at 2.8s', 'restart orchestrator at 2.9s']
  expect(pathOf(indexOf({ ...RETURNS, interventions }), 2)).toEqual(pathOf(index, 2))
})

const counter = statechartOf(createMachine({ initial: 'open', states: { open: { on: { count: {} } } } }))

function recordsAt(t: number, kind: InstanceStep['kind'], count: number): Pick<TraceEvent, 't' | 'instances'> {
  const step = { instance: 1, kind, previous: null, state: 'open', transitions: [0], values: { count } }
  return { t, instances: [{ t, node: 'n1', cause: undefined, step }] }
}

test('values follow the steps that have no arrow, vanish in a crash, and start again with their instance', () => {
  const events = [
    { type: 'note', node: 'n1', text: '', ...recordsAt(0, 'started', 0) },
    { type: 'note', node: 'n1', text: '', ...recordsAt(10, 'moved', 1) },
    { type: 'note', node: 'n1', text: '', ...recordsAt(20, 'moved', 2) },
    { type: 'node.crashed', node: 'n1', t: 30 },
    { type: 'node.restarted', node: 'n1', ...recordsAt(40, 'started', 0) },
  ] as TraceEvent[]
  const counted = indexInstances('n1', counter)(createTraceBuffer(events))
  const countAt = (t: number) => {
    const change = changeAt(counted.changes.get(1), t)
    return change && valuesAt(change, t)?.count
  }
  expect([9, 10, 25, 35, 40].map(countAt)).toEqual([0, 1, 2, undefined, 0])
  expect(pathOf(counted, 1)).toEqual(['started open', 'crashed null', 'forgotten null', 'started open'])
})
