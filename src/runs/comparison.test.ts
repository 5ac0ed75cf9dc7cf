// Comparisons: how the twin is derived from the open run, and how a comparison is stored in a link.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { defaultRun, situationRun } from '../pattern-api/initialRuns.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { toyPattern } from '../pattern-parts/testing/toyPattern.ts'
import { registry } from '../patterns/registry.ts'
import { ENGINE } from '../sim/run.ts'
import { type Comparison, defaultComparison, flipParameter, twinOf } from './comparison.ts'
import { readRunFile } from './files/readRunFile.ts'
import { writeRunFile } from './files/runFile.ts'
import { readLink, writeLink } from './links/link.ts'
import { checkRun } from './reading/checkRun.ts'

const load = async (id: string) => (id === 'toy' ? toyPattern : null)
const baseRun = defaultRun(toyPattern)

describe('the twin', () => {
  test('equals the open run except for the compared parameters, and omits defaults', () => {
    const run = { ...baseRun, seed: 5, parameters: { polite: false, latency: 30 } }
    expect(twinOf(run, { parameters: { polite: true } }, toyPattern)).toEqual({ ...run, parameters: { latency: 30 } })
  })

  test('drops parameters that do not apply to its variant', () => {
    const run = { ...baseRun, parameters: { greetingsMax: 5, latency: 30 } }
    const twin = twinOf(run, { variant: 'eager', parameters: { mood: 'dark' } }, toyPattern)
    expect(twin).toEqual({ ...run, variant: 'eager', parameters: { latency: 30, mood: 'dark' } })
  })

  test('is valid and differs in the flipped parameter, for every pattern, variant and parameter', async () => {
    for (const entry of registry) {
      const pattern = (await entry.load()).default
      for (const { id } of pattern.variants) {
        const run = defaultRun(pattern, id)
        const applicable = pattern.parameters.filter(({ variants }) => variants?.includes(id) ?? true)
        for (const parameter of applicable) {
          const twin = twinOf(run, flipParameter(parameter, run, pattern), pattern)
          expect(checkRun(twin, pattern)).toEqual([])
          expect(Object.keys(twin.parameters)).toEqual([parameter.id])
        }
        if (pattern.comparesVariants) {
          expect(twinOf(run, defaultComparison(run, pattern), pattern).variant).not.toBe(id)
          continue
        }
        const [first] = Object.keys(defaultComparison(run, pattern).parameters)
        const safeguards = applicable.filter(({ safeguard }) => safeguard)
        expect(safeguards.length === 0 || safeguards[0]?.id === first).toBe(true)
        // A safeguard may be on or off by default. Either way, the comparison must use the other value.
        const defaults = resolveSettings(pattern, id, {})
        expect(defaultComparison(run, pattern).parameters[first as string]).not.toBe(defaults[first as string])
      }
    }
  })
})

describe('the default comparison', () => {
  test.each([
    ['saga', 'lost-event', { outbox: true }],
    ['saga', 'forgotten', { progressLog: true }],
    ['partitioned-log', 'acks-one', { acks: 'all' }],
    ['mutual-exclusion', 'no-tie-break', { tieBreak: true }],
    ['circuit-breaker', 'cascade', { breaker: true }],
    ['circuit-breaker', 'cascade-stopped', { breaker: false }],
  ])(
    'reverses the safeguard that a situation demonstrates (pattern %s, situation %s)',
    async (id, situation, parameters) => {
      const pattern = (await registry.find((candidate) => candidate.id === id)?.load())?.default
      const match = pattern?.situations.find((candidate) => candidate.id === situation)
      if (!pattern || !match) throw new Error(`${id} has no situation ${situation}`)
      expect(defaultComparison(situationRun(pattern, match), pattern)).toEqual({ parameters })
    },
  )
})

const comparison: fc.Arbitrary<Comparison> = fc
  .record({
    variant: fc.constantFrom(undefined, 'eager', 'alone'),
    parameters: fc.record(
      {
        requestRate: fc.integer({ min: 0, max: 200 }),
        latency: fc.integer({ min: 0, max: 2000 }).map((n) => n / 2),
        polite: fc.boolean(),
        mood: fc.constantFrom('sunny', 'dark'),
      },
      { requiredKeys: ['polite'] },
    ),
  })
  .map(({ variant, parameters }) => ({ ...(variant !== undefined && { variant }), parameters }))

describe('a link', () => {
  test('shows the comparison in readable form', async () => {
    const { hash } = await writeLink(baseRun, toyPattern, {
      atUs: 2_500_000,
      comparison: { parameters: { polite: false } },
    })
    expect(hash).toBe(`#/toy?engine=${ENGINE}&variant=calm&seed=1&until=3s&compare=polite+off&at=2.5s&end`)
  })

  test.each([
    ['readable', 0],
    ['packed', 200],
  ])('reads back with the same run and comparison in %s form', async (form, count) => {
    const interventions = Array.from({ length: count }, (_, at) => ({ kind: 'heal', at }) as const)
    const run = { ...baseRun, interventions }
    await fc.assert(
      fc.property(comparison, async (generated) => {
        const { hash } = await writeLink(run, toyPattern, { comparison: generated })
        expect(hash.includes('?z=')).toBe(form === 'packed')
        expect(await readLink(hash, load)).toMatchObject({ ok: true, run, comparison: generated })
      }),
      { numRuns: 20 },
    )
  })

  test('yields no comparison if none was written into it, and the same holds for a run file', async () => {
    expect(await readLink('#/toy?seed=4', load)).not.toHaveProperty('comparison')
    expect(await readRunFile(writeRunFile(baseRun), load)).not.toHaveProperty('comparison')
  })

  test.each([
    ['compare=', '“” is not a valid value'],
    ['compare=polite', '“polite” is not a valid value for “compare”. Give a parameter and the value to compare with'],
    ['compare=polite+off+now', '“polite off now” is not a valid value'],
    ['compare=polit+off', 'Did you mean “polite”'],
    ['compare=polite+maybe', '“maybe” is not a valid value for “polite”. Choose from: on, off'],
    ['compare=requestRate+1000', '“requestRate”. Use a value from 0 to 200'],
    ['compare=variant+eagre', 'Did you mean “eager”'],
    ['compare=polite+off&compare=polite+on', 'sets “polite” twice'],
    ['compare=__proto__+off', '“__proto__”'],
  ])('explains why an invalid comparison is rejected: %s', async (query, why) => {
    const result = await readLink(`#/toy?${query}`, load)
    expect(result).toMatchObject({ ok: false, why: { en: expect.stringContaining(why) } })
    expect(!result.ok && result.why.fr).not.toBe(!result.ok && result.why.en)
  })
})
