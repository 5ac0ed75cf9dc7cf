// Gets the sound of every line of a script, from a speech program or from a folder of recordings.
import { statSync } from 'node:fs'
import type { Language } from '../src/text/localizedText.ts'
import type { Sound } from './audio.ts'
import { readRecordings } from './recordings.ts'
import { hasWords } from './speakable.ts'
import { isKnownProgram, synthesize } from './speechProgram.ts'
import type { Line } from './storyScript.ts'

/** Resolves to undefined for a line that it cannot say. */
export type Voice = (line: Line) => Promise<Sound | undefined>

/** Piper is unpacked into a folder of its own name, which is not what `--voice piper` means. */
export function isRecordingFolder(name: string): boolean {
  return !isKnownProgram(name) && statSync(name, { throwIfNoEntry: false })?.isDirectory() === true
}

/** Rejects, with the cause, unless every one of the lines can be spoken. `name` is the value of `--voice`. */
export async function prepareVoice(name: string, lines: readonly Line[], lang: Language): Promise<Voice> {
  if (isRecordingFolder(name)) {
    const recordings = await readRecordings(name, lines)
    return async (line) => recordings.get(line)
  }
  const sounds = new Map<string, Sound>()
  async function speak({ text }: Line): Promise<Sound | undefined> {
    if (hasWords(text) && !sounds.has(text)) sounds.set(text, await synthesize(name, text, lang))
    return sounds.get(text)
  }
  for (const line of lines) await speak(line)
  return speak
}
