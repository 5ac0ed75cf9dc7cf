// The patterns that store messages for their readers, under slowness and loss, and once they have lost work.
import { expect, test } from 'vitest'
import { type RunDescription, readInput } from '../../../src/api/simulate.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import { isServing } from '../../../src/pattern-api/status.ts'
import { foldTrace } from '../../../src/pattern-parts/views/folds.ts'
import { copiesFold } from '../../../src/patterns/partitioned-log/picture/copies.ts'
import { committedOffsetIn, groupFields } from '../../../src/patterns/partitioned-log/protocol/controller/fields.ts'
import { instantAt } from '../../../src/runs/walkthroughs/evaluateStep.ts'
import { simulateAndRecord } from '../../../src/runs/walkthroughs/rehearsal.ts'
import { US_PER_S } from '../../../src/sim/time.ts'

async function observe(description: RunDescription) {
  const { run, pattern } = await readInput({ until: '9s', ...description })
  return { run, pattern, history: createObserver(run, pattern)(run, run.until).history }
}

const kafka = (parameters: RunDescription['parameters'], ...interventions: string[]): RunDescription => ({
  pattern: 'partitioned-log',
  parameters: { groups: 1, ...parameters },
  interventions,
})
const WIPE = ['crash b1 at 3s', 'disk lose b1 at 3s', 'restart b1 at 4s']

const ENDINGS: readonly (readonly [RunDescription, RegExp])[] = [
  [
    kafka(
      { partitions: 1, commit: 'before', requestRate: 0, processingTime: 1000 },
      'ask p1 send value=1 at 1s',
      'crash c1 at 1.7s',
    ),
    /^some-failed: Group A has skipped 1 record\./,
  ],
  [{ ...kafka({}, 'slow b2 x50 from 3s'), until: '60s' }, /: Broker 2 is 50 times slower/],
  [
    kafka({ acks: '1' }, 'cut b1--b2 from 2s', 'cut b1--b3 from 2s', 'crash b1 at 3s'),
    /^some-failed: \d+ acknowledged records are lost\. Broker 1 is down/,
  ],
  [kafka({ acks: '0' }, 'drop 30% on p1--* from 2s to 4s'), /^some-failed: \d+ sent records are lost\./],
  [kafka({}, ...WIPE), /^working: The disk on Broker 1 was wiped, but it has copied its records back/],
  [kafka({ replicationFactor: 1, acks: '1' }, ...WIPE), /^some-failed: \d+ acknowledged records are lost\./],
  [
    {
      pattern: 'message-queue',
      parameters: { requestRate: 0, visibilityTimeout: 1000 },
      interventions: ['ask producer send poison=true at 1s'],
    },
    /^some-failed: 1 message is in the dead-letter queue\./,
  ],
  [
    {
      pattern: 'message-queue',
      parameters: { requestRate: 0, jitter: 0, acknowledge: false },
      interventions: ['ask producer send at 1s', 'crash c1 at 1.2s', 'restart c1 at 2s'],
    },
    /^some-failed: Without acknowledgements, 1 message was lost\./,
  ],
  [
    {
      pattern: 'message-queue',
      parameters: { requestRate: 0, jitter: 0 },
      interventions: ['ask producer send at 1s', 'crash c1 at 1.2s', 'restart c1 at 2s'],
      until: '4.3s',
    },
    /^behind: Message 1 was not acknowledged, so the queue has delivered it again\.$/,
  ],
  [
    { pattern: 'message-queue', interventions: ['disk full queue from 2s'] },
    /The queue is down, so every send times out\. The disk on the queue is full\.$/,
  ],
  [
    { pattern: 'async-messaging', variant: 'synchronous', interventions: ['delay +2s on shop->* from 3s'] },
    /: The shop sends everything 2\ss late\. (The last \d+ requests failed|\d+ requests are overdue)\.$/,
  ],
  [
    { pattern: 'async-messaging', variant: 'queued', interventions: ['crash db at 2s', 'restart db at 8.9s'] },
    /^behind: .* \d+ orders are not stored yet\.$/,
  ],
  [
    {
      pattern: 'async-messaging',
      variant: 'queued',
      parameters: { retry: false },
      interventions: ['crash queue at 2s'],
    },
    /: The queue is down, so no order is confirmed\. \d+ orders were never confirmed\./,
  ],
  [
    {
      pattern: 'async-messaging',
      variant: 'queued',
      parameters: { retry: false, persistent: false },
      interventions: ['crash db at 1s', 'crash queue at 4s'],
    },
    /\. \d+ confirmed orders are lost and \d+ orders were never confirmed\./,
  ],
  [
    { pattern: 'pipeline', interventions: ['drop 20% on * from 3.7s', 'crash price3 at 5.3s'], until: '7.5s' },
    /: Pricing 3 is down, and all links lose messages\..* \d+ orders wait in Queue 1\.$/,
  ],
  [
    { pattern: 'stream-windows', interventions: ['crash op at 3s', 'restart op at 3.1s'] },
    /^some-failed: \d+ events? (is|are) lost\./,
  ],
  [
    { pattern: 'map-reduce', interventions: ['crash coordinator at 1s', 'restart coordinator at 2s'] },
    /^some-failed: The coordinator has restarted without the job/,
  ],
  [
    {
      pattern: 'saga',
      variant: 'orchestration',
      parameters: { requestRate: 0, progressLog: false },
      interventions: ['ask client order at 1s', 'crash orchestrator at 1.15s', 'restart orchestrator at 2s'],
    },
    /^some-failed: Without a progress log, 1 saga was abandoned half done\./,
  ],
  [
    { pattern: 'saga', parameters: { readShare: 0 }, interventions: ['drift reader 1.2 from 1s'] },
    /^working: A fault affects only reads, so sagas run as usual\.$/,
  ],
]

