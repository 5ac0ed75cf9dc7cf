import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { describePicture, finalSample } from '../../../../tests/patterns/pictures.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

const sampleAt = (situation: string, untilMs: number) =>
  finalSample(pattern, { ...situationSpec(pattern, situation), untilMs })

test('a paused leader keeps its crown and its unfinished sale, on every stage', () => {
  for (const { shapes } of drawSample(picture, sampleAt('overslept', 15_000))) {
    expect(shapes.filter(({ key }) => key.endsWith('/crown')).map(({ parts }) => parts[0])).toEqual(['n1', 'n2'])
    expect(shapes.find(({ key }) => key === 'call 2/token')?.parts).toContain('n1')
  }
})

test.each([
  ['overslept', '33 34 34', 'accepts tokens ≥ 34, count = 3. 33 < 34, old token rejected.'],
  ['nobody-compares', '33 34 34 33', 'no token check, count = 2. 2 sales lost. 33 < 34, old token accepted.'],
])('%s: the storage has accepted the tokens %s', (situation, tokens, description) => {
  const sample = sampleAt(situation, 17_300)
  for (const { shapes } of drawSample(picture, sample)) {
    const textOf = (part: string) =>
      shapes.flatMap(({ parts, text }) => (parts.includes(part) && text?.content) || []).join(' ')
    expect(textOf('writes')).toBe(tokens)
    expect(textOf('comparison')).toContain('33 < 34')
  }
  expect(describePicture(picture, sample)).toContain(description)
})

test('a storage that is down keeps its token and its count', () => {
  const spec = situationSpec(pattern, 'overslept')
  const interventions = [...(spec.interventions ?? []), 'crash storage at 17200ms']
  const sample = finalSample(pattern, { ...spec, interventions, untilMs: 17_300 })
  expect(describePicture(picture, sample)).toContain('accepts tokens ≥ 34, count = 3')
})
