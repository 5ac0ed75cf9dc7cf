// Each next step is tried again in a fresh simulation.

import { expect, test } from 'vitest'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { stepRun } from '../pattern-api/initialRuns.ts'
import { findStory } from '../pattern-api/prediction.ts'
import type { Walkthrough } from '../pattern-api/walkthrough.ts'
import { simulateSpec, situationSpec } from '../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { fullTrace } from '../runs/report/fullTrace.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import type { Run, Settings } from '../sim/run.ts'
import { US_PER_MS } from '../sim/time.ts'
import { createComparer } from './comparer.ts'
import { findNextStep, findPageStep } from './nextStep.ts'
import { findBetterSetting } from './setting.ts'

async function stepAfter(id: string, lines: readonly string[], atMs: number, parameters: Settings = {}) {
  const pattern = (await loadPattern(id)) as Pattern
  const { run } = simulateSpec(pattern, { interventions: lines, parameters, untilMs: Math.max(10_000, atMs) })
  const step = await findNextStep(createComparer(run, pattern), run, atMs * US_PER_MS)
  const tested = step && 'run' in step ? step.run : run
  return {
    step,
    lines: tested.interventions.map(printIntervention),
    trace: (version: Run = tested) => [...fullTrace(version, pattern)],
  }
}

const crashes = (...nodes: string[]) => nodes.map((node) => `crash ${node} at 1s`)

test('a cluster without a majority needs one restart, after which requests succeed', async () => {
  const { step, lines, trace } = await stepAfter('consensus', crashes('s1', 's2', 's3'), 4000)
  expect(step).toMatchObject({ kind: 'repair', label: { en: 'Restart s1', fr: 'Redémarrer s1' } })
  expect(lines.at(-1)).toBe('restart s1 at 4.001s')
  const last = trace().findLast((event) => event.type === 'operation.completed')
  expect(last).toMatchObject({ outcome: 'ok' })
  expect(last?.t).toBeGreaterThan(9000 * US_PER_MS)
})

test('a repair ends two faults if one is not enough, and leaves alone a fault that does not matter', {
  tags: 'long',
}, async () => {
  const two = await stepAfter('consensus', crashes('s2', 's1', 's3', 's4'), 4000)
  expect(two.step?.label.en).toBe('Restart s1 and s2')
  const one = await stepAfter('message-queue', ['crash c1 at 1s', 'pause queue from 2s'], 4000, { consumers: 5 })
  expect(one.step).toMatchObject({
    label: { en: 'Resume the queue' },
    says: { en: expect.stringContaining('recovers') },
  })
  expect(one.lines).toEqual(['crash c1 at 1s', 'pause queue from 2s to 4.001s'])
})

test.each([
  [['disk full queue from 1s'], /^Restart the queue and .*disk/],
  [['disk full queue from 1s', 'restart queue at 3s'], /^Restart the queue and .*disk/],
  [['disk full queue from 1s to 5s'], /^Restart the queue$/],
])('a node that its full disk has crashed is restarted: %j', { tags: 'long' }, async (faults, label) => {
  const { step, trace } = await stepAfter('message-queue', faults, 6000)
  expect(step?.label.en).toMatch(label)
  expect(trace().findLast((event) => event.type === 'operation.completed')).toMatchObject({ outcome: 'ok' })
})

test('no repair is offered if the script is about to make the same one', { tags: 'long' }, async () => {
  const { step } = await stepAfter('consensus', [...crashes('s1', 's2', 's3'), 'restart s1 at 4002ms'], 4000)
  expect(step?.kind).not.toBe('repair')
})

test('a safeguard gets the credit only if the fault violates a claim without it', async () => {
  const { step, trace } = await stepAfter(
    'transactional-outbox',
    ['crash broker at 2s', 'restart broker at 3s'],
    10_000,
  )
  if (step?.kind !== 'safeguard') throw new Error(`Expected a safeguard, not ${step?.kind}.`)
  expect(step.run.parameters).toEqual({ awaitAck: false })
  expect(trace()).toContainEqual(expect.objectContaining({ type: 'claim.violated', claim: step.claim, t: step.at }))
  expect(trace({ ...step.run, interventions: [] }).filter(({ type }) => type === 'claim.violated')).toEqual([])
})

test('a run that was only lucky leads to the search', { tags: 'long' }, async () => {
  const { step } = await stepAfter('transactional-outbox', ['pause relay from 2s to 3s'], 10_000, {
    deduplicate: false,
  })
  expect(step).toMatchObject({ kind: 'search', says: { en: expect.stringContaining('“At-most-once effect”') } })
})

test('a safeguard that ends the outage comes before the repair', async () => {
  const { step, trace } = await stepAfter('leader-election', ['cut *->n1 from 3s'], 6000)
  expect(step).toMatchObject({ kind: 'setting', says: { en: expect.stringMatching(/^If you turn on “CheckQuorum”/) } })
  expect(trace().findLast((event) => event.type === 'operation.completed')).toMatchObject({ outcome: 'ok' })
})

