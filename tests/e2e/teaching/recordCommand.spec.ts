// Runs `npm run record` itself, with the system's ffmpeg and eSpeak NG, and reads its files back.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, test } from '@playwright/test'
import { withDraftFolder } from '../../../record/stopping.ts'
import { requireMediaPrograms } from '../../tools/mediaPrograms.ts'

const PLAN = {
  faultlinePlan: 1,
  title: 'Week *1*',
  parts: [
    { task: 'saga/outbox', title: 'Lost events', instructions: 'Add 400 ms <now>' },
    { story: 'circuit-breaker/when-a-service-fails', title: 'Breakers' },
  ],
}
const DRAFT = ['--size', '640x360', '--fps', '10']

test.beforeAll(requireMediaPrograms)

function startRecorder(args: readonly string[], env = {}) {
  const browser = { FAULTLINE_CHROMIUM: process.env.FAULTLINE_CHROMIUM_FOUND }
  const command = ['--import', 'tsx', 'record/main.ts', ...args]
  return spawn(process.execPath, command, { env: { ...process.env, ...browser, ...env } })
}

test('a narrated draft has its subtitles and chapters where its speech is', () =>
  withDraftFolder(async (folder) => {
    const plan = join(folder, 'plan.json')
    writeFileSync(plan, JSON.stringify(PLAN))
    const recorder = startRecorder([plan, '--voice', 'espeak-ng', '--seconds', '9', '--to', folder, ...DRAFT])
    const [log, [code]] = await Promise.all([text(recorder.stderr), once(recorder, 'close')])
    expect(code, log).toBe(0)

    const base = join(folder, 'week-1-plan.en')
    const subtitles = readCues(`${base}.vtt`).slice(0, 5)
    expect(subtitles.map((cue) => cue.text)).toEqual([
      'Week *1*',
      'Lost events',
      'Add 400 ms &lt;now&gt;',
      'Breakers',
      expect.stringMatching(/^Follow a call/),
    ])
    const starts = subtitles.map(({ startSeconds }) => startSeconds)
    expect(readCues(`${base}.chapters.vtt`).map(({ startSeconds }) => startSeconds)).toEqual([0, starts[1], starts[3]])
    for (const [extension, codec] of Object.entries({ mp4: 'aac', webm: 'opus' })) {
      const video = `${base}.${extension}`
      const options = '-loglevel error -of json -count_frames -show_streams'.split(' ')
      expect(
        JSON.parse(execFileSync('ffprobe', [...options, video], { encoding: 'utf8' })).streams.slice(0, 2),
      ).toMatchObject([{ width: 640, height: 360, nb_read_frames: '90' }, { codec_name: codec }])
      const onsets = findOnsets(video)
      // A sound begins with up to 0.1 s of silence.
      for (const start of starts.slice(1))
        expect(
          onsets.filter((onset) => onset > start - 0.05 && onset < start + 0.2),
          `${onsets}`,
        ).toHaveLength(1)
    }
  }))

test('an interrupted recorder says so, and leaves no file', () =>
  withDraftFolder(async (folder) => {
    // biome-ignore lint/suspicious/noSkippedTests: Windows ends a process without letting it handle the signal.
    test.skip(process.platform === 'win32', 'A signal cannot be sent there.')
    const [drafts, films] = [join(folder, 'tmp'), join(folder, 'films')]
    mkdirSync(drafts)
    const listDrafts = () => readdirSync(drafts).filter((name) => name.startsWith('faultline'))
    const recorder = startRecorder(['saga/half-done', '--to', films, ...DRAFT], { TMPDIR: drafts })
    const closed = once(recorder, 'close')
    let log = ''
    recorder.stderr.on('data', (chunk) => {
      log += chunk
    })
    await expect.poll(() => log).toContain('0 s recorded')
    expect(listDrafts()).toHaveLength(1)
    recorder.kill('SIGINT')

    expect(await closed).toEqual([130, null])
    expect(log).toMatch(/recorded\nInterrupted\. [^\n]*\n$/)
    expect([...listDrafts(), ...readdirSync(films)]).toEqual([])
  }))

function readCues(path: string) {
  const cues = readFileSync(path, 'utf8').matchAll(/^00:00:(\S+) --> .*\n(.*)/gm)
  return [...cues].map((cue) => ({ startSeconds: Number(cue[1]), text: cue[2] }))
}

/** Returns the times at which a silence ends. */
function findOnsets(video: string): number[] {
  const args = ['-i', video, '-vn', '-af', 'silencedetect=noise=-40dB:duration=0.25', '-f', 'null', '-']
  const { stderr } = spawnSync('ffmpeg', args, { encoding: 'utf8' })
  return [...stderr.matchAll(/silence_end: (\S+)/g)].map((match) => Number(match[1]))
}
