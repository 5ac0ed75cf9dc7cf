// Checks the folds that the picture draws against the trace.
import { expect, test } from 'vitest'
import { finalStates, simulateSituation, simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import { type PartCalls, trackPartCalls } from '../../../pattern-parts/views/partCalls.ts'
import { isMissing } from '../../../pattern-parts/views/trackedRequest.ts'
import type { ScatterGatherSettings } from '../parameters.ts'
import pattern from '../pattern.ts'
import type { ScatterGatherTrace } from '../protocol/trace.ts'
import { requestStats } from './requestStats.ts'

test.each(['a-hundred-leaves', 'hedged', 'the-gap-is-hidden', 'all-or-nothing'])(
  '%s',
  { tags: 'long' },
  (situation) => {
    const { trace, settings, metrics } = simulateSituation<ScatterGatherTrace>(pattern, situation)
    const arrived = new Map<unknown, Set<unknown>>()
    const { start, next } = requestStats(settings as ScatterGatherSettings)
    let stats = start
    for (const [id, event] of trace.entries()) {
      stats = next(stats, event, id)
      if (event.type === 'message.delivered' && event.message.type === 'result') {
        const { call, part } = event.message
        arrived.set(call, (arrived.get(call) ?? new Set()).add(part))
      }
      const { tracked } = stats
      if (tracked && tracked.assembledAt === null) {
        expect(tracked.parts.filter((part) => !isMissing(part)).length).toBe(arrived.get(tracked.call)?.size ?? 0)
      }
    }
    expect(stats.responses).toBe(Number(metrics.ok) + Number(metrics.failed) + Number(metrics.unknown))
    expect(stats.latencies.at(-1)).toBeGreaterThan(0)
  },
)

test('each leaf holds as many calls as it reports, through hedges, a full queue and a crash', () => {
  const { trace } = simulateSpec<ScatterGatherTrace>(pattern, {
    variant: 'hedged',
    parameters: { requestRate: 20, workers: 1, queue: 5, serviceTime: 200, hedgingDelay: 20 },
    interventions: ['crash w2 at 1s', 'restart w2 at 1900ms'],
    untilMs: 2000,
  })
  const held = trace.reduce<PartCalls>(trackPartCalls, {})
  const states = finalStates(trace)
  expect(held.w1?.length).toBeGreaterThan(4)
  for (const id of ['w1', 'w2', 'w3'])
    expect(held[id]?.length, id).toBe(Number(states[id]?.working) + Number(states[id]?.queue))
})
