import { type Encoder, FRAME_FORMATS } from './encoder.ts'
import { createGifWriter } from './gifWriter.ts'

export function createGifEncoder(): Encoder {
  const { width, height, framerate } = FRAME_FORMATS.gif
  const gif = createGifWriter()
  return {
    add: (context) => gif.add(context.getImageData(0, 0, width, height), 1000 / framerate),
    finish: () => new Blob([gif.finish()], { type: 'image/gif' }),
  }
}
