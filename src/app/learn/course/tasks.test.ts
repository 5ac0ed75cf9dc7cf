// Solves each task: its situation must show the stated problem, and the suggested change must fix it.
// @module-tag long
import { expect, test } from 'vitest'
import { simulate } from '../../../api/index.ts'
import { situationRun } from '../../../pattern-api/initialRuns.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { printIntervention } from '../../../sim/interventions/syntax/print.ts'
import type { Settings } from '../../../sim/run.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { tasks } from './tasks.ts'

type Result = Awaited<ReturnType<typeof simulate>>

/** A change that a student would make to a task's situation. */
interface Change {
  readonly variant?: string
  readonly settings?: Settings
  /** Interventions whose text matches become `replacement`, or are removed if that is omitted. */
  readonly replace?: RegExp
  readonly replacement?: string
  /** An intervention to append. */
  readonly add?: string
}

async function simulateTask(
  taskId: keyof typeof tasks,
  { settings, replace = /^$/, replacement, add, ...overrides }: Change = {},
): Promise<Result> {
  const [id = '', situationId] = taskId.split('/')
  const pattern = await loadPattern(id)
  const situation = pattern?.situations.find((candidate) => candidate.id === situationId)
  if (!pattern || !situation) throw new Error(`unknown situation ${taskId}`)
  const { variant, seed, until, parameters, interventions } = { ...situationRun(pattern, situation), ...overrides }
  const lines = interventions.map(printIntervention)
  // Fail if `replace` matches nothing, since the change would have no effect. The default, /^$/, means no replacement.
  if (replacement !== undefined || replace.source !== '^$') expect(lines.some((line) => replace.test(line))).toBe(true)
  return simulate({
    pattern: id,
    variant,
    seed,
    until: `${until}us`,
    parameters: { ...parameters, ...settings },
    interventions: [
      ...lines.flatMap((line) => (replace.test(line) ? (replacement ?? []) : line)),
      ...(add ? [add] : []),
    ],
  })
}

const verdictOf = ({ report }: Result, claim: string) => report.claims.find(({ id }) => id === claim)?.verdict
const metricOf = ({ report }: Result, metric: string) => report.metrics[metric]
const timesOf = ({ trace }: Result, predicate: (event: TraceEvent) => boolean) =>
  [...trace].filter(predicate).map(({ t }) => t)

test.each(Object.entries(tasks))('%s quotes parameters by their titles', async (id, { instructions }) => {
  const pattern = await loadPattern(id.split('/')[0] ?? '')
  for (const lang of ['en', 'fr'] as const) {
    const quoted = [...instructions[lang].matchAll(/[“«]\s?(.+?)\s?[”»]/g)].map(([, title]) => title)
    const titles = pattern?.parameters.map(({ title }) => title[lang])
    expect(titles).toEqual(expect.arrayContaining(quoted))
  }
})

test('circuit-breaker/half-open: a shorter wait in the open state closes the breaker before 8 s', async () => {
  const lastClosedAt = (result: Result) =>
    timesOf(result, (event) => event.type === 'node.state' && event.node === 'breaker' && event.state === 'closed').at(
      -1,
    )
  expect(lastClosedAt(await simulateTask('circuit-breaker/half-open'))).toBeGreaterThan(10_000_000)
  const settings = { waitDurationInOpenState: 1000 }
  expect(lastClosedAt(await simulateTask('circuit-breaker/half-open', { settings }))).toBeLessThan(8_000_000)
})

test('retry/hours-after-a-hiccup: the shop stays down if traffic is not reduced at 30 s, but recovers with a retry budget, without retries, or by dropping expired requests', async () => {
  const replace = /^traffic/
  expect(verdictOf(await simulateTask('retry/hours-after-a-hiccup', { replace }), 'recovers')).toBe('violated')
  const fixes: readonly Settings[] = [{ retryBudget: true }, { maxAttempts: 1 }, { dropExpired: true }]
  for (const settings of fixes)
    expect(verdictOf(await simulateTask('retry/hours-after-a-hiccup', { replace, settings }), 'recovers')).toBe('held')
})

test('message-queue/longer-than-the-lease: a longer visibility timeout or lease extension prevents repeated charges, but the longer timeout delays redelivery after a crash', async () => {
  const taskId = 'message-queue/longer-than-the-lease'
  expect(metricOf(await simulateTask(taskId), 'doneAgain')).toBe(2)
  const redeliveredAt = async (settings: Settings) => {
    expect(metricOf(await simulateTask(taskId, { settings }), 'doneAgain')).toBe(0)
    const crashed = await simulateTask(taskId, { settings, add: 'crash c1 at 20s' })
    // The first `message` is the original delivery, and the second is the redelivery.
    return timesOf(crashed, (event) => event.type === 'message.sent' && event.message.type === 'message')[1] ?? 0
  }
  expect(await redeliveredAt({ visibilityTimeout: 60_000 })).toBeGreaterThan(await redeliveredAt({ extendLease: true }))
})

test('partitioned-log/hot-key: more consumers do not clear the lag; round-robin does but breaks ordering', async () => {
  const sixConsumers = await simulateTask('partitioned-log/hot-key', { settings: { consumers: 6 } })
  expect(verdictOf(sixConsumers, 'lag-drains')).toBe('pending')
  const roundRobin = await simulateTask('partitioned-log/hot-key', { settings: { partitioner: 'roundRobin' } })
  expect([verdictOf(roundRobin, 'lag-drains'), verdictOf(roundRobin, 'order-per-key')]).toEqual(['held', 'violated'])
})

