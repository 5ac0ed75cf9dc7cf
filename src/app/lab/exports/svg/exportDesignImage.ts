// Draws a design as an image file, whatever is on screen. Loaded on demand.
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { recordRun } from '../../../../session/clips/recordRun.ts'
import type { Run } from '../../../../sim/run.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { drawDesignImage, imageRunOf } from '../../../../view/picture/designImage.ts'
import css from '../../../../view/theme.css?raw'
import { fetchFont, toPngBlob, toSvgBlob } from './exportImage.ts'

export async function exportDesignImage(
  run: Run,
  pattern: Pattern,
  format: 'svg' | 'png',
  lang: Language,
): Promise<Blob> {
  const [recorded, font] = await Promise.all([recordRun(imageRunOf(run), pattern), fetchFont()])
  const image = drawDesignImage(recorded, lang, { css, font })
  return format === 'svg' ? toSvgBlob(image) : toPngBlob(image)
}
