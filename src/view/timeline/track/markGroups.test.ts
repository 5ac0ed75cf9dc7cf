import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { countMarks, countSent, type RequestLog } from '../../../impact/status/requestLog.ts'
import type { Mark } from '../../../pattern-api/status.ts'
import { barsOf } from './markBars.ts'
import { groupMarks, type MarkGroup, sumCounts } from './markGroups.ts'

type Request = readonly [sentAt: number, endedAt: number, mark: Mark]

const logOf = (requests: readonly Request[]): RequestLog => ({
  sentAt: requests.map(([sentAt]) => sentAt),
  endedAt: requests.map(([, endedAt]) => endedAt),
  marks: requests.map(([, , mark]) => mark),
})

function barsAt(t: number, ...requests: Request[]) {
  const log = logOf(requests)
  return groupMarks(log, 10, t).map((group) => barsOf(group, log, t, { rise: 16, fall: 7, slowUs: 100 }))
}

test('a request has no mark before it is sent, then a growing one, and then its outcome', () => {
  const request: Request = [100, 300, 'unknown']
  expect([99, 100, 125, 300].map((t) => barsAt(t, request).flat())).toEqual([
    [],
    [{ mark: 'waiting', length: 4 }],
    [{ mark: 'waiting', length: 9 }],
    [{ mark: 'unknown', length: -7 }],
  ])
})

test('a slower success is taller, even among slow ones', () => {
  expect(barsAt(999, [0, 1, 'succeeded'], [20, 120, 'succeeded'], [40, 540, 'succeeded'])).toEqual([
    [{ mark: 'succeeded', length: 5 }],
    [{ mark: 'succeeded', length: 12 }],
    [{ mark: 'succeeded', length: 15 }],
  ])
})

test.each<Mark>(['failed', 'unknown', 'partial'])('a thousand successes do not hide one request that is %s', (mark) => {
  const successes = Array.from({ length: 1000 }, (): Request => [0, 1, 'succeeded'])
  expect(barsAt(99, ...successes, [5, 6, mark])).toEqual([
    [
      { mark: 'succeeded', length: 5 },
      { mark, length: -3 },
    ],
  ])
})

test('neither a fallback nor a refusal is drawn as a success or a failure', () => {
  const marks = barsAt(99, [0, 1, 'partial'], [20, 20, 'refused']).map((bars) => bars.map(({ mark }) => mark))
  expect(marks).toEqual([['partial', 'partial'], ['refused']])
})

test('the groups do not depend on where the playhead has been, and count every request once', async () => {
  const time = fc.nat(300)
  const request = fc.tuple(time, time, fc.constantFrom<Mark>('succeeded', 'failed', 'unknown', 'partial', 'refused'))
  await fc.assert(
    fc.property(fc.array(request, { size: 'medium' }), fc.array(fc.nat(700)), (requests, instants) => {
      const log = logOf(requests.sort(([a], [b]) => a - b).map(([sentAt, us, mark]) => [sentAt, sentAt + us, mark]))
      let groups: readonly MarkGroup[] = []
      for (const t of instants) {
        groups = groupMarks(log, 20, t, groups)
        expect(groups).toEqual(groupMarks(log, 20, t))
        expect(sumCounts(groups)).toEqual(countMarks(log, 0, countSent(log, t), t))
      }
    }),
  )
})

test('late in a long run, playing on reads only the latest outcomes', () => {
  const log = logOf(Array.from({ length: 100_000 }, (_, t): Request => [t, t + 5, 'succeeded']))
  const earlier = groupMarks(log, 1000, 99_000)
  let reads = 0
  const endedAt = new Proxy(log.endedAt, {
    get(target, key) {
      reads += 1
      return Reflect.get(target, key)
    },
  })
  expect(groupMarks({ ...log, endedAt }, 1000, 99_010, earlier)).toHaveLength(99)
  expect(reads).toBeLessThan(50)
})
