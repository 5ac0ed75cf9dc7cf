import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Intervention } from '../intervention.ts'
import { activeLines, isActive } from './activeFaults.ts'

const time = fc.nat(4)
const line = fc.oneof(
  time.map((at): Intervention => ({ kind: 'partition', groups: [['a'], ['b']], at })),
  time.map((at): Intervention => ({ kind: 'heal', at })),
  time.map((from): Intervention => ({ kind: 'cut', link: { a: 'a', b: 'b', way: 'both' }, from })),
)

test('the active lines are those that have begun and not ended, in any order and at equal times', async () => {
  await fc.assert(
    fc.property(fc.array(line), time, (script, t) => {
      expect(activeLines(script, t)).toEqual(script.filter((one) => isActive(one, t, script)))
    }),
  )
})
