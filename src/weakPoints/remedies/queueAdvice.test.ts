import { expect, test } from 'vitest'
import { requireDesign } from '../../designer/document/readDesign.ts'
import { adviseQueue } from './queueAdvice.ts'

function adviceFor(routes: object, to = 'api') {
  const design = requireDesign({
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', routes: { pay: 1 } },
      { id: 'api', kind: 'service', routes },
      { id: 'bank', kind: 'third-party' },
      { id: 'jobs', kind: 'queue' },
      { id: 'mailer', kind: 'worker' },
    ],
    connections: [
      { from: 'users', to },
      { from: 'jobs', to: 'mailer' },
    ],
  })
  return adviseQueue(design, { client: 'users', route: 'pay' })
}

const [CHARGE, PUBLISH] = [{ call: 'bank' }, { publish: 'jobs' }]

test.each([
  ['its own queue', { pay: [CHARGE, PUBLISH] }, '@jobs, and move its other steps to @mailer'],
  ['no queue', { pay: [CHARGE] }, 'a new queue'],
  ['a shared queue', { pay: [CHARGE, PUBLISH], register: [PUBLISH] }, 'a new queue'],
  ['a queue for some of its requests', { pay: [CHARGE, { ...PUBLISH, percent: 10 }] }, 'a new queue'],
])('a route that has %s is told where to publish', (_, routes, queue) => {
  expect(adviceFor(routes)?.en).toContain(`the “pay” route of @api only publish to ${queue}`)
})

test('a client that already publishes is not told to', () => {
  expect(adviceFor({ pay: [CHARGE] }, 'jobs')).toBeNull()
})
