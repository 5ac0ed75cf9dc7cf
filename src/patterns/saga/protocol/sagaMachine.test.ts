// Takes every transition of the saga statechart, for a saga of three steps with two attempts each.
import { expect, test } from 'vitest'
import { type Phase, type SagaEvent, sagaAt, sagaChart } from './sagaMachine.ts'

const EVENTS: Readonly<Record<string, SagaEvent>> = {
  stepError: { type: 'error', of: 'execute' },
  compensationError: { type: 'error', of: 'compensate' },
}

const NEXT = 'logProgress sendCommand'
const END = 'logProgress reportOutcome'

test.each<[Phase, number, string, string, string]>([
  ['executing', 0, 'done', 'executing 1', NEXT],
  ['executing', 2, 'done', 'completed 2', END],
  ['executing', 0, 'refused', 'compensated 0', END],
  ['executing', 2, 'refused', 'compensating 1', NEXT],
  ['executing', 1, 'retry', 'executing 1', 'sendCommand'],
  ['executing', 1, 'retry retry', 'compensating 1', NEXT],
  ['executing', 1, 'compensated', 'executing 1', ''],
  ['compensating', 1, 'compensated', 'compensating 0', NEXT],
  ['compensating', 0, 'compensated', 'compensated 0', END],
  ['compensating', 1, 'retry retry retry', 'compensating 1', 'sendCommand'],
  ['compensating', 1, 'done', 'compensating 1', ''],
  ['compensating', 1, 'stepError compensationError', 'compensating 1', ''],
  ['compensating', 1, 'compensationError compensationError', 'stuck 1', 'logProgress'],
  ['stuck', 1, 'retry', 'stuck 1', ''],
  ['stuck', 1, 'resolve', 'compensating 1', NEXT],
  ['stuck', 1, 'compensated', 'compensating 0', NEXT],
  ['stuck', 0, 'compensated', 'compensated 0', END],
])('%s at step %i, on “%s”, becomes %s', (phase, step, events, expectedState, expectedActions) => {
  let saga = { ...sagaAt({ phase, step }, 3, 2), actions: [] as readonly string[] }
  for (const type of events.split(' '))
    saga = sagaChart.step(1, saga.state, saga.context, EVENTS[type] ?? ({ type } as SagaEvent))
  expect([`${saga.state} ${saga.context.step}`, saga.actions.join(' ')]).toEqual([expectedState, expectedActions])
})
