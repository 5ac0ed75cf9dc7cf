// Checks the rules of draft-ietf-httpapi-idempotency-key-header-09, §2.6 and §2.7, including simultaneous requests and
// a crash between the two writes.
import { describe, expect, test } from 'vitest'
import { statesOfInstance } from '../../../pattern-parts/testing/instances.ts'
import { simulateSituation, simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import pattern from '../pattern.ts'

/** The status of each response, in order, or 'replayed' for a stored response. */
const responsesIn = (trace: readonly TraceEvent[]) =>
  trace.flatMap((event) => {
    if (event.type !== 'message.sent' || event.from !== 'service') return []
    const { status, replayed } = event.message
    return [replayed === true ? 'replayed' : status]
  })

/** The balances written to the disk, in order. */
const balancesIn = (trace: readonly TraceEvent[]) =>
  trace.flatMap((event) =>
    event.type === 'disk.written' && event.key === 'balance' ? [(event.value as { value: number }).value] : [],
  )

const ONE_ATTEMPT = { requestRate: 0, jitter: 0, maxAttempts: 1, serviceTime: 300 }

const requests = (...operations: readonly string[]) => operations.map((operation) => `ask client ${operation}`)

test('a 300 ms request sent at 0, 200 and 400 ms is processed, rejected with 409, then replayed', () => {
  const interventions = requests('add key=a at 0ms', 'add key=a at 200ms', 'add key=a at 400ms')
  const { trace } = simulateSpec(pattern, { parameters: ONE_ATTEMPT, interventions, untilMs: 2000 })
  expect(responsesIn(trace)).toEqual([409, 200, 'replayed'])
  expect(balancesIn(trace)).toEqual([150])
})

describe('the same request 10 ms later', () => {
  const interventions = requests('add key=a at 0ms', 'add key=a at 10ms')
  test.each([
    ['together', [409, 200], [150]],
    ['keyFirst', [409, 200], [150]],
    ['keyLast', [200, 200], [150, 200]],
  ])('%s', (variant, responses, balances) => {
    const { trace } = simulateSpec(pattern, { variant, parameters: ONE_ATTEMPT, interventions, untilMs: 2000 })
    expect(responsesIn(trace)).toEqual(responses)
    expect(balancesIn(trace)).toEqual(balances)
  })
})

test('a reused key gets 422, and a missing key or an invalid amount gets 400', () => {
  const interventions = requests(
    'add amount=50 key=a at 0ms',
    'add amount=80 key=a at 100ms',
    'set email=b@x.fr key=a at 500ms',
    'add key=none at 600ms',
    'add amount=much at 700ms',
    'add amount=-50 at 800ms',
  )
  // The client does not retry after a permanent error.
  const { trace } = simulateSpec(pattern, {
    parameters: { ...ONE_ATTEMPT, maxAttempts: 3 },
    interventions,
    untilMs: 5000,
  })
  expect(responsesIn(trace)).toEqual([422, 200, 422, 400, 400, 400])
  expect(balancesIn(trace)).toEqual([150])
})

test('setting an address is idempotent without a key', () => {
  const { trace } = simulateSituation(pattern, 'added-twice')
  const emails = trace.flatMap((event) =>
    event.type === 'disk.written' && event.key === 'email' ? [(event.value as { value: string }).value] : [],
  )
  expect(emails).toEqual(['b@x.fr', 'b@x.fr'])
  expect(balancesIn(trace)).toEqual([150, 200])
})

test.each([
  ['answered-again', [150], 'ok'],
  ['new-key-each-time', [150, 200], 'ok'],
  ['two-at-once', [150, 200], 'ok'],
  ['one-has-to-wait', [150], 'ok'],
  ['crash-before-the-key', [150, 200], 'ok'],
  // However often the client retries, it never learns the outcome.
  ['in-work-for-ever', [150], 'unknown'],
])('%s', (id, balances, outcome) => {
  const { trace, metrics } = simulateSituation(pattern, id)
  expect(balancesIn(trace)).toEqual(balances)
  expect(metrics.addedAgain).toBe(balances.length - 1)
  const outcomes = trace.flatMap((event) => (event.type === 'operation.completed' ? [event.outcome] : []))
  expect(new Set(outcomes)).toEqual(new Set([outcome]))
})

test('a crash during the transaction stores neither the balance nor the key, and the retry stores both', () => {
  const interventions = [...requests('add at 1s'), 'crash service at 1325ms', 'restart service at 1.8s']
  const { trace } = simulateSpec(pattern, {
    parameters: { ...ONE_ATTEMPT, maxAttempts: 2 },
    interventions,
    untilMs: 5000,
  })
  expect(balancesIn(trace)).toEqual([150, 150])
  expect(responsesIn(trace)).toEqual([200])
})

test('a late retry restores the old address', () => {
  const { trace } = simulateSituation(pattern, 'old-address-back')
  const last = trace.findLast((event) => event.type === 'disk.written' && event.key === 'email')
  expect(last).toMatchObject({ value: { value: 'b@x.fr' } })
})

test.each([
  ['together', ['unknown', 'inProgress', 'unknown', 'inProgress', 'done']],
  ['keyFirst', ['unknown', 'inProgress', 'recovered inProgress', 'inProgress']],
  ['keyLast', ['unknown', 'unknown', 'unknown', 'unknown', 'done']],
])('%s: the key’s chart shows what a crash during the request leaves of it', (variant, states) => {
  const interventions = [
    ...requests('add key=a at 0ms', 'add key=a at 500ms'),
    'crash service at 200ms',
    'restart service at 300ms',
  ]
  const { trace } = simulateSpec(pattern, { variant, parameters: ONE_ATTEMPT, interventions, untilMs: 2000 })
  expect(statesOfInstance(trace, 'service', 'a')).toEqual(states)
})
