// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { defaultRun } from '../../pattern-api/initialRuns.ts'
import { registry } from '../../patterns/registry.ts'
import { randomStream } from '../../sim/random.ts'
import { checkRun } from '../reading/checkRun.ts'
import { subjectOf } from './subject.ts'

const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))
const anySeed = fc.integer({ min: 0, max: 0xffff_ffff })

describe.each(patterns.map((pattern) => [pattern.card.id, pattern] as const))(
  'random parameters for the pattern %s',
  (_, pattern) => {
    const variants = fc.constantFrom(...pattern.variants.map(({ id }) => id))

    test('are always valid and apply to the variant', async () => {
      await fc.assert(
        fc.property(anySeed, variants, (seed, variant) => {
          const parameters = subjectOf(pattern).drawParameters(randomStream(seed, 'test'), variant)
          expect(checkRun({ ...defaultRun(pattern, variant), parameters }, pattern)).toEqual([])
          const applicableIds = pattern.parameters
            .filter((parameter) => parameter.variants?.includes(variant) ?? true)
            .map(({ id }) => id)
          expect(applicableIds).toEqual(expect.arrayContaining(Object.keys(parameters)))
        }),
      )
    })

    test('include the minimum and the maximum of every numeric parameter', () => {
      const drawn = new Set<string>()
      for (const variant of pattern.variants)
        for (let seed = 0; seed < 1000; seed++)
          for (const entry of Object.entries(subjectOf(pattern).drawParameters(randomStream(seed, 'test'), variant.id)))
            drawn.add(entry.join('='))
      const bounds = pattern.parameters.flatMap((parameter) =>
        parameter.kind === 'number' ? [`${parameter.id}=${parameter.min}`, `${parameter.id}=${parameter.max}`] : [],
      )
      expect(bounds.filter((bound) => !drawn.has(bound))).toEqual([])
    })

    test('cover every parameter, given enough seeds', () => {
      const drawn = new Set<string>()
      for (const variant of pattern.variants)
        for (let seed = 0; seed < 60; seed++)
          for (const id of Object.keys(subjectOf(pattern).drawParameters(randomStream(seed, 'test'), variant.id)))
            drawn.add(id)
      expect(pattern.parameters.map(({ id }) => id).filter((id) => !drawn.has(id))).toEqual([])
    })
  },
)
