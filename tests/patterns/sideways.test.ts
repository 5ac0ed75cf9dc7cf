// On a phone held sideways, every lab opens on a picture as legible as on any other screen. Its other situations may
// have more nodes than the height has room for.

import { expect, test } from 'vitest'
import { createComposer } from '../../src/drawing/compose.ts'
import { registry } from '../../src/patterns/registry.ts'
import { sample } from '../tools/level.ts'
import { createMomentFactory } from './drawings.ts'
import { MIN_TEXT_PX, SIDEWAYS_STAGE, smallestTextOf } from './geometry.ts'
import { finalSample, loadPicture } from './pictures.ts'

const MIN_CROWDED_TEXT_PX = 7

test.each(registry)('$id: the text of each situation is large enough', { tags: 'long' }, async ({ id, load }) => {
  const pattern = (await load()).default
  const picture = await loadPicture(id)
  if (!picture) return
  for (const [index, situation] of sample(pattern.situations, 2).entries()) {
    // The size of a picture depends only on the settings.
    const start = finalSample(pattern, { ...situation, interventions: [], untilMs: 1 })
    for (const lang of ['en', 'fr'] as const) {
      const drawing = createComposer(picture)(createMomentFactory(picture)(start, lang), SIDEWAYS_STAGE)
      const minPx = index === 0 ? MIN_TEXT_PX : MIN_CROWDED_TEXT_PX
      expect(smallestTextOf(drawing), `${situation.id}, ${lang}`).toBeGreaterThanOrEqual(minPx)
    }
  }
})