test('a changed setting that causes the harm is restored before any safeguard is turned off', {
  tags: 'long',
}, async () => {
  const errors = ['c1', 'c2', 'c3'].map((worker) => `fail 100% at ${worker} from 3s to 8s`)
  const { step } = await stepAfter('message-queue', errors, 20_000, { requeueAtOnce: true })
  expect(step).toMatchObject({ kind: 'setting', run: { parameters: {} } })
})

test.each([false, true])(
  'a setting gets no credit for a harm that passes anyway, with extendLease %s',
  async (extendLease) => {
    const { parameters } = situationSpec((await loadPattern('message-queue')) as Pattern, 'your-turn')
    const { step } = await stepAfter('message-queue', ['crash c2 at 3.2s'], 5000, { ...parameters, extendLease })
    // The other workers keep up, so the system recovers without a repair too.
    expect(step?.kind).toBe('safeguard')
  },
)

test.each([2369, 2869, 5769])(
  'Pre-Vote gets no credit when another node merely times out sooner, after a crash of the leader at %i ms',
  { tags: 'long' },
  async (atMs) => {
    const pattern = (await loadPattern('leader-election')) as Pattern
    const interventions = [`crash n1 at ${atMs}ms`]
    const { run } = simulateSpec(pattern, { ...situationSpec(pattern, 'your-turn'), interventions })
    const comparer = createComparer(run, pattern)
    expect(comparer.compare(run, run.until)?.kind).toBe('interrupted')
    for (const t of [(atMs + 1200) * US_PER_MS, run.until]) expect(findBetterSetting(comparer, run, t)).toBeUndefined()
  },
)

test('the search is not offered while every safeguard is on', async () => {
  const { step } = await stepAfter('cap', ['slow a x2 from 1s to 2s'], 10_000)
  expect(step?.kind).not.toBe('search')
})

test('a repair ends every fault that would still fail requests', { tags: 'long' }, async () => {
  const { step } = await stepAfter('rate-limiter', ['crash limiter at 1s', 'drop 20% on * from 4s'], 9000)
  expect(step?.says.en).toBe('If you restart the limiter and stop the message loss, the system recovers.')
})

test.each([
  ['all the errors, since a few quiet seconds prove nothing', [], 'stop the errors from all 5 failing nodes'],
  [
    'no other fault with them',
    ['skew root +5ms at 1s', 'duplicate 1% on client--root from 1s'],
    'stop the errors from all 5 failing nodes',
  ],
])('a repair of random errors ends %s', { tags: 'long' }, async (_, others, action) => {
  const errors = ['w1', 'w2', 'w3', 'w4', 'w5'].map((leaf) => `fail 10% at ${leaf} from 2s`)
  const { step } = await stepAfter('scatter-gather', [...errors, ...others], 20_000, {
    requestRate: 10,
    slowPercent: 0,
  })
  expect(step?.says.en).toBe(`If you ${action}, the system recovers.`)
})

test('a repair leaves errors that the rules know to be harmless', { tags: 'long' }, async () => {
  const pattern = (await loadPattern('database-per-service')) as Pattern
  const interventions = ['fail 50% at ordersDb from 2s', 'fail 50% at reportsDb from 2s']
  const { run } = simulateSpec(pattern, { variant: 'perService', interventions, untilMs: 8000 })
  const step = await findNextStep(createComparer(run, pattern), run, run.until)
  expect(step?.label.en).toBe('Stop the errors from the Orders DB')
})

test('two failing nodes share one verb', { tags: 'long' }, async () => {
  const { step } = await stepAfter('timeout', ['fail 50% at payment from 2s', 'fail 50% at bank from 2s'], 8000)
  expect(step?.label).toEqual({
    en: 'Stop the errors from the Payments service and the bank',
    fr: 'Mettre fin aux erreurs du service Paiement et de la banque',
  })
})

async function stepAtEndOf(path: string, parameters: Settings = {}) {
  const [id = '', storyId] = path.split('/')
  const pattern = (await loadPattern(id)) as Pattern
  const story = stepRun(pattern, findStory(pattern, storyId) as Walkthrough, 0)
  const run = { ...story, parameters: { ...story.parameters, ...parameters } }
  return findNextStep(createComparer(run, pattern), run, run.until)
}

test('more partitions are no remedy for a lost record, but are one for too much traffic', {
  tags: 'long',
}, async () => {
  expect(await stepAtEndOf('partitioned-log/acknowledged-and-lost', { acks: '0' })).toBeNull()
  const settings = { partitions: 1, groups: 1, requestRate: 5, processingTime: 100 }
  const { step } = await stepAfter('partitioned-log', ['traffic x2 from 1s'], 10_000, settings)
  expect(step?.says.en).toMatch(/^If you set “Partitions” to 3, /)
})

