import { expect, test } from 'vitest'
import { EXAMPLE_DESIGNS, exampleDesign } from '../../../tests/tools/exampleDesigns.ts'
import { findLessonId } from '../../runs/links/lessonLink.ts'
import { designOf } from '../testing.ts'
import type { WrittenDesign } from './schema.ts'
import { designWarnings } from './warnings.ts'

type Policies = Omit<NonNullable<WrittenDesign['connections']>[number], 'from' | 'to'>

/** Returns the warnings about users → api → db, where `route` is the route on which api calls db. */
function warningsWith(outer: Policies, inner: Policies, route = 'read') {
  const warnings = designWarnings(
    designOf({
      components: [
        { id: 'users', kind: 'client', routes: { read: 1 } },
        { id: 'api', kind: 'service', routes: { [route]: [{ call: 'db' }] } },
        { id: 'db', kind: 'database' },
      ],
      connections: [
        { from: 'users', to: 'api', ...outer },
        { from: 'api', to: 'db', ...inner },
      ],
    }),
  )
  for (const { lesson } of warnings) if (lesson) expect(findLessonId(lesson)).toBe(lesson)
  return warnings.map(({ kind, lesson, text }) => ({ kind, lesson, text: text.en }))
}

const warning = (kind: string, lesson: string | undefined, text: string) => ({
  kind,
  lesson,
  text: expect.stringContaining(text),
})

test.each(EXAMPLE_DESIGNS)('the example %s has no warning', (name) => {
  expect(designWarnings(exampleDesign(name))).toEqual([])
})

test('warns about missing timeouts, unless a deadline covers the call', () => {
  expect(warningsWith({}, {})).toEqual([warning('no-timeout', 'timeout', 'on users → api, api → db,')])
  expect(warningsWith({ timeoutMs: 100 }, {})).toEqual([warning('no-timeout', 'timeout', 'on api → db,')])
  expect(warningsWith({ deadlineMs: 100 }, {})).toEqual([])
})

test('warns when the inner attempts and their delays outlast the outer timeout', () => {
  const inner = { timeoutMs: 100, retry: { attempts: 3, backoffMs: 50 } }
  expect(warningsWith({ timeoutMs: 449 }, inner)).toEqual([warning('outlasts-timeout', 'timeout', 'can take 450 ms')])
  expect(warningsWith({ timeoutMs: 450 }, inner)).toEqual([])
  expect(warningsWith({ timeoutMs: 450 }, { ...inner, bulkhead: 4, bulkheadWaitMs: 10 })[0]?.text).toContain('480 ms')
  expect(warningsWith({ timeoutMs: 200 }, { ...inner, deadlineMs: 200 })).toEqual([])
  expect(warningsWith({ timeoutMs: 200, deadlineMs: 200 }, inner)).toEqual([])
})

test('warns when retries without a budget multiply', () => {
  const outer = { deadlineMs: 1000, retry: { attempts: 3 } }
  expect(warningsWith(outer, { retry: { attempts: 4 } })).toEqual([
    warning('retries-multiply', 'retry', 'users → api → db: one request can become 12 calls'),
  ])
  expect(warningsWith(outer, { retry: { attempts: 4, budgetPercent: 10 } })).toEqual([])
  expect(warningsWith(outer, { retry: { attempts: 1 } })).toEqual([])
})

test('warns about a misspelt route, which would leave its steps unused', () => {
  expect(warningsWith({ timeoutMs: 100 }, { timeoutMs: 500 }, 'raed')).toEqual([
    warning('unused', undefined, 'route “raed” of “api”. Did you mean “read”?'),
    warning('unused', undefined, 'No request reaches “db”'),
  ])
})

