import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Fragment, JsonHash } from './jsonHash.ts'
import { simulateLines } from './testing.ts'
import { isSending, type MessageSent } from './trace.ts'
import { traceHash } from './traceHash.ts'
import { traceLine } from './traceText.ts'

function hashOf(add: (hash: JsonHash) => void): string {
  const hash = new JsonHash()
  add(hash)
  return hash.digest()
}

const hashOfText = (text: string) => hashOf((hash) => hash.addText(text))

describe('JsonHash', () => {
  const expectSameAsText = (value: unknown): void => {
    expect(hashOf((hash) => hash.addValue(value))).toBe(hashOfText(JSON.stringify(value)))
  }

  it('hashes any value like its JSON text', async () => {
    await fc.assert(fc.property(fc.jsonValue({ stringUnit: 'binary' }), expectSameAsText))
  })

  it.each([
    ['escapes', ['a"b', 'a\\b', 'a\nb', '\u001f', '\u007f', 'é', '😀', '\ud800', '']],
    ['numbers', [0, -0, -7, 10, 1.5, 1e-7, 2 ** 31, 2 ** 32 + 1, 1e15 - 1, 1e15, 1e21, Number.NaN, -Infinity]],
    ['undefined', [undefined, { a: undefined }, { a: undefined, b: 1, c: undefined, d: [] }]],
    ['integer keys', { b: 1, 2: 2, 1: {} }],
  ])('follows JSON’s rules for %s', (_, value) => expectSameAsText(value))

  it('hashes a fragment like its text, whatever precedes it', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), fc.string({ unit: 'binary-ascii' }), (before, text) => {
        const withFragment = hashOf((hash) => {
          hash.addText(before)
          hash.addFragment(new Fragment(text))
        })
        expect(withFragment).toBe(hashOfText(before + text))
      }),
    )
  })

  it('hashes thousandths like their quotient', async () => {
    const counts = fc.oneof(
      fc.nat(20_000),
      fc.maxSafeInteger(),
      fc.nat().map((count) => count * 100_003),
      fc.double(),
    )
    await fc.assert(
      fc.property(counts, (count) => {
        expect(hashOf((hash) => hash.addThousandths(count))).toBe(hashOfText(JSON.stringify(count / 1000)))
      }),
      { numRuns: 2000 },
    )
  })
})

it('the hash of a trace is the hash of its trace file', () => {
  const { id, t } = simulateLines([]).find(isSending) as MessageSent
  const trace = simulateLines([`delay message ${id} +20ms at ${t + 1}us`, 'duplicate 100% on *--* from 800ms'])
  const types = trace.map(({ type }) => type)
  expect(types).toEqual(expect.arrayContaining(['message.duplicated', 'message.delayed', 'timer.set', 'node.context']))
  expect(traceHash(trace)).toBe(hashOfText(trace.map((event) => `${traceLine(event)}\n`).join('')))
})
