// The search finds the classic bugs in programs that work as long as nothing fails.
// @module-tag long
import { expect, test } from 'vitest'
import { sparesClients } from '../../src/patterns/blank-page/claims/sparesClients.ts'
import { runAttempt } from '../../src/search/attempt.ts'
import { search } from '../../src/search/search.ts'
import type { Rule } from '../../src/search/tactic.ts'
import { ENGINE, type Run } from '../../src/sim/run.ts'

const BROADCAST_WITHOUT_RETRY = `
const learn = (node, { value }) => node.save('values', new Set(node.disk.values).add(value))
export default { on: {
  learn,
  broadcast(node, request) { learn(node, request); node.send(node.others, 'learn', request); node.reply(request) },
  read: (node, request) => node.reply(request, [...(node.disk.values ?? [])]),
} }`

const COUNTER_WITHOUT_DISK = `export default { memory: { total: 0 }, on: {
  add(node, request) { node.total += request.amount; node.reply(request) },
  read: (node, request) => node.reply(request, node.total),
} }`

test.each([
  ['broadcast', 2, BROADCAST_WITHOUT_RETRY],
  ['grow-only-counter', 1, COUNTER_WITHOUT_DISK],
])('a single fault breaks a naive %s', async (variant, nodes, program) => {
  const setup = { pattern: 'blank-page', exercise: variant, variant, parameters: { nodes }, program }
  const run: Run = { ...setup, engine: ENGINE, seed: 1, until: 6_000_000, interventions: [] }
  const target = { run, claim: `${variant}-converges`, allFaults: false }
  const { counterexample } = await search(target, { budget: 200, simulate: runAttempt })
  expect(counterexample?.isProgramError).toBeUndefined()
  expect(counterexample?.run.interventions.filter(({ kind }) => kind !== 'restart' && kind !== 'heal')).toHaveLength(1)
})

test.each([1, 3])('with %d nodes, no network fault comes between a client and its node', async (nodes) => {
  const setup = { pattern: 'blank-page', exercise: 'blank-page', variant: 'broadcast', parameters: { nodes } }
  const base: Run = {
    ...setup,
    program: BROADCAST_WITHOUT_RETRY,
    engine: ENGINE,
    seed: 1,
    until: 6_000_000,
    interventions: [],
  }
  const kinds = ['partition', 'cut', 'drop', 'delay'] as const
  const rules = kinds.map((kind) => ({ kind, trigger: null, fromMs: 0, times: 30, withinMs: 0, durationMs: 50 }))
  const { run } = await runAttempt({ run: base, claim: 'broadcast-valid', allFaults: true, rules })
  expect(run.interventions.filter((fault) => !sparesClients([fault]))).toEqual([])
  expect(new Set(run.interventions.map(({ kind }) => kind))).toEqual(new Set(nodes > 1 ? [...kinds, 'heal'] : []))
})

test.each([1, 3])('with %d nodes, no message to or from a client is held back', async (nodes) => {
  const setup = { pattern: 'blank-page', exercise: 'blank-page', variant: 'broadcast', parameters: { nodes } }
  const base = {
    ...setup,
    program: BROADCAST_WITHOUT_RETRY,
    engine: ENGINE,
    seed: 1,
    until: 6_000_000,
    interventions: [],
  }
  const rule: Rule = { kind: 'delayMessage', trigger: null, fromMs: 0, times: 30, withinMs: 0, durationMs: 1000 }
  const { run, delaysClient } = await runAttempt({
    run: base,
    claim: 'broadcast-valid',
    allFaults: true,
    rules: [rule],
  })
  expect(delaysClient).toBe(false)
  expect(run.interventions.some(({ kind }) => kind === 'delayMessage')).toBe(nodes > 1)
  expect(sparesClients(run.interventions.filter(({ kind }) => kind !== 'delayMessage'))).toBe(true)
})
