import { afterEach, expect, test, vi } from 'vitest'
import { describeFailure } from '../exportFailure.ts'
import { clipText } from './texts.ts'
import { createVideoEncoder } from './videoEncoder.ts'

const REFUSAL = new DOMException('The given encoding is not supported.', 'NotSupportedError')
const CLOSED = new DOMException('The encoder is closed.', 'InvalidStateError')
const CHUNK = { byteLength: 1, type: 'key', copyTo() {} } as unknown as EncodedVideoChunk
const context = {
  getImageData: () => ({ data: new Uint8ClampedArray(16), width: 2, height: 2 }),
} as unknown as CanvasRenderingContext2D
const advice = clipText((texts) => texts.noVideo)

afterEach(() => void vi.unstubAllGlobals())

/** Returns our encoder, and the callbacks that it has given to the browser's, which by default cannot flush. */
function startEncoder(flush = (): Promise<void> => Promise.reject(CLOSED)) {
  let callbacks: VideoEncoderInit | undefined
  vi.stubGlobal(
    'VideoEncoder',
    class {
      constructor(init: VideoEncoderInit) {
        callbacks = init
      }
      configure() {}
      encode() {}
      flush = flush
    },
  )
  const encoder = createVideoEncoder()
  return { encoder, browser: callbacks as VideoEncoderInit }
}

const messageOf = async (step: unknown) => Promise.resolve(step).then(() => null, describeFailure)

test('advises a GIF if the browser accepts H.264 and then refuses it', async () => {
  const { encoder, browser } = startEncoder()
  browser.error(REFUSAL)
  expect(await messageOf(encoder.add(context))).toEqual(advice)
  expect(await messageOf(encoder.finish())).toEqual(advice)
})

test('gives the browser’s reason if an encoder that worked fails later', async () => {
  const { encoder, browser } = startEncoder()
  browser.output(CHUNK)
  browser.error(new DOMException('Codec reclaimed.', 'QuotaExceededError'))
  expect((await messageOf(encoder.add(context)))?.en).toContain('Codec reclaimed.')
})

test('says in its own words that a frame was dropped, and advises a GIF', async () => {
  vi.stubGlobal(
    'VideoFrame',
    class {
      close() {}
    },
  )
  const { encoder, browser } = startEncoder(async () => {})
  await encoder.add(context)
  await encoder.add(context)
  browser.output(CHUNK, { decoderConfig: { codec: 'avc1', description: new Uint8Array(1) } })
  const message = await messageOf(encoder.finish())
  expect(message).toEqual(clipText((texts) => texts.droppedFrames))
  expect(message).toEqual({ en: expect.stringContaining('GIF'), fr: expect.stringContaining('GIF') })
})