test('partitioned-log/database-down: at 60 requests per second, three consumers catch up but two do not', async () => {
  const lagVerdict = async (settings: Settings) =>
    verdictOf(await simulateTask('partitioned-log/database-down', { settings }), 'lag-drains')
  expect(await lagVerdict({ requestRate: 60 })).toBe('pending')
  expect(await lagVerdict({ requestRate: 60, consumers: 3 })).toBe('held')
})

test('partitioned-log/duplicates: committing offsets before processing loses records, and an idempotent consumer writes each row once', async () => {
  const original = await simulateTask('partitioned-log/duplicates')
  const commitFirst = await simulateTask('partitioned-log/duplicates', { settings: { commit: 'before' } })
  const idempotent = await simulateTask('partitioned-log/duplicates', { settings: { idempotentConsumer: true } })
  expect(metricOf(original, 'duplicateRows')).toBeGreaterThan(0)
  expect([metricOf(commitFirst, 'duplicateRows'), metricOf(idempotent, 'duplicateRows')]).toEqual([0, 0])
  expect(metricOf(commitFirst, 'recordsProcessed')).toBeLessThan(metricOf(idempotent, 'recordsProcessed') ?? 0)
})

test('idempotence/crash-before-the-key: only saving the amount and key atomically survives a crash', async () => {
  const finalOutcome = async (change: Change) => {
    const result = await simulateTask('idempotence/crash-before-the-key', change)
    const completion = [...result.trace].find((event) => event.type === 'operation.completed')
    return [completion?.outcome, completion?.value]
  }
  // The value is the balance. The correct one is 150, so 200 means that the €50 were added twice.
  expect(await finalOutcome({})).toEqual(['ok', 200])
  expect(await finalOutcome({ variant: 'keyFirst' })).toEqual(['unknown', null])
  for (const ms of [1010, 1200, 1325, 1335, 1390]) {
    const replacement = `crash service at ${ms}ms`
    expect(await finalOutcome({ variant: 'together', replace: /^crash/, replacement })).toEqual(['ok', 150])
  }
})

test('sharding/not-there-yet: lookups miss moved keys unless the old shard redirects them', async () => {
  const keyVerdict = async (settings: Settings) =>
    verdictOf(await simulateTask('sharding/not-there-yet', { settings }), 'key-is-found')
  expect([await keyVerdict({}), await keyVerdict({ redirects: true })]).toEqual(['violated', 'held'])
})

test('sharding/hot-key: requests still fail with seven shards, but succeed with more workers', async () => {
  const successVerdict = async (change: Change) =>
    verdictOf(await simulateTask('sharding/hot-key', change), 'requests-succeed')
  // With seven shards, the fifth shard exists from the start, so remove the intervention that makes it join.
  expect(await successVerdict({ settings: { shards: 7 }, replace: /join/ })).toBe('violated')
  expect(await successVerdict({ settings: { workers: 4 } })).toBe('held')
})

test('quorum-store/stale-reads: with three replicas, stale reads disappear if and only if R + W > 3', async () => {
  for (const [R, W] of [
    [1, 2],
    [2, 1],
    [2, 2],
    [1, 3],
  ] as const) {
    const stale = metricOf(await simulateTask('quorum-store/stale-reads', { settings: { R, W } }), 'staleReads')
    expect(stale === 0, `R ${R}, W ${W}`).toBe(R + W > 3)
  }
})

test('leader-election/minority-leader: the leader n2 responds immediately if three of the five nodes are on its side of the partition', async () => {
  const lastResponseAt = (result: Result) => timesOf(result, ({ type }) => type === 'operation.completed').at(-1)
  expect(lastResponseAt(await simulateTask('leader-election/minority-leader'))).toBeGreaterThan(2_400_000)
  const change = { replace: /^partition/, replacement: 'partition client,n1,n2,n3 | n4,n5 at 1s' }
  expect(lastResponseAt(await simulateTask('leader-election/minority-leader', change))).toBeLessThan(1_400_000)
})

test('saga/charged-twice: a longer retry delay or deduplication prevents the double charge', async () => {
  const countDoubleEffects = async (change?: Change) =>
    metricOf(await simulateTask('saga/charged-twice', change), 'doubleEffects')
  expect(await countDoubleEffects()).toBe(1)
  expect(await countDoubleEffects({ settings: { retryDelay: 1000 } })).toBe(0)
  expect(await countDoubleEffects({ settings: { deduplication: true } })).toBe(0)
})

test('saga/outbox: without the outbox, a crash between the commit and the publish loses the event', async () => {
  const countUnfinishedSagas = async (change: Change) =>
    metricOf(await simulateTask('saga/outbox', change), 'unfinished')
  expect(await countUnfinishedSagas({})).toBe(0)
  const settings = { outbox: false }
  expect(await countUnfinishedSagas({ settings })).toBe(1)
  for (const at of ['640ms', '720ms'])
    expect(await countUnfinishedSagas({ settings, replace: /^crash/, replacement: `crash product at ${at}` })).toBe(0)
})
