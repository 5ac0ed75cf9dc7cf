import { expect, onTestFinished, test, vi } from 'vitest'
import store from '../../tests/patterns/lateCopyStore.ts'
import { reducerMachine } from '../pattern-parts/node/reducerMachine.ts'
import { simulateSpec } from '../pattern-parts/testing/simulate.ts'

test('a handler’s exception is logged once, with its place and its event, and the trace keeps only its message', () => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())
  const put = () => {
    throw new Error('Oops')
  }
  const machine = reducerMachine({ id: 'store', start: () => ({}), on: { put } })
  const broken = { ...store, roles: { ...store.roles, store: { ...store.roles.store, machine } } } as typeof store
  const play = () => simulateSpec(broken, { untilMs: 5000, interventions: [] }).trace.at(-1)
  play()
  expect(play()).toEqual({ type: 'limit', limit: 'machine', node: 'store', detail: 'Oops', t: expect.any(Number) })
  expect(log).toHaveBeenCalledOnce()
  expect(log.mock.calls[0]?.[0]).toMatch(
    /^The node “store” threw an exception while handling {"type":"put",.*\nError: Oops\n.*logError\.test\.ts:\d+/,
  )
})
