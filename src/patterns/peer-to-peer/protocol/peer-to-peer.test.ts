// Gossip against the predictions of Demers et al. 1987, and the picture's counts against the trace.
import { describe, expect, test } from 'vitest'
import { countMessages, type RunSpec, simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { GossipSettings } from '../parameters.ts'
import pattern from '../pattern.ts'
import { spreadFold } from '../picture/spread.ts'
import { uninformedAfterRound } from '../picture/theory.ts'

const simulate = (spec: RunSpec) => simulateSpec(pattern, spec)

describe('theory', () => {
  test.each([
    ['pull', [0.25, 0.062, 0.0039, 0.000015]],
    ['push', [0.3, 0.15, 0.065, 0.025]],
  ])('%s: the uninformed fraction in each round, starting from one half', (variant, expected) => {
    let uninformed = 0.5
    for (const share of expected) {
      uninformed = uninformedAfterRound(variant, uninformed)
      expect(Math.abs(uninformed - share) / share).toBeLessThan(0.03)
    }
  })

  test.each([
    { nodes: 3, neighbours: 4 },
    { nodes: 40, neighbours: 6 },
    { nodes: 40, neighbours: 12 },
    { nodes: 200, neighbours: 12 },
  ])('flooding costs 2E − N + 1 messages: $nodes nodes, $neighbours neighbours', (parameters) => {
    const { run, settings, trace, metrics } = simulate({ variant: 'flooding', parameters, untilMs: 3000 })
    const { links } = pattern.topology(settings, run.variant, run.seed)
    expect(countMessages(trace)).toEqual({ news: 2 * links.length - parameters.nodes + 1 })
    expect(metrics).toMatchObject({ informed: parameters.nodes, messages: metrics.floodingMessages })
  })
})

describe('in rounds', () => {
  const rounds = (variant: string, parameters = {}) =>
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].map((seed) => {
      const { metrics } = simulate({ variant, parameters: { jitter: 0, ...parameters }, seed, untilMs: 25_000 })
      return metrics.roundsUntilAllKnow ?? Number.POSITIVE_INFINITY
    })
  const mean = (values: readonly number[]) => values.reduce((sum, one) => sum + one, 0) / values.length

  test('push-pull beats pull, pull beats push, and push never beats doubling', () => {
    const both = rounds('pushPull')
    const pull = rounds('pull')
    const push = rounds('push')
    expect(mean(both)).toBeLessThan(mean(pull))
    expect(mean(pull)).toBeLessThan(mean(push))
    expect(Math.min(...push)).toBeGreaterThanOrEqual(6)
  })

  test('five times as many nodes take only a few rounds more', { tags: 'long' }, () => {
    expect(mean(rounds('pushPull', { nodes: 200 })) - mean(rounds('pushPull'))).toBeLessThan(5)
  })

  test('the sooner nodes stop gossiping, the more nodes are missed', { tags: 'long' }, () => {
    const reached = (stopAfter: number) =>
      mean(
        [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => {
          const parameters = { keepTelling: false, stopAfter }
          return simulate({ variant: 'push', parameters, seed, untilMs: 30_000 }).metrics.informed ?? 0
        }),
      )
    const once = reached(1)
    const twice = reached(2)
    const often = reached(4)
    expect(once).toBeLessThan(twice)
    expect(twice).toBeLessThan(often)
    expect(once).toBeLessThan(35)
  })
})

test('all nodes converge on one of two concurrent updates', () => {
  const interventions = ['do n5 tell at 3s', 'do n9 tell at 3s']
  const { trace } = simulate({ variant: 'pushPull', interventions, untilMs: 20_000 })
  const by = new Map<string, unknown>()
  for (const event of trace)
    if (event.type === 'node.context' && event.changes.by !== undefined) by.set(event.node, event.changes.by)
  expect(by.size).toBe(40)
  expect([...new Set(by.values())]).toEqual(['n9'])
})

test.each(['push', 'pull', 'pushPull'])(
  '%s: the picture counts the calls of a round, and the nodes that it informed',
  (variant) => {
    const { trace, settings } = simulate({ variant, parameters: { jitter: 0 }, untilMs: 6900 })
    const { roundCalls, deliveries, knowledge, round, history } = foldTrace(
      spreadFold(settings as GossipSettings, variant),
      trace,
    )
    const inRound = trace.filter(({ t }) => t >= 6_000_000)
    const calls = inRound.filter((event) => event.type === 'message.sent' && event.message.type !== 'answer')
    const news = (events: typeof trace) =>
      events.filter((event) => event.type === 'node.context' && Number(event.changes.news) > 0)
    expect(round).toBe(6)
    expect(roundCalls).toBe(calls.length)
    expect(history[0]).toBe(1)
    expect(deliveries).toHaveLength(news(inRound).length)
    expect(knowledge.informed).toBe(news(trace).length)
  },
)

test('a node that crashes after everybody was informed adds no redundant call', () => {
  const redundantCalls = (...interventions: string[]) =>
    simulate({ interventions, untilMs: 15_000 }).metrics.callsInVain
  expect(redundantCalls('crash n7 at 14s')).toBe(redundantCalls())
})
