import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { TraceEvent } from '../sim/trace.ts'
import { packEvents, unpackEvents } from './packEvents.ts'

const values = fc.jsonValue({ stringUnit: 'binary' })

test('round-trips any JSON value in an event', async () => {
  await fc.assert(
    fc.property(fc.array(fc.dictionary(fc.string(), values)), (dictionaries) => {
      const events = dictionaries as unknown as TraceEvent[]
      expect(unpackEvents(structuredClone(packEvents(events)))).toEqual(events)
    }),
  )
})

test('round-trips more events than fit in the initial buffer', () => {
  const events = Array.from(
    { length: 20_000 },
    (_, t): TraceEvent => ({ t, type: 'note', node: 'n1', text: `${t % 7}` }),
  )
  expect(unpackEvents(packEvents(events))).toEqual(events)
})
