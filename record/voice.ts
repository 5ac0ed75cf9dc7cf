// Gets the sound of every line of a script, from a speech program or from a folder of recordings.
import { statSync } from 'node:fs'
import type { Language } from '../src/text/localizedText.ts'
import type { Sound } from './audio.ts'
import type { Film } from './films.ts'
import { readRecordings } from './recordings.ts'
import { type Script, writeScript } from './script.ts'
import { hasWords } from './speakable.ts'
import { isKnownProgram, synthesize } from './speechProgram.ts'
import type { Line } from './storyScript.ts'

/** Resolves to undefined for a line that it cannot say. */
export type Voice = (line: Line) => Promise<Sound | undefined>

/** Piper is unpacked into a folder of its own name, which is not what `--voice piper` means. */
export function isRecordingFolder(name: string): boolean {
  return !isKnownProgram(name) && statSync(name, { throwIfNoEntry: false })?.isDirectory() === true
}

/** Returns the script to film, and the voice that says it. `name` is the value of `--voice`. */
export async function prepareNarration(
  film: Film,
  name: string | undefined,
  lang: Language,
): Promise<{ readonly script: Script; readonly voice?: Voice }> {
  if (name === undefined) return { script: await writeScript(film, lang, 'short') }
  const full = await writeScript(film, lang, 'full')
  if (!isRecordingFolder(name)) return { script: full, voice: await prepareProgram(name, full.lines, lang) }
  const { script, sounds } = await readRecordings(name, { full, short: await writeScript(film, lang, 'short') })
  if (script !== full)
    console.error(
      `These ${script.lines.length} recordings are taken for the script of version 1.4.0. --script now writes a fuller one, of ${full.lines.length} lines, which explains each step.`,
    )
  return { script, voice: async (line) => sounds.get(line) }
}

/** Rejects, with the cause, unless every one of the lines can be spoken. */
export async function prepareProgram(name: string, lines: readonly Line[], lang: Language): Promise<Voice> {
  const sounds = new Map<string, Sound>()
  async function speak({ text }: Line): Promise<Sound | undefined> {
    if (hasWords(text) && !sounds.has(text)) sounds.set(text, await synthesize(name, text, lang))
    return sounds.get(text)
  }
  for (const line of lines) await speak(line)
  return speak
}
