// What a student reads after breaking the patterns that store messages for their readers.
import { expect, test } from 'vitest'
import { type RunDescription, readInput } from '../../../src/api/simulate.ts'
import { createObserver } from '../../../src/impact/observer.ts'

const CASES: readonly (readonly [RunDescription, RegExp])[] = [
  [
    { pattern: 'partitioned-log', interventions: ['crash b2 at 1s', 'crash b3 at 2s'] },
    /^stopped: 2 of 3 brokers are down, so no write succeeds\. With acks=all, a write needs 2 in-sync replicas/,
  ],
  [
    { pattern: 'partitioned-log', interventions: ['crash controller at 2s', 'crash b2 at 3s'] },
    /^stopped: Broker 2 is down, so no write succeeds\. Without the controller/,
  ],
  [
    { pattern: 'partitioned-log', interventions: ['crash b2 at 1s'] },
    /^working: Broker 2 is down, but every partition still has a leader and at least 2 in-sync replicas/,
  ],
  [
    { pattern: 'publish-subscribe', variant: 'mqtt', interventions: ['crash sub3 at 1s'] },
    /^degraded: Subscriber 3 is down\. With a clean session, the broker keeps no copy\. Subscriber 3 has lost \d+/,
  ],
  [
    {
      pattern: 'publish-subscribe',
      variant: 'mqtt',
      parameters: { persistence: false, arrivals: 'regular', requestRate: 2 },
      interventions: ['crash broker at 1s', 'restart broker at 1.5s', 'cut broker->sub1 from 1.5s to 5s'],
    },
    /^degraded: The broker has forgotten the subscription of Subscriber 1, which gets nothing/,
  ],
  [
    { pattern: 'message-versioning', variant: 'forward', interventions: ['do c1 upgrade at 1s'] },
    /^degraded: Consumer 1 \(v2\) rejects v1 messages, which have no currency\. Consumer 1 has skipped \d+/,
  ],
  [
    {
      pattern: 'message-queue',
      parameters: { requestRate: 0, deadLetterQueue: false, visibilityTimeout: 1500 },
      interventions: ['ask producer send poison=true at 1s'],
    },
    /^degraded: One message has been delivered \d+ times/,
  ],
  [
    {
      pattern: 'message-queue',
      parameters: { consumers: 2 },
      interventions: ['crash c1 at 1s', 'crash c2 at 2s', 'crash queue at 3s'],
    },
    /^stopped: The queue is down, so every send times out\. No worker is running either\.$/,
  ],
  [
    {
      pattern: 'message-queue',
      parameters: { arrivals: 'regular', requestRate: 1, serviceTime: 2000, visibilityTimeout: 10_000 },
      interventions: ['crash c1 at 5s', 'crash c2 at 5s'],
    },
    /^degraded: 2 of 3 workers are down\. Any message that they took stays hidden/,
  ],
  [
    {
      pattern: 'message-queue',
      parameters: { arrivals: 'regular', requestRate: 2, serviceTime: 100 },
      interventions: ['crash queue at 5s', 'restart queue at 5.5s'],
    },
    /^degraded: \d+ messages are waiting\. An idle worker whose poll went unanswered polls again only after about 6 s/,
  ],
]

test.each(CASES)('%j ends on %s', async (description, expected) => {
  const { run, pattern } = await readInput({ ...description, until: '9s' })
  const status = createObserver(run, pattern)(run, run.until).history.statusAt(run.until)
  expect(`${status?.level}: ${status?.says.en}`).toMatch(expected)
})