test('more clients are no remedy for a clock that is cut off', { tags: 'long' }, async () => {
  const { step } = await stepAfter('physical-clocks', ['cut n1--server from 2s to 6s'], 10_000, {
    clients: 1,
    target: 1000,
  })
  expect(step).toBeNull()
})

test('a stopped system gets a repair even if its backlog then violates a claim', async () => {
  const { parameters } = situationSpec((await loadPattern('bulkhead')) as Pattern, 'your-turn')
  const { step } = await stepAfter('bulkhead', ['pause app from 1.573s', 'crash b at 5.207s'], 7707, parameters)
  expect(step?.says.en).toBe('If you restart the Search service and resume the shop, the system recovers.')
})

test('a fault that is about to end does not hide the repair of another', async () => {
  const { step } = await stepAfter('circuit-breaker', ['crash service at 1s', 'pause breaker from 3s to 4.5s'], 4000)
  expect(step?.label.en).toBe('Restart the service')
})

test('slow nodes share one verb, whichever line slows them down', async () => {
  const lines = ['slow service x10 from 1s', 'delay +2s on breaker->* from 1s']
  const { step } = await stepAfter('circuit-breaker', lines, 6000)
  expect(step?.label).toEqual({
    en: 'Bring the breaker and the service back to normal speed',
    fr: 'Rétablir la vitesse du disjoncteur et du service',
  })
})

test('a safeguard is offered for a mere delay, and a protection that is off at 0 gets its usual value', {
  tags: 'long',
}, async () => {
  const lines = ['crash s3 at 2s', 'restart s3 at 4s', 'cut s1->s3 from 4s to 6s']
  const deposed = await stepAfter('consensus', lines, 12_000, { nodes: 3, preVote: false })
  expect(deposed.step?.says.en).toBe('If you turn on “Pre-Vote”, we measure no harm from the same faults.')
  const settings = { servers: 1, requestRate: 10 }
  const ejected = await stepAfter('load-balancing', ['delay +300ms on balancer--s1 from 3s'], 20_000, settings)
  expect(ejected.step?.says.en).toBe('If you set “Panic threshold” to 50%, the same fault only causes a delay.')
  expect(ejected.trace().filter((event) => event.type === 'operation.completed' && event.outcome !== 'ok')).toEqual([])
})

test('a fault is not said to cause only a delay if it adds a few failures to many', { tags: 'long' }, async () => {
  const pattern = (await loadPattern('api-gateway')) as Pattern
  const spec = { parameters: { instances: 2, breaker: false }, interventions: ['fail 100% at orders from 2s'] }
  const { run } = simulateSpec(pattern, { ...spec, untilMs: 15_000 })
  const step = await findNextStep(createComparer(run, pattern), run, run.until)
  expect(step?.says.en).toBe('If you stop the errors from Orders 1, the system recovers.')
})

test('a node that a past fault has stranded is restarted, after which its lookups succeed', {
  tags: 'long',
}, async () => {
  const { step, lines, trace } = await stepAfter('chord', ['delay +400ms on n21->* from 2s to 3s'], 8000)
  expect(step?.label).toEqual({ en: 'Restart n21', fr: 'Redémarrer n21' })
  expect(lines.slice(1)).toEqual(['crash n21 at 8.001s', 'restart n21 at 8.001s'])
  const late = trace().flatMap((event) => (event.type === 'operation.completed' && event.t > 12e6 ? event.outcome : []))
  expect(new Set(late)).toEqual(new Set(['ok']))
})

test('a system that is only slow to recover is not started again', { tags: 'long' }, async () => {
  const pattern = (await loadPattern('bulkhead')) as Pattern
  const interventions = ['crash a at 2s', 'restart a at 3s']
  const { run } = simulateSpec(pattern, { ...situationSpec(pattern, 'your-turn'), interventions })
  const comparer = createComparer(run, pattern)
  expect(comparer.compare(run, 8e6)?.run.status.level).toBe('degraded')
  expect((await findPageStep(comparer, run, 8e6, async () => null))?.kind).not.toBe('startAgain')
})

test.each([
  ['write-ahead-log', ['disk lose store at 1s', 'crash store at 1s', 'restart store at 2s'], true],
  ['consensus', ['crash s1 at 1s', 'crash s2 at 1s', 'crash s3 at 1s', 'restart s1 at 3.99s'], false],
])('%s is started again only if its harm would stay', { tags: 'long' }, async (id, interventions, isLasting) => {
  const pattern = (await loadPattern(id)) as Pattern
  const { run } = simulateSpec(pattern, { interventions, untilMs: 10_000 })
  const comparer = createComparer(run, pattern)
  const t = 4000 * US_PER_MS
  expect(comparer.compare(run, t)?.run.status.level).toMatch(/degraded|stopped/)
  const step = await findPageStep(comparer, run, t, async () => null)
  expect(step?.kind).toBe(isLasting ? 'startAgain' : undefined)
})
