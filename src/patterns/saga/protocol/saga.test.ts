// Tests the saga against its references: Garcia-Molina & Salem 1987 (all of T1 … Tn, or T1 … Tj and then Cj … C1), Richardson's
// Microservices Patterns, chapters 3 and 4 (idempotent participants, transactional outbox, progress on disk).

import { describe, expect, test } from 'vitest'
import type { RunResult, RunSpec } from '../../../pattern-parts/testing/simulate.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { SCRIPTED } from '../parameters.ts'
import { commitsOf, firstSagaOf, simulate } from '../testing.ts'
import type { SagaTrace } from './trace.ts'

const ORDER = ['order', 'stock', 'payment', 'delivery']
const variants = ['orchestration', 'choreography']

/** A single order, which starts at 40 ms and takes about 400 ms. */
function singleOrder(variant: string, ...interventions: string[]): RunSpec {
  const parameters = { ...SCRIPTED, example: 'order' }
  return { variant, parameters, untilMs: 8000, interventions: ['ask client order at 20ms', ...interventions] }
}

function outcomeOf({ trace }: RunResult<SagaTrace>): string | undefined {
  return firstSagaOf(trace).ended?.outcome
}

const done = (...steps: string[]) => steps.map((id) => `${id} 1 done`)
const undone = (...steps: string[]) => steps.map((id) => `${id} 1 undone`)

function expectAllClaimsHeld(result: RunResult<SagaTrace>): void {
  expect(result.verdicts).toEqual({
    'all-or-compensated': 'held',
    'compensations-in-reverse': 'held',
    'no-double-effect': 'held',
    'saga-ends': 'held',
  })
  expect(result.metrics).toMatchObject({ unfinished: 0, doubleEffects: 0 })
}

describe.each(variants)('%s', (variant) => {
  test('runs each step once, in order', () => {
    const result = simulate(singleOrder(variant))
    expect(commitsOf(result)).toEqual(done(...ORDER))
    expect(outcomeOf(result)).toBe('completed')
    expect(result.metrics).toMatchObject({ completed: 1, stepsDone: 4, stepsUndone: 0, unfinished: 0 })
  })

  test.each(ORDER.map((id, at) => [id, at] as const))(
    'compensates the earlier steps in reverse order when %s rejects its step',
    (refusing, at) => {
      const result = simulate(singleOrder(variant, `do ${refusing} refuseNext at 10ms`))
      const before = ORDER.slice(0, at)
      expect(commitsOf(result)).toEqual([
        ...done(...before),
        `${refusing} 1 refused`,
        ...undone(...before.toReversed()),
      ])
      expect(outcomeOf(result)).toBe('compensated')
    },
  )

  const nodes = [variant === 'orchestration' ? 'orchestrator' : 'bus', ...ORDER]
  test.each(nodes)('every claim holds whenever %s crashes', { tags: 'long' }, (node) => {
    const refusal = 'do delivery refuseNext at 10ms'
    const moments = crashTimesOf(simulate(singleOrder(variant, refusal)).trace, node)
    expect(moments.length).toBeGreaterThan(2)
    for (const at of moments) {
      const crash = [`crash ${node} at ${at}ms`, `restart ${node} at ${at + 350}ms`]
      const result = simulate({ ...singleOrder(variant, refusal, ...crash), untilMs: 3500 })
      expect([at, result.metrics.unfinished, result.metrics.doubleEffects]).toEqual([at, 0, 0])
      expect([at, ...Object.values(result.verdicts)]).toEqual([at, 'held', 'held', 'held', 'held'])
    }
  })

  test('nothing takes effect twice when messages are duplicated, lost and reordered', () => {
    const result = simulate({
      variant,
      parameters: { requestRate: 4, readShare: 0, example: 'order' },
      untilMs: 12_000,
      seed: 3,
      interventions: [
        'duplicate 100% on * from 0s to 6s',
        'drop 20% on * from 0s to 6s',
        'reorder on * from 2s to 6s',
        'fail 30% at delivery from 0s to 6s',
        'traffic x0.01 from 6s to 12s',
      ],
    })
    expectAllClaimsHeld(result)
    expect(result.metrics.completed).toBeGreaterThan(0)
    expect(result.metrics.compensated).toBeGreaterThan(0)
  })

  test('retries a step after a transient error', () => {
    const result = simulate({
      ...singleOrder(variant),
      parameters: { ...SCRIPTED, example: 'order', errorRate: 30 },
      seed: 4,
    })
    expect(result.metrics.technicalErrors).toBeGreaterThan(0)
    expect(result.metrics).toMatchObject({ completed: 1, stepsDone: 4, stepsRefused: 0 })
  })

  test('a compensation that keeps failing waits for an operator, who resumes it', () => {
    const resolving = variant === 'orchestration' ? 'orchestrator' : 'bus'
    const failing = ['do payment refuseNext at 10ms', 'fail 100% at stock from 330ms to 3s']
    const stuck = simulate({ ...singleOrder(variant, ...failing), untilMs: 2900 })
    expect(stuck.metrics).toMatchObject({ unfinished: 1, humanCalls: 1, technicalErrors: 4 })
    expect(stuckSagaChanges(stuck.trace).at(-1)?.sagas).toEqual([1])

    const resumed = simulate(singleOrder(variant, ...failing, `do ${resolving} resolve at 3100ms`))
    expect(commitsOf(resumed)).toEqual([...done('order', 'stock'), 'payment 1 refused', ...undone('stock', 'order')])
    expectAllClaimsHeld(resumed)
  })
})

