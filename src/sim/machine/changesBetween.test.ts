import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Json } from '../json.ts'
import { changesBetween } from './adapter.ts'

// Few keys and values, so that equal and nearly equal pairs are common.
const { json } = fc.letrec<{ json: Json }>((tie) => ({
  json: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom(null, 1, '1', true, Number.NaN),
    fc.array(tie('json'), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom('a', 'b'), tie('json')),
  ),
}))

it('a field has changed exactly if its JSON text has', async () => {
  await fc.assert(
    fc.property(json, json, (before, after) => {
      const isSame = JSON.stringify(before) === JSON.stringify(after)
      expect(changesBetween({ field: [before] }, { field: [after] })).toEqual(isSame ? null : { field: [after] })
      expect(changesBetween({ field: after }, { field: structuredClone(after) })).toBeNull()
    }),
    { numRuns: 2000 },
  )
})
