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