test('warns about a percentage that looks like a fraction', () => {
  const warningsAt = (percent: number) =>
    designWarnings({ ...exampleDesign('cold-cache'), objectives: [{ kind: 'success', percent, withinMs: 300 }] })
  expect(warningsAt(0.999).map(({ text }) => text.en)).toEqual([
    '"percent": 0.999 means 0.999%. For 99.9%, write 99.9.',
  ])
  expect(warningsAt(50)).toEqual([])
  expect(warningsWith({ deadlineMs: 100 }, { retry: { budgetPercent: 0.1 } })).toEqual([
    warning('fraction', undefined, 'For 10%, write 10.'),
  ])
})

test('warns when more work arrives than a component can do, counting the calls that it waits for', () => {
  const warningsAt = (worker: object, policies: Policies = {}) =>
    designWarnings(
      designOf({
        components: [
          { id: 'users', kind: 'client', rate: 50, routes: { read: 4, write: 1 } },
          { id: 'api', kind: 'service', routes: { write: [{ publish: 'jobs' }] } },
          { id: 'jobs', kind: 'queue' },
          { id: 'encoder', kind: 'worker', replicas: 2, timeMs: 1500, steps: [{ call: 'db' }], ...worker },
          { id: 'db', kind: 'database', timeMs: 500 },
        ],
        connections: [
          { from: 'users', to: 'api', ...policies },
          { from: 'jobs', to: 'encoder' },
        ],
      }),
    ).flatMap(({ kind, text }) => (kind === 'overload' ? text.en : []))
  expect(warningsAt({})).toEqual([expect.stringMatching(/^“encoder”.* 10 per second, for a capacity of 8\./)])
  expect(warningsAt({ replicas: 3 })).toEqual([])
  expect(warningsAt({}, { rateLimit: { rate: 30 } })).toEqual([])
})

test.each([
  [{ kind: 'third-party', rateLimit: 30 }, 'capacity of 30. You cannot add capacity'],
  [{ kind: 'service', workers: 1, timeMs: 100, autoscale: { max: 3 } }, 'capacity of 30. That is at the autoscaler’s'],
] as const)('the advice on an overload suits %j', (fields, advice) => {
  const design = designOf({
    components: [
      { id: 'users', kind: 'client', rate: 50 },
      { id: 'api', ...fields },
    ],
    connections: [{ from: 'users', to: 'api', timeoutMs: 1000 }],
  })
  expect(designWarnings(design).map(({ text }) => text.en)).toEqual([expect.stringContaining(advice)])
})

test('warns about a deadline that leaves no time to retry', () => {
  const within = (deadlineMs: number) => warningsWith({ timeoutMs: 8000 }, { timeoutMs: 2000, deadlineMs, retry: {} })
  expect(within(2000)).toEqual([warning('no-time-to-retry', 'retry', 'The deadline on api → db is no longer')])
  expect(within(5000)).toEqual([])
})

test('a write that only reaches steps with a cache is told which step to change', () => {
  const textsWith = (steps: readonly object[], inner: readonly object[] = []) =>
    designWarnings(
      designOf({
        components: [
          { id: 'users', kind: 'client', routes: { save: 1 }, writes: ['save'] },
          { id: 'api', kind: 'service', routes: { save: steps } },
          { id: 'orders', kind: 'service', routes: { save: inner } },
          { id: 'redis', kind: 'cache' },
          { id: 'db', kind: 'database' },
        ] as WrittenDesign['components'],
        connections: [{ from: 'users', to: 'api' }],
      }),
    ).flatMap(({ kind, text }) => (kind === 'write-only-reads' ? text.en : []))
  const cached = { call: 'db', cache: 'redis' }
  expect(textsWith([cached])).toEqual([
    'The “save” requests write nothing, because the step { "call": "db", "cache": "redis" } of “api” has a cache, and so it reads. Add "write": true to that step.',
  ])
  expect(textsWith([{ call: 'orders' }], [cached])).toEqual([expect.stringContaining('of “orders”')])
  expect(textsWith([cached, { call: 'db', percent: 0 }])).toHaveLength(1)
  for (const steps of [[{ ...cached, write: true }], [{ ...cached, write: false }], [cached, { call: 'db' }]])
    expect(textsWith(steps)).toEqual([])
})