test.each(ENDINGS)('%j ends on %s', async (description, expected) => {
  const { run, history } = await observe(description)
  const status = history.statusAt(run.until)
  expect(`${status?.kind ?? status?.level}: ${status?.says.en}`).toMatch(expected)
})

test('a Kafka broker that has lost its disk says why it no longer leads, and how much it has copied', async () => {
  const { history } = await observe(kafka({ latency: 100, requestTimeout: 1500 }, ...WIPE))
  const sentences = history.changes.map((change) => history.resolve(change).says.en).join('\n')
  expect(sentences).toMatch(
    /Broker 1 has restarted and no longer leads.*Broker 1 lost records on its disk.* It has \d+ of \d+\./s,
  )
})

test('a Kafka group that catches up slowly recovers once', async () => {
  const description = kafka({ processingTime: 80, requestRate: 15 }, 'crash c1 at 5s', 'restart c1 at 6s')
  const { changes } = (await observe({ ...description, until: '40s' })).history
  const recoveries = changes.filter(
    (change, index) => change.t > 5 * US_PER_S && isServing(change) && !isServing(changes[index - 1] ?? change),
  )
  expect(recoveries).toHaveLength(1)
})

test('under loss, a Kafka group’s lag is the one that the picture draws', async () => {
  const { run, pattern, history } = await observe(
    kafka({}, 'drop 30% on c1--* from 2s', 'crash b1 at 3s', 'restart b1 at 4s'),
  )
  const recorded = simulateAndRecord(run, pattern)
  const lags = history.changes.flatMap(({ t, says }) => {
    const [, said] = /has a lag of (\d+)/.exec(says.en) ?? []
    return said ? { t, said: Number(said) } : []
  })
  const drawnAt = (t: number) => {
    const { trace, nodes } = instantAt(recorded, t)
    const committed = (partition: string) =>
      committedOffsetIn(groupFields.of(nodes.controller), 'g1', Number(partition))
    const watermarks = Object.entries(foldTrace(copiesFold, trace).committed)
    return watermarks.reduce((sum, [partition, end]) => sum + Math.max(0, end - committed(partition)), 0)
  }
  expect(lags.length).toBeGreaterThan(5)
  expect(lags.map(({ said }) => said)).toEqual(lags.map(({ t }) => drawnAt(t)))
})

test('duplicated polls that hold up a busy queue are named, and its level stays steady', async () => {
  const { history } = await observe({
    pattern: 'message-queue',
    parameters: { arrivals: 'regular', jitter: 0, requestRate: 1, latency: 300, serviceTime: 1200 },
    interventions: ['crash c1 at 2.439s', 'duplicate 50% on c2--* from 9.331s'],
    until: '30s',
  })
  const changes = history.changes.filter(({ t }) => t > 10 * US_PER_S).map(history.resolve)
  expect(changes.map(({ level, says }) => `${level}: ${says.en}`)).toEqual([
    expect.stringMatching(/^degraded: The links of Worker 2 duplicate messages, so a repeated poll .* is down\.$/),
  ])
})
