import { expect, test } from 'vitest'
import { describePicture, finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Picture } from '../../../drawing/kit.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

function sharesAt(untilMs: number): number[] {
  const spec = { ...situationSpec(pattern, 'your-turn'), interventions: ['crash s2 at 5s'], untilMs }
  const description = describePicture(picture as Picture<unknown>, finalSample(pattern, spec))
  return [...description.matchAll(/(\d+)%/g)].map(([, percent]) => Number(percent))
}

test('a crashed server has its share only for as long as the load balancer sends it requests', () => {
  const near = (percent: number) => expect.closeTo(percent, -1)
  expect(sharesAt(5500)).toEqual([near(33), near(33), near(33)])
  expect(sharesAt(8000)).toEqual([near(50), 0, near(50)])
})
