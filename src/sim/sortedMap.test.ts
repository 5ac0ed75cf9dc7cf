import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { SortedMap } from './sortedMap.ts'

const sorted = (map: ReadonlyMap<number, number>) => [...map].sort(([a], [b]) => a - b)

test('behaves like a sorted Map, and leaves earlier versions unchanged', async () => {
  const key = fc.oneof(fc.integer({ min: -20, max: 100 }), fc.maxSafeInteger())
  const change = fc.record({ key, value: fc.option(fc.nat(), { nil: undefined }) })
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 200, size: 'max' }), (changes) => {
      const model = new Map<number, number>()
      let map: SortedMap<number> = SortedMap.EMPTY
      const versions = changes.map(({ key, value }) => {
        if (value === undefined) model.delete(key)
        else model.set(key, value)
        map = value === undefined ? map.delete(key) : map.set(key, value)
        expect([map.get(key), map.has(key), map.size]).toEqual([value, value !== undefined, model.size])
        return { map, entries: sorted(model) }
      })
      for (const { map, entries } of versions) {
        expect([...map]).toEqual(entries)
        const above = entries.filter(([key]) => key > 30).map(([, value]) => value)
        expect(map.valuesAbove(30, 5)).toEqual(above.slice(0, 5))
        expect([map.first()?.key, map.last()?.key]).toEqual([entries[0]?.[0], entries.at(-1)?.[0]])
      }
    }),
    { numRuns: 20 },
  )
})

test('works as a queue of 100,000 entries, which would overflow the stack if the tree were unbalanced', () => {
  let queue: SortedMap<number> = SortedMap.EMPTY
  for (let value = 0; value < 100_000; value++) queue = queue.push(value)
  for (let count = 0; count < 99_998; count++) queue = queue.shift()
  expect(queue.push(-1).values()).toEqual([99_998, 99_999, -1])
})
