import { expect, test } from 'vitest'
import { designOf } from '../../designer/testing.ts'
import { describeRisks } from './describeRisks.ts'

const waiting = (timeoutMs: number) =>
  designOf({
    components: [
      { id: 'users', kind: 'client' },
      { id: 'db', kind: 'database' },
    ],
    connections: [{ from: 'users', to: 'db', timeoutMs }],
  })

test('a shorter timeout on a database comes with a caution, and a longer one does not', () => {
  expect(describeRisks(waiting(3000), waiting(200))).toMatchObject([
    { en: expect.stringContaining('a write that times out may still be applied') },
  ])
  expect(describeRisks(waiting(200), waiting(3000))).toEqual([])
})

const mailing = (workers: number, rate: number) =>
  designOf({
    components: [
      { id: 'users', kind: 'client', rate, routes: { write: 1 } },
      { id: 'app', kind: 'service', routes: { write: [{ publish: 'jobs' }] } },
      { id: 'jobs', kind: 'queue' },
      { id: 'mailer', kind: 'worker', workers, timeMs: 120 },
    ],
    connections: [
      { from: 'users', to: 'app' },
      { from: 'app', to: 'jobs' },
      { from: 'jobs', to: 'mailer' },
    ],
  })

test('fewer workers come with a caution only if they leave little spare capacity', () => {
  expect(describeRisks(mailing(8, 8), mailing(1, 8))).toMatchObject([
    { en: 'This leaves little or no spare capacity: normal traffic takes about 96% of what mailer can process.' },
  ])
  expect(describeRisks(mailing(8, 2), mailing(1, 2))).toEqual([])
  expect(describeRisks(mailing(1, 8), mailing(1, 8))).toEqual([])
})
