import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { deleteEntry, maxBetween, NO_ENTRIES, type RangeMax, setEntry } from './rangeMax.ts'

/** Small keys often collide or are adjacent, and large ones are far apart. */
const anyKey = fc.oneof(fc.nat(20), fc.nat(5_000_000))
/** A null rank deletes the key. */
const anyChange = fc.record({ key: anyKey, rank: fc.option(fc.nat(5), { freq: 3 }) })

test('finds the same entry as a linear search, and prefers the smallest key among equal ranks', async () => {
  const property = fc.property(
    fc.array(anyChange, { maxLength: 40, size: 'max' }),
    anyKey,
    anyKey,
    (changes, from, to) => {
      const ranks = new Map<number, number>()
      let map: RangeMax<number> = NO_ENTRIES
      for (const { key, rank } of changes) {
        map = rank === null ? deleteEntry(map, key) : setEntry(map, key, rank, key)
        if (rank === null) ranks.delete(key)
        else ranks.set(key, rank)
        const [best] = [...ranks]
          .filter(([candidate]) => from <= candidate && candidate < to)
          .sort(([keyA, rankA], [keyB, rankB]) => rankB - rankA || keyA - keyB)
        expect(maxBetween(map, from, to)).toBe(best?.[0])
        expect(maxBetween(map, key, key + 1)).toBe(rank === null ? undefined : key)
      }
    },
  )
  await fc.assert(property, { numRuns: 500 })
})
