// Encodes frames as MP4 and WebM videos with the system's ffmpeg.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { FRAMES_PER_SECOND } from './camera.ts'
import { type Cue, withEnds } from './vtt.ts'

export interface VideoFormat {
  readonly extension: string
  readonly encoder: string
  readonly encoderOptions: string
  readonly containerOptions: readonly string[]
}

/** Both have a constant quality. A fast setting is enough for flat drawings. */
export const VIDEO_FORMATS: readonly VideoFormat[] = [
  {
    extension: 'mp4',
    encoder: 'libx264',
    encoderOptions: '-crf 20 -preset veryfast -tune animation',
    // With its index at the start, the file plays while it is downloading.
    containerOptions: ['-movflags', '+faststart'],
  },
  {
    extension: 'webm',
    encoder: 'libvpx-vp9',
    encoderOptions: '-crf 24 -b:v 0 -deadline realtime -cpu-used 8 -row-mt 1 -tune-content screen',
    containerOptions: [],
  },
]

const QUIET = ['-y', '-loglevel', 'error']
/** From the colours of JPEG to those of HD video: BT.709, with a limited range. Quick rounding would tint the paper. */
const COLOURS = 'in_color_matrix=bt601:out_color_matrix=bt709:out_range=tv:flags=accurate_rnd+full_chroma_int'
const FILTERS = `scale=${COLOURS},format=yuv420p,fps=${FRAMES_PER_SECOND}`
const OUTPUT_OPTIONS = '-colorspace bt709 -color_primaries bt709 -color_trc bt709 -color_range tv -g 250'

/** Returns the formats that the system's ffmpeg can encode. There is none if it is not installed. */
export function findVideoFormats(): VideoFormat[] {
  const { stdout } = spawnSync('ffmpeg', ['-encoders'], { encoding: 'utf8' })
  return VIDEO_FORMATS.filter(({ encoder }) => stdout?.includes(` ${encoder} `))
}

export interface Encoder {
  /** Resolves once ffmpeg has taken the frame. */
  write(jpeg: Buffer): Promise<void>
  /** Resolves once the files are complete. */
  close(): Promise<void>
}

/**
 * Writes one file per format, at `basePath` with its extension. A frame that repeats the previous one is not sent. The
 * next one's timestamp tells ffmpeg to fill the gap.
 */
export function startEncoder(basePath: string, formats: readonly VideoFormat[]): Encoder {
  const copies = formats.map(({ extension }) => `[${extension}]`).join('')
  const input = `-f ivf -i - -filter_complex ${FILTERS},split=${formats.length}${copies}`.split(' ')
  const outputs = formats.flatMap(({ extension, encoder, encoderOptions }) => [
    ...`-map [${extension}] -c:v ${encoder} ${encoderOptions} ${OUTPUT_OPTIONS}`.split(' '),
    `${basePath}.${extension}`,
  ])
  const ffmpeg = spawn('ffmpeg', [...QUIET, ...input, ...outputs], { stdio: ['pipe', 'ignore', 'inherit'] })
  const exit = once(ffmpeg, 'close')
  // A failed write also reports its error to its callback.
  ffmpeg.stdin.on('error', () => {}).write(ivfHeader())
  const send = (bytes: Buffer) =>
    new Promise<void>((resolve, reject) => ffmpeg.stdin.write(bytes, (error) => (error ? reject(error) : resolve())))
  let index = -1
  let last: { readonly jpeg: Buffer; readonly index: number } | undefined
  return {
    async write(jpeg) {
      index += 1
      if (jpeg === last?.jpeg) return
      last = { jpeg, index }
      await send(ivfFrame(jpeg, index))
    },
    async close() {
      ffmpeg.stdin.end(last && last.index < index ? ivfFrame(last.jpeg, index) : '')
      const [code] = await exit
      if (code !== 0) throw new Error('ffmpeg could not encode the video.')
    },
  }
}

/** IVF is the simplest container that gives each frame a timestamp. ffmpeg finds the picture's size in the JPEG. */
function ivfHeader(): Buffer {
  const header = Buffer.alloc(32)
  header.write('DKIF')
  header.writeUInt16LE(header.length, 6)
  header.write('MJPG', 8)
  header.writeUInt32LE(FRAMES_PER_SECOND, 16)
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
 * Copies a video from one base path to another, adding the chapters that desktop players list. Browsers read them from
 * a WebVTT file.
 */
export function copyWithChapters(
  { extension, containerOptions }: VideoFormat,
  { from, to }: { readonly from: string; readonly to: string },
  chapters: readonly Cue[],
  seconds: number,
): void {
  const sections = withEnds(chapters, seconds).map(({ startSeconds, endSeconds, text }) =>
    [
      '[CHAPTER]',
      'TIMEBASE=1/1000',
      `START=${Math.round(startSeconds * 1000)}`,
      `END=${Math.round(endSeconds * 1000)}`,
      `title=${text.replace(/[=;#\\]/g, '\\$&')}`,
    ].join('\n'),
  )
  const input = [';FFMETADATA1', ...sections, ''].join('\n')
  const inputs = ['-i', `${from}.${extension}`, '-f', 'ffmetadata', '-i', '-']
  execFileSync('ffmpeg', [...QUIET, ...inputs, '-c', 'copy', ...containerOptions, `${to}.${extension}`], { input })
}

/** Saves the frame at this time as an image. */
export function saveFrame(video: string, seconds: number, path: string): void {
  execFileSync('ffmpeg', [...QUIET, '-ss', String(seconds), '-i', video, '-frames:v', '1', '-update', '1', path])
}
