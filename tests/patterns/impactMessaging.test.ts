// The impacts of the messaging patterns, in the cases that their snapshots do not reach.
// @module-tag long

import { expect, test } from 'vitest'
import { readInput } from '../../src/api/simulate.ts'
import { createComparer } from '../../src/impact/comparer.ts'
import { impactAt } from '../../src/impact/impact.ts'
import type { Situation } from '../../src/pattern-api/definePattern.ts'
import type { ImpactKind } from '../../src/pattern-api/impact.ts'
import { lagOf, NO_LAGS, nextLags } from '../../src/patterns/partitioned-log/picture/lags.ts'
import { fullTrace } from '../../src/runs/fullTrace.ts'

type Case = readonly [
  pattern: string,
  variant: string,
  parameters: Readonly<Record<string, string | number | boolean>>,
  faults: string,
  kind: ImpactKind,
  says: RegExp,
]

const CASES: readonly Case[] = [
  [
    'transactional-outbox',
    'logTailing',
    { awaitAck: false },
    'crash broker at 4s; restart broker at 6s',
    'some-failed',
    /have lost their event.*not resent/,
  ],
  [
    'transactional-outbox',
    'logTailing',
    {},
    'crash broker at 4s; restart broker at 6s',
    'slower',
    /waited in the outbox/,
  ],
  [
    'message-queue',
    'lease',
    { acknowledge: false },
    'crash c3 at 12s',
    'some-failed',
    /1 message is lost.*deletes it on delivery/,
  ],
  ['message-queue', 'lease', {}, 'crash c1 at 14s', 'slower', /redelivered 1 unacknowledged message/],
  [
    'publish-subscribe',
    'mqtt',
    { durable: 'none' },
    'crash sub2 at 6s',
    'some-failed',
    /missed 24 messages.*without a persistent session/,
  ],
  [
    'publish-subscribe',
    'mqtt',
    { durable: 'all' },
    'crash sub2 at 6s',
    'behind',
    /24 messages behind.*in a persistent session/,
  ],
  [
    'partitioned-log',
    'kafka',
    { brokers: 1, replicationFactor: 1, minInsyncReplicas: 1, producers: 1 },
    'crash b1 at 3s; restart b1 at 4s',
    'interrupted',
    /missed up to 3 records.*before flushing them to disk/,
  ],
  ['pipeline', 'stateful', {}, 'crash price1 at 4s', 'behind', /stays locked by Pricing 1/],
  ['map-reduce', 'wordCount', {}, 'crash w2 at 3s', 'slower', /8\.6 s instead of 5\.9 s.*M2, M6 and R2 again/],
  ['map-reduce', 'wordCount', {}, 'crash w2 at 8s', 'untouched', /had finished before/],
  ['stream-windows', 'eventTime', { skipIdle: false }, 'crash s1 at 4s', 'behind', /Source 1 holds back the watermark/],
  [
    'async-messaging',
    'synchronous',
    {},
    'crash shop at 3s; restart shop at 6s',
    'interrupted',
    /6 could not be sent.*the shop was down, so no order could be sent to the database/,
  ],
  [
    'message-queue',
    'lease',
    { requeueAtOnce: true },
    'fail 100% at c1 from 3s to 8s; fail 100% at c2 from 3s to 8s; fail 100% at c3 from 3s to 8s',
    'some-failed',
    /requeued immediately/,
  ],
  [
    'transactional-outbox',
    'logTailing',
    {},
    'pause relay from 3s to 5s; crash consumer at 10s; restart consumer at 13s',
    'slower',
    /relay was paused, so the events waited in the outbox\. The warehouse was down, so the events waited in the broker/,
  ],
]

test.each(CASES)('%s (%s, %j): %s', async (id, variant, parameters, faults, kind, says) => {
  const { run, pattern } = await readInput({ pattern: id, variant, parameters, interventions: faults.split('; ') })
  const impact = impactAt(createComparer(run, pattern), run, run.until)
  expect(impact?.kind).toBe(kind)
  expect(`${impact?.summary.en} ${impact?.why?.en}`).toMatch(says)
})