/** The times just after each message, write and sync at the node (ms). */
function crashTimesOf(trace: readonly TraceEvent[], node: string): number[] {
  const times = trace.flatMap((event) => {
    const isHere =
      (event.type === 'message.delivered' && event.to === node) ||
      (event.type === 'message.sent' && event.from === node) ||
      ((event.type === 'disk.written' || event.type === 'disk.synced') && event.node === node)
    return isHere ? [event.t / 1000 + 0.5] : []
  })
  return [...new Set(times)]
}

/** Each change to the list of stuck sagas. */
function stuckSagaChanges(trace: readonly TraceEvent[]) {
  const calls = trace.flatMap((event) =>
    event.type === 'node.context' && 'needsHuman' in event.changes
      ? [{ t: event.t, sagas: event.changes.needsHuman }]
      : [],
  )
  // The first change is the initial value.
  return calls.slice(1)
}

describe('orchestration', () => {
  test('a lost reply repeats the command but not the step', () => {
    const result = simulate(singleOrder('orchestration', 'cut payment->orchestrator from 300ms to 450ms'))
    const commands = result.trace.filter(
      (event) => event.type === 'message.sent' && event.message.type === 'execute' && event.to === 'payment',
    )
    expect(commands).toHaveLength(2)
    expect(commitsOf(result)).toEqual(done(...ORDER))
  })

  test('a step that never replied is compensated, and its late command is rejected', () => {
    const result = simulate(
      singleOrder(
        'orchestration',
        'delay +3000ms on orchestrator->delivery from 0s to 1500ms',
        'reorder on orchestrator--delivery from 0s to 8s',
      ),
    )
    expect(commitsOf(result).slice(0, 4)).toEqual([...done('order', 'stock', 'payment'), 'delivery 1 undone'])
    expect(outcomeOf(result)).toBe('compensated')
    expectAllClaimsHeld(result)
  })

  /** The payment fails once and its compensation twice. Every reply from the service is a second late. */
  const lateReplies: RunSpec = {
    variant: 'orchestration',
    parameters: { ...SCRIPTED, errorRate: 50, attempts: 2 },
    seed: 3,
    untilMs: 8000,
    interventions: ['ask client order at 100ms', 'delay +1s on payment->orchestrator from 1ms to 8s'],
  }

  test('does not count a late error from a step against its compensation', () => {
    const { trace } = simulate(lateReplies)
    const errors = trace.filter(
      (event) => event.type === 'message.delivered' && event.message.type === 'error' && event.from === 'payment',
    )
    const of = errors.map((event) =>
      'message' in event && event.message.type === 'error' ? [event.t, event.message.of] : [],
    )
    expect(of).toEqual([
      [1_665_000, 'execute'],
      [2_266_000, 'compensate'],
      [2_566_000, 'compensate'],
    ])
    // The saga becomes stuck one disk sync after the error.
    expect(stuckSagaChanges(trace)[0]).toEqual({ t: 2_567_000, sagas: [1] })
  })

  test('a late reply to the compensation resumes a stuck saga', () => {
    const result = simulate(lateReplies)
    expect(stuckSagaChanges(result.trace)[1]).toMatchObject({ sagas: [] })
    expect(outcomeOf(result)).toBe('compensated')
    expectAllClaimsHeld(result)
  })

  test('logs its progress before each command', () => {
    const { trace } = simulate(singleOrder('orchestration'))
    const logged = new Set<string>()
    for (const event of trace) {
      if (event.type === 'disk.written' && event.node === 'orchestrator') logged.add(JSON.stringify(event.value))
      if (event.type !== 'message.sent' || event.message.type !== 'execute') continue
      expect(logged).toContain(JSON.stringify({ phase: 'executing', step: ORDER.indexOf(event.to) }))
    }
    expect(logged.size).toBe(5)
  })

  test('without the progress log, a crash leaves the saga unfinished', () => {
    const parameters = { ...SCRIPTED, progressLog: false }
    const result = simulate({
      ...singleOrder('orchestration', 'crash orchestrator at 250ms', 'restart orchestrator at 300ms'),
      parameters,
    })
    expect(result.verdicts['saga-ends']).toBe('violated')
    expect(result.metrics).toMatchObject({ unfinished: 1, stepsDone: 3, stepsUndone: 0 })
  })

  test('without deduplication a late reply causes two charges and one refund', () => {
    const parameters = { ...SCRIPTED, deduplication: false }
    const result = simulate({
      ...singleOrder(
        'orchestration',
        'do delivery refuseNext at 10ms',
        'delay +350ms on payment->orchestrator from 200ms to 400ms',
      ),
      parameters,
    })
    const { entry } = firstSagaOf(result.trace).records.payment ?? {}
    expect(entry).toMatchObject({ applied: 2, undone: 1 })
    expect(result.metrics.doubleEffects).toBe(1)
  })
})

