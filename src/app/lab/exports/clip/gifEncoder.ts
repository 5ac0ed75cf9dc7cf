import { readTokens } from '../../../../view/colours.ts'
import css from '../../../../view/theme.css?raw'
import { type Encoder, FRAME_FORMATS } from './encoder.ts'
import { createGifWriter } from './gifWriter.ts'

export function createGifEncoder(): Encoder {
  const { width, height, framerate } = FRAME_FORMATS.gif
  const gif = createGifWriter(readThemeColours())
  return {
    add: (context) => gif.add(context.getImageData(0, 0, width, height), 1000 / framerate),
    finish: () => new Blob([gif.finish()], { type: 'image/gif' }),
  }
}

/** They carry meaning, so a small mark must not be given the nearest of the more frequent colours. */
function readThemeColours(): number[][] {
  const names = [...css.matchAll(/--([\w-]+): light-dark\(/g)].map(([, name = '']) => name)
  return Object.values(readTokens(document.body, names)).map((colour) => (colour.match(/\d+/g) ?? []).map(Number))
}
