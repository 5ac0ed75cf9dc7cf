import { expect, test } from 'vitest'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { simulateSpec } from '../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import type { Settings } from '../sim/run.ts'
import { US_PER_S } from '../sim/time.ts'
import { createWhyReport, reportImpact } from './whyReport.ts'

async function runOf(id: string, interventions: readonly string[], untilS: number, parameters: Settings = {}) {
  const pattern = (await loadPattern(id)) as Pattern
  const { run } = simulateSpec(pattern, { interventions, parameters, untilMs: 0 })
  return [{ ...run, until: untilS * US_PER_S }, pattern] as const
}

test.each([20, 60])('an interruption is still reported after %i s', { tags: 'long' }, async (untilS) => {
  const impact = await reportImpact(
    ...(await runOf('partitioned-log', ['delay +400ms on b2--* from 3s'], untilS, { groups: 1 })),
  )
  expect(impact?.kind).toBe('interrupted')
  expect(impact?.says.en).not.toContain('is back')
})

test('service is said to be back once it is', async () => {
  const impact = await reportImpact(...(await runOf('retry', ['crash service at 2s', 'restart service at 4s'], 12)))
  expect(impact?.says.en).toContain('Service was interrupted, and is back.')
})

test('a skipped record is a failure, which committing after processing prevents', async () => {
  const settings = { groups: 1, partitions: 1, commit: 'before', requestRate: 0, processingTime: 1000 }
  const lines = ['ask p1 send value=1 at 1s', 'crash c1 at 1.7s']
  const { impact } = await createWhyReport(...(await runOf('partitioned-log', lines, 12, settings)))
  expect(impact).toMatchObject({ kind: 'some-failed', status: { level: 'degraded' }, next: { kind: 'setting' } })
  expect(impact?.says.en).toMatch(/skipped 1 record.*“After processing”/)
})

const SHORT_RETENTION = { retentionTime: 3, processingTime: 300 }

test('an outage that skips more records than the settings do is a failure', { tags: 'long' }, async () => {
  const lines = ['pause c1 from 5s to 15s', 'pause c2 from 5s to 15s']
  const impact = await reportImpact(...(await runOf('partitioned-log', lines, 20, SHORT_RETENTION)))
  expect(impact?.kind).toBe('some-failed')
})

test('a fault gets no blame for the records that the settings skip', { tags: 'long' }, async () => {
  const lines = ['pause controller from 5s to 5.1s']
  const impact = await reportImpact(...(await runOf('partitioned-log', lines, 20, SHORT_RETENTION)))
  expect(impact?.status.says.en).toContain('has skipped')
  expect(impact?.kind).not.toBe('some-failed')
})

test('advice to set a retention of 0 says what that means', { tags: 'long' }, async () => {
  const lines = ['pause c1 from 5s to 15s', 'pause c2 from 5s to 15s']
  const { impact } = await createWhyReport(...(await runOf('partitioned-log', lines, 20, { retentionTime: 3 })))
  expect(impact?.says.en).toMatch(/set “Retention \(time\)” to 0\ss \(no limit\)/)
  expect(impact?.says.fr).toMatch(/sur 0\ss \(sans limite\)/)
})

test('service is not back while reads wait for a lease', async () => {
  const pattern = (await loadPattern('distributed-cache')) as Pattern
  const spec = { variant: 'leases', parameters: { leaseTime: 5000 }, interventions: ['cut db->app1 from 0s to 200ms'] }
  const impactAt = (untilMs: number) => reportImpact(simulateSpec(pattern, { ...spec, untilMs }).run, pattern)
  expect(await impactAt(4000)).toMatchObject({ kind: 'partly-down', status: { level: 'degraded' } })
  expect((await impactAt(8000))?.says.en).toContain('Service was interrupted, and is back.')
})

test.each(['crash n2 at 3s', 'crash n2 at 12s', 'drop 10% on * from 3s', 'drop 10% on * from 12s'])(
  'a cluster that its latency has stopped is already down under “%s”',
  { tags: 'long' },
  async (line) => {
    const impact = await reportImpact(...(await runOf('leader-election', [line], 20, { latency: 400 })))
    expect(impact).toMatchObject({ alreadyDown: true, kind: 'unnoticed', status: { level: 'stopped' } })
    expect(impact?.status.says.en).toMatch(/^A round trip between servers takes about 802\sms/)
  },
)

test('a harmless warning does not turn an early loss into a stop', async () => {
  const lines = ['drop 95% on * from 60ms']
  const impact = await reportImpact(...(await runOf('load-balancing', lines, 8, { checkInterval: 460 })))
  expect(impact?.status).toMatchObject({ level: 'degraded', says: { en: expect.stringContaining('95%') } })
})

test.each([
  ['crash store at 2s', 'down'],
  ['delay +1ms on * from 2s', 'unnoticed'],
  ['delay +100ms on * from 1s to 3s', 'unnoticed'],
  ['delay +20ms on * from 2980ms', 'unnoticed'],
  ['crash store at 6s', 'unnoticed'],
])('in a database that its load stops after 3 s, “%s” is %s', { tags: 'long' }, async (line, kind) => {
  const impact = await reportImpact(...(await runOf('write-ahead-log', [line], 10, { requestRate: 150 })))
  expect(impact).toMatchObject({ kind, alreadyDown: false })
})