/** Adds the lines to the lab's “Your turn”, and ends the run at `until`. */
async function playYourTurn(id: string, lines: string, until: string) {
  const { situations } = (await readInput({ pattern: id })).pattern
  const { variant, parameters, seed, interventions } = situations.find((one) => one.id === 'your-turn') as Situation
  const input = { pattern: id, variant, parameters, seed, until }
  const { run, pattern } = await readInput({ ...input, interventions: [...interventions, ...lines.split('; ')] })
  const impact = impactAt(createComparer(run, pattern), run, run.until)
  return { run, pattern, summary: impact?.summary.en, why: impact?.why?.en }
}

test('Kafka’s lag is that of the picture, and writes that are accepted again were rejected', async () => {
  const lines = 'crash b1 at 3.247s; crash b2 at 7.499s; restart b1 at 12.142s'
  const { run, pattern, summary, why } = await playYourTurn('partitioned-log', lines, '15.14s')
  const lags = [...fullTrace(run, pattern)].reduce((before, event) => nextLags(before, event, ['g1']), NO_LAGS)
  expect(summary).toContain(`Group A is ${lagOf(lags, 'g1').total} records behind`)
  expect(why).toContain('the leader rejected writes')
})

test('an orchestrator that is down is not said to act', async () => {
  const { why } = await playYourTurn('saga', 'crash delivery at 1.19s; crash orchestrator at 7.616s', '9.5s')
  expect(why).toMatch(/Delivery service is down.*orchestrator, which has stopped too, can neither/)
})

test('a worker is not blamed for the task that another one lost', async () => {
  const { why } = await playYourTurn(
    'map-reduce',
    'crash w4 at 1.171s; restart w4 at 3.802s; crash w1 at 5.266s',
    '6.6s',
  )
  expect(why).toBe('Worker 1 is down, so the job is waiting for R1 on Worker 1.')
})

test('no worker is said to take messages from a queue that is down', async () => {
  const { run, pattern } = await readInput({
    pattern: 'message-queue',
    parameters: { requestRate: 0, visibilityTimeout: 30_000, serviceTime: 4000, latency: 600 },
    until: '20s',
    interventions: [
      ...['1s', '1.5s', '2s'].map((at) => `ask producer send at ${at}`),
      'crash c1 at 4s',
      'crash queue at 6s',
    ],
  })
  expect(impactAt(createComparer(run, pattern), run, run.until)?.why?.en).toMatch(/^The queue is down, so no worker/)
})

test('orders that wait for a stage without workers are behind at once', async () => {
  const { summary, why } = await playYourTurn(
    'pipeline',
    'crash queue3 at 2.716s; restart queue3 at 6.345s; crash address1 at 10.544s',
    '12s',
  )
  expect(summary).toContain('still in the pipeline')
  expect(why).toMatch(/^Address 1 is down, so orders wait in Queue 1/)
})

test('one subscriber’s loss does not hide the backlog of another', async () => {
  const { summary, why } = await playYourTurn(
    'publish-subscribe',
    'crash sub3 at 2.8s; restart sub3 at 7s; crash sub1 at 10.9s',
    '15.4s',
  )
  expect(summary).toMatch(/Subscriber 3 has missed 5 messages, while Subscriber 1 is \d messages behind/)
  expect(why).toContain('Subscriber 1 is down')
})

test('a group has not caught up until the lag in the picture has fallen', async () => {
  const lines = 'crash b2 at 3.878s; restart b2 at 7.815s'
  expect((await playYourTurn('partitioned-log', lines, '10.315s')).summary).toContain('Group A is 8 records behind')
  expect((await playYourTurn('partitioned-log', lines, '11.5s')).summary).toContain('Group A lagged by up to')
})

test('the fault behind a backlog is named beside an outage', async () => {
  const { why } = await playYourTurn(
    'message-versioning',
    'partition c1 | p1,p2,topic,c2 at 3.8s; crash topic at 9.3s',
    '12.3s',
  )
  expect(why).toMatch(/^The topic is down.*Consumer 1 cannot reach the topic/)
})

test('a partition whose leader is down is not blamed on acks=all', async () => {
  const { why } = await playYourTurn(
    'partitioned-log',
    'crash controller at 2.77s; crash b2 at 8.142s; restart controller at 14.031s',
    '16.531s',
  )
  expect(why).toBe('Broker 2 is down, so no leader is available for partition 1.')
})
