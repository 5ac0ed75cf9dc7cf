// Runs `npm run record` itself, with the system's ffmpeg and eSpeak NG, and reads its files back.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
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
  const command = ['--import', './build/setUpNode.mjs', 'record/main.ts', ...args]
  return spawn(process.execPath, command, { env: { ...process.env, ...browser, ...env } })
}

test('a narrated draft has its subtitles and chapters where its speech is', () =>
  withDraftFolder(async (folder) => {
    const plan = join(folder, 'plan.json')
    writeFileSync(plan, JSON.stringify(PLAN))
    const recorder = startRecorder([plan, '--voice', 'espeak-ng', '--seconds', '20', '--to', folder, ...DRAFT])
    const [log, [code]] = await Promise.all([text(recorder.stderr), once(recorder, 'close')])
    expect(code, log).toBe(0)

    const base = join(folder, 'week-1-plan.en')
    const subtitles = readCues(`${base}.vtt`)
    const lines = [
      'Week *1*',
      'Saga',
      'Splits a transaction',
      'Lost events',
      'Add 400 ms &lt;now&gt;',
      'Circuit breaker',
    ]
    const starts = lines.map((line) => subtitles.find((cue) => cue.text?.startsWith(line))?.startSeconds ?? Number.NaN)
    expect(starts).toEqual(starts.filter(Number.isFinite).sort((a, b) => a - b))
    expect(readCues(`${base}.chapters.vtt`).map(({ startSeconds }) => startSeconds)).toEqual([0, starts[1], starts[5]])
    for (const [extension, codec] of Object.entries({ mp4: 'aac', webm: 'opus' })) {
      const video = `${base}.${extension}`
      const options = '-loglevel error -of json -count_frames -show_streams'.split(' ')
      expect(
        JSON.parse(execFileSync('ffprobe', [...options, video], { encoding: 'utf8' })).streams.slice(0, 2),
      ).toMatchObject([{ width: 640, height: 360, nb_read_frames: '200' }, { codec_name: codec }])
      const onsets = findOnsets(video)
      // A sound begins with up to 0.1 s of silence.
      for (const start of starts.slice(1))
        expect(
          onsets.filter((onset) => onset > start - 0.05 && onset < start + 0.2),
          `${onsets}`,
        ).toHaveLength(1)
    }
  }))

test('recordings of a script of version 1.4.0 make the film that they made then, with a note', () =>
  withDraftFolder(async (folder) => {
    const recordings = join(folder, 'recordings')
    mkdirSync(recordings)
    const tone = join(folder, 'tone.wav')
    execFileSync('ffmpeg', ['-loglevel', 'error', '-f', 'lavfi', '-i', 'sine=duration=1', tone])
    // This story's script had 40 lines.
    for (let line = 1; line <= 40; line++) copyFileSync(tone, join(recordings, `${line}.wav`))
    const recorder = startRecorder([
      'consensus/how-raft-works',
      '--voice',
      recordings,
      '--seconds',
      '16',
      '--to',
      folder,
      ...DRAFT,
    ])
    const [log, [code]] = await Promise.all([text(recorder.stderr), once(recorder, 'close')])
    expect(code, log).toBe(0)

    expect(log).toContain('--script now writes a fuller one')
    expect(readCues(join(folder, 'consensus-how-raft-works.en.vtt'))).toEqual(
      // As that version wrote them.
      [
        [0, 'Consensus (Raft)'],
        [1.25, 'How does Raft work?'],
        [2.5, 'Five servers have just started. Watch the ring around each one.'],
        [6.5, 'Every server starts as a follower, with a random election timeout.'],
        [7.8, 'The timeout of s1 is about to expire. Watch what it does.'],
        [11.8, 's1 times out, becomes a candidate for term 1, and requests votes.'],
        [13.1, 'Each server has one vote per term. A term must never have two leaders.'],
        [13.716, 'What is the minimum number of votes that a candidate should need to win?'],
        [14.4, 'Answer I: 2 votes'],
        [15.65, 'Answer II: 3 votes'],
      ].map(([startSeconds, line]) => ({ startSeconds, text: line })),
    )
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
