// Encodes frames as H.264 with the browser's own encoder.
import { ExportError } from '../exportFailure.ts'
import { type Encoder, FRAME_FORMATS, VIDEO_CONFIG } from './encoder.ts'
import { clipText } from './texts.ts'
import { toVideoFrame } from './toVideoFrame.ts'
import { type Sample, writeMp4 } from './writeMp4.ts'

/** A player can only seek to a key frame. */
const KEY_FRAME_INTERVAL_S = 4
/** A frame that waits for the encoder takes 3 MB. */
const MAX_QUEUED_FRAMES = 3

export function createVideoEncoder(): Encoder {
  const { width, height, framerate } = FRAME_FORMATS.mp4
  const samples: Sample[] = []
  let description: AllowSharedBufferSource | undefined
  let frameCount = 0
  let failure: Error | undefined
  let resume = () => {}
  const encoder = new VideoEncoder({
    output(chunk, metadata) {
      const data = new Uint8Array(chunk.byteLength)
      chunk.copyTo(data)
      samples.push({ data, isKey: chunk.type === 'key' })
      description ??= metadata?.decoderConfig?.description
    },
    error(error) {
      // Firefox may report H.264 as supported, and only then find that it has no encoder for it.
      failure = samples.length === 0 ? new ExportError(clipText((texts) => texts.noVideo)) : error
      resume()
    },
  })
  encoder.ondequeue = () => resume()
  encoder.configure(VIDEO_CONFIG)
  return {
    async add(context) {
      while (!failure && encoder.encodeQueueSize >= MAX_QUEUED_FRAMES)
        await new Promise<void>((resolve) => {
          resume = resolve
        })
      if (failure) throw failure
      const timing = { timestamp: (frameCount * 1e6) / framerate, duration: 1e6 / framerate }
      const frame = toVideoFrame(context.getImageData(0, 0, width, height), timing)
      encoder.encode(frame, { keyFrame: frameCount % (KEY_FRAME_INTERVAL_S * framerate) === 0 })
      frame.close()
      frameCount += 1
    },
    async finish() {
      await encoder.flush().catch((error) => Promise.reject(failure ?? error))
      if (!description || samples.length !== frameCount) throw new ExportError(clipText((texts) => texts.droppedFrames))
      const bytes = ArrayBuffer.isView(description)
        ? new Uint8Array(description.buffer, description.byteOffset, description.byteLength)
        : new Uint8Array(description)
      return writeMp4(samples, bytes.slice().buffer, FRAME_FORMATS.mp4)
    },
    close() {
      if (encoder.state !== 'closed') encoder.close()
    },
  }
}
