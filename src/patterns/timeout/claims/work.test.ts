// Compares the wasted work that the fold reports with a direct count over the trace.
import { expect, test } from 'vitest'
import { simulateSituation, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import pattern from '../pattern.ts'
import { heldCalls, wastedUs, workFold } from './work.ts'

/** How long servers held calls after the client had abandoned them (µs). */
function abandonedWorkUs(trace: readonly TraceEvent[], untilUs: number): number {
  const over = new Map(trace.flatMap((event) => (event.type === 'operation.completed' ? [[event.id, event.t]] : [])))
  const held = new Map<string, number>()
  let sum = 0
  const release = (key: string, t: number) => {
    const from = Math.max(held.get(key) ?? t, over.get(Number(/\d+/.exec(key))) ?? Number.POSITIVE_INFINITY)
    sum += Math.max(0, t - from)
    held.delete(key)
  }
  for (const event of trace) {
    if (event.type !== 'node.context' || event.node === 'client' || !event.changes.calls) continue
    const now = (event.changes.calls as number[]).map((call) => `${event.node}${call}`)
    for (const key of [...held.keys()]) if (key.startsWith(event.node) && !now.includes(key)) release(key, event.t)
    for (const key of now) if (!held.has(key)) held.set(key, event.t)
  }
  for (const key of [...held.keys()]) release(key, untilUs)
  return sum
}

test.each(['one-slow-answer', 'all-stop-together', 'done-and-not-known'])('%s: wasted work matches the trace', (id) => {
  const { trace, metrics, run } = simulateSituation(pattern, id)
  expect(metrics.wastedMs).toBeCloseTo(abandonedWorkUs(trace, run.until) / US_PER_MS, 6)
})

test('wasted work grows while the servers hold an abandoned call', () => {
  const { trace } = simulateSpec(pattern, { ...situationSpec(pattern, 'one-slow-answer'), untilMs: 2400 })
  const work = foldTrace(workFold, trace)
  // All three servers have held the call since the client timed out at 2 s.
  expect(wastedUs(work, 2_400_000)).toBe(3 * 400_000)
  expect(heldCalls(work).map(({ node, call }) => `${node}${call}`)).toEqual(['shop1', 'payment1', 'bank1'])
})