describe('choreography', () => {
  /** A crash between the first commit and the publication of its event. */
  const crash = ['crash order at 110ms', 'restart order at 300ms']

  test('without the outbox, a crash between commit and publication loses the event', () => {
    const parameters = { ...SCRIPTED, example: 'order', outbox: false }
    const result = simulate({ ...singleOrder('choreography', ...crash), parameters })
    expect(commitsOf(result)).toEqual(done('order'))
    expect(result.verdicts['saga-ends']).toBe('violated')
  })

  test('with the outbox, the event is published after the crash', () => {
    const result = simulate(singleOrder('choreography', ...crash))
    expect(commitsOf(result)).toEqual(done(...ORDER))
    expectAllClaimsHeld(result)
  })

  test('without deduplication, repeating a step does not restart a finished saga', () => {
    const { trace, verdicts, metrics } = simulate({
      variant: 'choreography',
      parameters: { ...SCRIPTED, deduplication: false },
      untilMs: 30_000,
      interventions: ['ask client product at 100ms', 'cut product->client from 100ms to 700ms'],
    })
    const sent = trace.flatMap((event) => (event.type === 'message.sent' ? [event.message.type] : []))
    expect(sent.lastIndexOf('accepted')).toBeGreaterThan(sent.indexOf('result'))
    expect(metrics).toMatchObject({ unfinished: 0 })
    expect(verdicts['saga-ends']).toBe('held')
  })

  test('publishes the events of a rejected product in order', () => {
    const parameters = { ...SCRIPTED, example: 'product' }
    const interventions = ['ask client product at 20ms', 'do metadata refuseNext at 10ms']
    const { trace } = simulate({ variant: 'choreography', parameters, interventions, untilMs: 2000 })
    const published = trace.flatMap((event) =>
      event.type === 'message.sent' && event.to === 'bus' && event.message.type !== 'ack' ? [event.message.type] : [],
    )
    expect(published).toEqual([
      'product-created-successfully',
      'price-created-successfully',
      'metadata-creation-failed',
      'price-deleted-successfully',
    ])
  })
})

describe('a reader', () => {
  test('makes a dirty read between two steps, and a consistent one afterwards', () => {
    const result = simulate(singleOrder('orchestration', 'ask reader read at 250ms', 'ask reader read at 1s'))
    const seen = result.trace.flatMap((event) =>
      event.type === 'operation.completed' && event.client === 'reader' ? [event.value] : [],
    )
    expect(seen).toEqual([
      {
        saga: 1,
        halfDone: true,
        steps: { order: 'done', stock: 'done', payment: 'none', delivery: 'none' },
      },
      {
        saga: 1,
        halfDone: false,
        steps: { order: 'done', stock: 'done', payment: 'done', delivery: 'done' },
      },
    ])
    expect(result.metrics).toMatchObject({ reads: 2, dirtyReads: 1, dirtyReadsPercent: 50 })
  })
})
