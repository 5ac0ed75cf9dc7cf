import { expect, test } from 'vitest'
import { type RunSpec, simulateSpec, situationSpec } from '../../../../pattern-parts/testing/simulate.ts'
import saga from '../../../../patterns/saga/pattern.ts'
import { sagaMachine } from '../../../../patterns/saga/protocol/sagaMachine.ts'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import { changeAt, type InstanceIndex, indexInstances, listFinished, listUnfinished } from './instances.ts'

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

test('a saga that is not recovered was lost in the crash, and has ended', () => {
  const forgetful = indexOf({ ...RETURNS, parameters: { ...RETURNS.parameters, progressLog: false } })
  expect(pathOf(forgetful, 2)?.slice(2, 4)).toEqual(['crashed null', 'lost null'])
  expect(changeAt(forgetful.changes.get(2), 1_500_000)).toMatchObject({ previous: 'executing', isEnd: true })
  expect(listUnfinished(forgetful, 1_500_000)).toEqual([])
})

test('a saga that had ended before a crash is left as it was', () => {
  const interventions = [...(RETURNS.interventions ?? []), 'crash orchestrator at 2.8s', 'restart orchestrator at 2.9s']
  expect(pathOf(indexOf({ ...RETURNS, interventions }), 2)).toEqual(pathOf(index, 2))
})
