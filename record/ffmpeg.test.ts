// Encodes a few frames with the system's ffmpeg, and reads the files back.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createCanvas } from '@napi-rs/canvas'
import { expect, test } from 'vitest'
import { requireMediaPrograms } from '../tests/tools/mediaPrograms.ts'
import { assembleVideo, saveFrame, startEncoder, VIDEO_FORMATS } from './ffmpeg.ts'
import { readPng } from './readPng.ts'
import { withDraftFolder } from './stopping.ts'
import { DEFAULT_FPS } from './timing.ts'

/** Each is held for a second. */
const COLOURS = [
  [191, 59, 34],
  [28, 95, 176],
]
const CHAPTERS = [
  { startSeconds: 0, text: 'R + W = 4; N = 3' },
  { startSeconds: 1, text: 'Après la panne' },
]

test('both videos hold each still frame, with its colours and chapters', { tags: ['long'] }, async (context) => {
  requireMediaPrograms()
  const folder = mkdtempSync(join(tmpdir(), 'faultline videos '))
  context.onTestFinished(() => rmSync(folder, { recursive: true }))
  const paths = { from: join(folder, 'draft'), to: join(folder, 'film') }
  const encoder = startEncoder(paths.from, VIDEO_FORMATS, DEFAULT_FPS)
  for (const jpeg of COLOURS.map(paintJpeg)) for (let frame = 0; frame < DEFAULT_FPS; frame++) await encoder.write(jpeg)
  await encoder.close()
  for (const format of VIDEO_FORMATS) assembleVideo(format, paths, CHAPTERS, COLOURS.length)

  for (const [extension, codec] of Object.entries({ mp4: 'h264', webm: 'vp9' })) {
    const video = `${paths.to}.${extension}`
    const { streams, chapters } = probe(video)
    expect(streams[0]).toMatchObject({ codec_name: codec, pix_fmt: 'yuv420p', color_space: 'bt709' })
    expect(Number(streams[0].nb_read_frames)).toBe(COLOURS.length * DEFAULT_FPS)
    expect(chapters).toMatchObject(
      CHAPTERS.map(({ startSeconds, text }) => ({ start_time: startSeconds.toFixed(6), tags: { title: text } })),
    )
    for (const [index, colour] of COLOURS.entries()) {
      saveFrame(video, index + 1 - 1 / DEFAULT_FPS, `${paths.to}.png`)
      const { data } = readPng(readFileSync(`${paths.to}.png`))
      // To within 5 of 255, which the wrong colour matrix would exceed.
      expect([...data.subarray(0, 3)]).toEqual(colour.map((value) => expect.closeTo(value, -1)))
    }
  }
  // The index comes before the frames.
  expect(readFileSync(`${paths.to}.mp4`, 'latin1').match(/moov|mdat/g)).toEqual(['moov', 'mdat'])
})

test.each([[1], [2], [3], [20, 1], [20, 2], [1, 20]].map((holds) => ({ holds })))(
  'a video whose pictures are held for $holds frames has no others',
  { tags: ['long'] },
  async ({ holds }) => {
    requireMediaPrograms()
    await withDraftFolder(async (folder) => {
      const encoder = startEncoder(join(folder, 'draft'), VIDEO_FORMATS, DEFAULT_FPS)
      const frames = holds.flatMap((count, index) => Array<Buffer>(count).fill(paintJpeg([100 * index, 0, 0])))
      for (const jpeg of frames) await encoder.write(jpeg)
      await encoder.close()
      expect(Number(probe(join(folder, 'draft.mp4')).streams[0].nb_read_frames)).toBe(frames.length)
    })
  },
)

test('a failed encoder says why', { tags: ['long'] }, async () => {
  requireMediaPrograms()
  const encoder = startEncoder(join(tmpdir(), 'no such folder', 'draft'), VIDEO_FORMATS, DEFAULT_FPS)
  await expect(encoder.write(paintJpeg([0, 0, 0])).then(encoder.close)).rejects.toThrow('No such file or directory')
})

function paintJpeg(colour: readonly number[]): Buffer {
  const canvas = createCanvas(128, 72)
  const context = canvas.getContext('2d')
  context.fillStyle = `rgb(${colour.join()})`
  context.fillRect(0, 0, canvas.width, canvas.height)
  return canvas.toBuffer('image/jpeg', 92)
}

function probe(video: string) {
  const options = '-loglevel error -of json -count_frames -show_streams -show_chapters'.split(' ')
  return JSON.parse(execFileSync('ffprobe', [...options, video], { encoding: 'utf8' }))
}