test('a healthy run without requests is not already down', async () => {
  const impact = await reportImpact(...(await runOf('retry', ['crash service at 1s'], 4, { requestRate: 0 })))
  expect(impact).toMatchObject({ alreadyDown: false, status: { level: 'stopped' } })
})

test('a breaker that an operator closes again is no longer held to its stop', async () => {
  const lines = [
    'do breaker forceOpen at 1s',
    'ask client request at 2s',
    'skew client +1s at 4.5s',
    'do breaker reset at 5s',
  ]
  const impact = await reportImpact(...(await runOf('circuit-breaker', lines, 6, { requestRate: 0 })))
  expect(impact?.status.level).toBe('working')
})

test('a message that is hidden for a dead worker is waiting', async () => {
  const lines = ['ask producer send at 2s', ...['c1', 'c2', 'c3'].map((worker) => `crash ${worker} at 1s`)]
  const impact = await reportImpact(...(await runOf('message-queue', lines, 4, { requestRate: 0 })))
  expect(impact?.status.says.en).toMatch(/nothing is processed\. 1 message is waiting\.$/)
})

test.each<Settings>([{ durable: 'none' }, { persistence: false }])(
  'a broker that restarts with %o has forgotten its subscribers',
  async (settings) => {
    const lines = ['crash broker at 3s', 'restart broker at 4s']
    const impact = await reportImpact(
      ...(await runOf('publish-subscribe', lines, 30, { ...settings, keepAlive: 60_000 })),
    )
    expect(impact?.status.says.en).toMatch(
      /^The broker has forgotten all 3 subscriptions, so no subscriber gets anything\./,
    )
    expect(impact?.changes.map(({ level }) => level)).toEqual(['stopped', 'degraded'])
    expect(impact?.says.en).not.toContain('is back')
  },
)

test('a broker keeps nothing for a subscriber that crashed before it subscribed', async () => {
  const impact = await reportImpact(...(await runOf('publish-subscribe', ['crash sub1 at 1ms'], 5)))
  expect(impact?.status.says.en).toBe('Subscriber 1 is down. Without a subscription, the broker keeps no copy.')
})

test('a follower that is cut off is not said to be up to date', async () => {
  const lines = [
    'partition f1 | leader,f2,client,monitor at 1s',
    'ask client put x=8 at 1.1s',
    'delay +400ms on leader->f2 from 2s',
  ]
  const impact = await reportImpact(...(await runOf('leader-follower', lines, 8, { requestRate: 0 })))
  expect(impact?.status.says.en).toBe('Server B is cut off, and the link from Server A to Server C is slow.')
})

test('requests are only said to take one time if they all do', async () => {
  const impact = await reportImpact(...(await runOf('chain-replication', ['crash s2 at 2s'], 15)))
  expect(impact?.says.en).toMatch(/Without the faults, 26\srequests succeeded \(in 400\sms to 800\sms\)/)
  expect(impact?.says.fr).toMatch(/\(entre 400\sms et 800\sms\)/)
})

const plain = (text = '') => text.replace(/\s/g, ' ')

test('a failover that changes no level is among the consequences', async () => {
  const { impact } = await createWhyReport(
    ...(await runOf('leader-follower', ['delay +3s on leader->monitor from 5s'], 10)),
  )
  expect(impact?.changes).toEqual([])
  expect(impact?.consequences.map(({ at, says }) => `${Math.floor(at)} ${says.en}`)).toEqual([
    '7001 The monitor cannot find a working leader, so it starts a failover.',
    '7042 Server B is promoted to leader. It has every acknowledged write.',
  ])
})

test('a consequence that a violation’s steps tell is left out', async () => {
  const lines = ['cut leader->f1 from 3s', 'cut leader->f2 from 3s', 'crash leader at 4s']
  const { impact, violations } = await createWhyReport(...(await runOf('leader-follower', lines, 8)))
  expect(violations[0]?.steps.at(-1)?.says.en).toContain('Server B becomes the leader')
  expect(impact?.consequences.map(({ says }) => says.en)).toEqual([
    expect.stringContaining('Server A crashes'),
    expect.stringContaining('starts a failover'),
  ])
})

test('the latest action is told in a sentence', async () => {
  const impact = await reportImpact(...(await runOf('split-brain', ['cut n1--lock from 5s to 9s'], 12)))
  expect(plain(impact?.latest?.says.fr)).toMatch(/^Le lien entre le serveur A et le service de verrous /)
  expect(plain(impact?.latest?.says.en)).toMatch(/^The link between Server A and the lock service /)
})

test('a link is not back to normal while another fault is on it', async () => {
  const lines = ['delay +1ms on n1--lock from 2s', 'drop 1% on n1--lock from 3s to 4s']
  const impact = await reportImpact(...(await runOf('split-brain', lines, 6)))
  expect(impact?.latest?.says.en).not.toContain('normal')
})

test('a shard without keys is not said to hold up any', async () => {
  const impact = await reportImpact(
    ...(await runOf('sharding', ['do shard5 join at 2s', 'slow shard5 x10 from 1s'], 3)),
  )
  expect(impact?.changes.map(({ says }) => says.en)).toEqual(['Shard 5 is 10 times slower.'])
})
