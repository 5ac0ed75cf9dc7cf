// Encodes frames as MP4 and WebM videos with the system's ffmpeg.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { SOUND_FORMAT } from './audio.ts'
import { type Cue, withEnds } from './vtt.ts'

export interface VideoFormat {
  readonly extension: string
  readonly encoder: string
  readonly encoderOptions: string
  readonly audioEncoder: string
  readonly containerOptions: readonly string[]
}

/** Both have a constant quality. A fast setting is enough for flat drawings. */
export const VIDEO_FORMATS: readonly VideoFormat[] = [
  {
    extension: 'mp4',
    encoder: 'libx264',
    // Looking ahead would double its time, mostly on frames that do not change.
    encoderOptions: '-qp 21 -preset veryfast -bf 0 -x264-params weightp=0:scenecut=0',
    audioEncoder: 'aac',
    // With its index at the start, the file plays while it is downloading.
    containerOptions: ['-movflags', '+faststart'],
  },
  {
    extension: 'webm',
    encoder: 'libvpx-vp9',
    encoderOptions: '-crf 24 -b:v 0 -deadline realtime -cpu-used 8 -row-mt 1 -tune-content screen',
    audioEncoder: 'libopus',
    containerOptions: [],
  },
]

const QUIET = ['-y', '-loglevel', 'error']
/**
 * From the colours of JPEG to those of HD video: BT.709, with a limited range. The `scale` filter either tints the paper
 * or takes longer than both encoders together.
 */
const COLOURS = 'colorspace=iall=bt470bg:irange=pc:all=bt709:range=tv:format=yuv420p:fast=1'
const OUTPUT_OPTIONS = '-colorspace bt709 -color_primaries bt709 -color_trc bt709 -color_range tv -g 250'
/** The browser may be this far ahead of ffmpeg, so that neither waits for the other. */
const MAX_QUEUED_BYTES = 32_000_000

/** Returns the names of the system's encoders, among other words. There is none if ffmpeg is not installed. */
export function findEncoders(): string[] {
  return spawnSync('ffmpeg', ['-encoders'], { encoding: 'utf8' }).stdout?.split(/\s+/) ?? []
}

export interface Encoder {
  /** Resolves once there is room for another frame. */
  write(jpeg: Buffer): Promise<void>
  /** Resolves once the files are complete. */
  close(): Promise<void>
  /** Stops ffmpeg if it is still running. */
  abort(): void
}

/**
 * Writes one file per format, at `basePath` with its extension. A frame that repeats the previous one is not sent. The
 * next one's timestamp tells ffmpeg to fill the gap.
 */
export function startEncoder(basePath: string, formats: readonly VideoFormat[], fps: number): Encoder {
  const copies = formats.map(({ extension }) => `[${extension}]`).join('')
  const input = `-f ivf -i - -filter_complex ${COLOURS},fps=${fps},split=${formats.length}${copies}`.split(' ')
  const outputs = formats.flatMap(({ extension, encoder, encoderOptions }) => [
    ...`-map [${extension}] -c:v ${encoder} ${encoderOptions} ${OUTPUT_OPTIONS}`.split(' '),
    `${basePath}.${extension}`,
  ])
  const ffmpeg = spawn('ffmpeg', [...QUIET, ...input, ...outputs], { stdio: ['pipe', 'ignore', 'pipe'] })
  const { stdin } = ffmpeg
  const exit = Promise.all([once(ffmpeg, 'close'), text(ffmpeg.stderr)])
  const abort = () => void ffmpeg.kill('SIGKILL')
  process.on('exit', abort)
  ffmpeg.on('close', () => process.off('exit', abort))
  async function expectSuccess(): Promise<void> {
    const [[code], log] = await exit
    if (code !== 0) throw new Error(`ffmpeg could not encode the video.\n${log}`.trim())
  }
  // A write fails because ffmpeg has stopped, and its log says why.
  stdin.on('error', () => {}).write(ivfHeader(fps))
  let index = -1
  let last: { readonly jpeg: Buffer; readonly index: number } | undefined
  /** ffmpeg 9 makes the last frame as long as the gap before it, so a picture that is held is sent again as it ends. */
  function endPicture(at: number): void {
    if (last && last.index < at) stdin.write(ivfFrame(last.jpeg, at))
  }
  return {
    async write(jpeg) {
      index += 1
      if (!stdin.writable) await expectSuccess()
      if (jpeg === last?.jpeg) return
      endPicture(index - 1)
      last = { jpeg, index }
      const taken = new Promise((resolve) => stdin.write(ivfFrame(jpeg, index), resolve))
      if (stdin.writableLength > MAX_QUEUED_BYTES) await taken
    },
    close() {
      endPicture(index - 1)
      endPicture(index)
      stdin.end()
      return expectSuccess()
    },
    abort,
  }
}

/** IVF is the simplest container that gives each frame a timestamp. ffmpeg finds the picture's size in the JPEG. */
function ivfHeader(fps: number): Buffer {
  const header = Buffer.alloc(32)
  header.write('DKIF')
  header.writeUInt16LE(header.length, 6)
  header.write('MJPG', 8)
  header.writeUInt32LE(fps, 16)
  header.writeUInt32LE(1, 20)
  return header
}

function ivfFrame(jpeg: Buffer, index: number): Buffer {
  const header = Buffer.alloc(12)
  header.writeUInt32LE(jpeg.length)
  header.writeUInt32LE(index, 4)
  return Buffer.concat([header, jpeg])
}

/**
 * Copies a video from one base path to another, adding its soundtrack, if any, and the chapters that desktop players
 * list. Browsers read them from a WebVTT file.
 */
export function assembleVideo(
  { extension, audioEncoder, containerOptions }: VideoFormat,
  { from, to, soundtrack }: { readonly from: string; readonly to: string; readonly soundtrack?: string | undefined },
  chapters: readonly Cue[],
  seconds: number,
): void {
  const sections = withEnds(chapters, seconds).map(({ startSeconds, endSeconds, text: title }) =>
    [
      '[CHAPTER]',
      'TIMEBASE=1/1000',
      `START=${Math.round(startSeconds * 1000)}`,
      `END=${Math.round(endSeconds * 1000)}`,
      `title=${title.replace(/[=;#\\]/g, '\\$&')}`,
    ].join('\n'),
  )
  const input = [';FFMETADATA1', ...sections, ''].join('\n')
  const inputs = ['-i', `${from}.${extension}`, '-f', 'ffmetadata', '-i', '-']
  const sound = soundtrack ? [...SOUND_FORMAT, '-i', soundtrack, '-c:a', audioEncoder, '-b:a', '64k'] : []
  const output = ['-c:v', 'copy', ...containerOptions, `${to}.${extension}`]
  execFileSync('ffmpeg', [...QUIET, ...inputs, ...sound, ...output], { input })
}

/** Saves the frame at this time as an image. */
export function saveFrame(video: string, seconds: number, path: string): void {
  execFileSync('ffmpeg', [...QUIET, '-ss', String(seconds), '-i', video, '-frames:v', '1', '-update', '1', path])
}
