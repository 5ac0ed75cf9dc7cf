import { afterEach, expect, test, vi } from 'vitest'
import { describeFailure } from '../exportFailure.ts'
import { clipText } from './texts.ts'
import { createVideoEncoder } from './videoEncoder.ts'

const REFUSAL = new DOMException('The given encoding is not supported.', 'NotSupportedError')
const context = {} as CanvasRenderingContext2D
const advice = clipText((texts) => texts.noVideo)

afterEach(() => void vi.unstubAllGlobals())

/** Returns our encoder, and the callbacks that it has given to the browser's, which cannot flush. */
function startEncoder() {
  let callbacks: VideoEncoderInit | undefined
  vi.stubGlobal(
    'VideoEncoder',
    class {
      constructor(init: VideoEncoderInit) {
        callbacks = init
      }
      configure() {}
      flush = () => Promise.reject(new DOMException('The encoder is closed.', 'InvalidStateError'))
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
  browser.output({ byteLength: 1, type: 'key', copyTo() {} } as unknown as EncodedVideoChunk)
  browser.error(new DOMException('Codec reclaimed.', 'QuotaExceededError'))
  expect((await messageOf(encoder.add(context)))?.en).toContain('Codec reclaimed.')
})
