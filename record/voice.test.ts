// Speaks with the system's eSpeak NG, and reads recordings with its ffmpeg.
import { execFileSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { requireMediaPrograms } from '../tests/tools/mediaPrograms.ts'
import { type Sound, secondsOf } from './audio.ts'
import { readRecordings } from './recordings.ts'
import { withDraftFolder } from './stopping.ts'
import { prepareProgram } from './voice.ts'

const LINE = { text: 'Server A waits 400 ms.' }
const speak = async (command: string, line = LINE) => (await prepareProgram(command, [line], 'en'))(line)
const runNode = (code: string) => `"${process.execPath}" -e "${code}"`

describe('a program', { tags: ['long'] }, () => {
  beforeAll(requireMediaPrograms)

  test('takes the user’s own arguments', async () => {
    const [usual, quick] = [await speak('espeak-ng'), await speak('espeak-ng -s 350')] as [Sound, Sound]
    expect(secondsOf(usual)).toBeGreaterThan(2)
    expect(secondsOf(quick)).toBeLessThan(0.7 * secondsOf(usual))
  })

  test('can read its standard input and write to its standard output', async () => {
    const relay = runNode("child_process.execFileSync('espeak-ng', ['--stdout'], { stdio: 'inherit' })")
    expect(secondsOf((await speak(relay)) as Sound)).toBeCloseTo(secondsOf((await speak('espeak-ng')) as Sound), 1)
  })

  test('is told that its input is in UTF-8, in case it is written in Python', async () => {
    const report = runNode('console.error(process.env.PYTHONIOENCODING); process.exit(1)')
    await expect(speak(report)).rejects.toThrow(/\nutf-8$/)
  })

  test('says a text that looks like an option or a shell command', () =>
    withDraftFolder(async (folder) => {
      const path = join(folder, 'made')
      const sound = await speak('espeak-ng', { text: `--help "; touch ${path}; $(touch ${path}) {audio}` })
      expect(secondsOf(sound as Sound)).toBeGreaterThan(3)
      expect(existsSync(path)).toBe(false)
    }))

  test.each([
    ['there is none named “no-such-voice”', 'no-such-voice --fast'],
    [
      `failed (exit code 3), for the line “${LINE.text}”\nNo model`,
      runNode("console.error('No model'); process.exit(3)"),
    ],
    ['wrote nothing', runNode('0')],
    ['wrote a file that is not audio', runNode("console.log('Done')")],
    ['wrote a file that is silent', 'espeak-ng -a 0'],
  ])('is refused with “%s”', async (message, command) => {
    await expect(speak(command)).rejects.toThrow(message)
  })
})

describe('a folder of recordings', { tags: ['long'] }, () => {
  beforeAll(requireMediaPrograms)
  /** A tone, between two seconds of silence. */
  function recordTone(path: string, seconds: number): void {
    const tone = `sine=duration=${seconds},adelay=1000,apad=pad_dur=1`
    execFileSync('ffmpeg', ['-loglevel', 'error', '-f', 'lavfi', '-i', tone, path])
  }

  test('gives each line its own, in any format, without the silence around it', () =>
    withDraftFolder(async (folder) => {
      const lines = [{ text: 'Yes' }, { text: 'Yes' }]
      recordTone(join(folder, '1.wav'), 1)
      recordTone(join(folder, '02 second take.m4a'), 2)
      for (const name of ['.DS_Store', 'saga.en.script.txt']) writeFileSync(join(folder, name), '')
      const { sounds } = await readRecordings(folder, { full: { lines }, short: { lines: [LINE] } })
      expect(lines.map((line) => secondsOf(sounds.get(line) as Sound))).toEqual([
        expect.closeTo(1.2, 1),
        expect.closeTo(2.2, 1),
      ])
    }))

  test('of version 1.4.0 is told which of its own lines it lacks', () =>
    withDraftFolder(async (folder) => {
      recordTone(join(folder, '02.wav'), 1)
      const scripts = { full: { lines: [LINE, LINE, LINE] }, short: { lines: [{ text: 'Saga' }, LINE] } }
      await expect(readRecordings(folder, scripts)).rejects.toThrow(/do\.\n {2}Line 01 has no recording: Saga$/)
    }))

  test('is refused with the list of its problems', () =>
    withDraftFolder(async (folder) => {
      const lines = ['One', 'Two', 'Three'].map((text) => ({ text }))
      for (const name of ['01.wav', '03.mp3', '3.wav', '04.wav', 'intro.wav']) writeFileSync(join(folder, name), 'text')
      const error = await readRecordings(folder, { full: { lines }, short: { lines: [LINE, LINE] } }).catch(
        (reason) => reason,
      )
      expect(error.message.split('\n  ')).toEqual([
        expect.stringMatching(/each of the 3 lines that --script writes.* The 2 lines of the script of version 1.4.0/),
        '01.wav is not audio that ffmpeg can read.',
        'Line 02 has no recording: Two',
        'Line 03 has several recordings: 03.mp3, 3.wav',
        '04.wav belongs to no line.',
        'intro.wav belongs to no line.',
      ])
    }))
})
