// Reads a lecturer's own narration: one file for each line of the script, whose name starts with the line's number.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { max } from 'd3-array'
import { readSpeech, type Sound } from './audio.ts'
import { formatLineNumber, type Script } from './script.ts'
import type { Line } from './storyScript.ts'

/** The script itself, and the files that a system adds to a folder. */
const IGNORED = /^\.|\.txt$|^(?:desktop\.ini|thumbs\.db)$/i

/**
 * Returns the script that the folder was recorded from, with its sounds. Only the number of the last recording tells the
 * short script of version 1.4.0 from the full one. Rejects with all of the folder's problems at once.
 */
export async function readRecordings<S extends Pick<Script, 'lines'>>(
  folder: string,
  { full, short }: { readonly full: S; readonly short: S },
): Promise<{ readonly script: S; readonly sounds: Map<Line, Sound> }> {
  const files = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && !IGNORED.test(entry.name))
    .map(({ name }) => ({ name, index: Number(/^\d+/.exec(name)?.[0]) - 1 }))
  const script = max(files, ({ index }) => index + 1) === short.lines.length ? short : full
  const { lines } = script
  const sounds = new Map<Line, Sound>()
  const problems: string[] = []
  for (const [index, line] of lines.entries()) {
    const names = files.filter((file) => file.index === index).map(({ name }) => name)
    const number = formatLineNumber(index)
    if (names[0] === undefined) problems.push(`Line ${number} has no recording: ${line.text}`)
    else if (names.length > 1) problems.push(`Line ${number} has several recordings: ${names.join(', ')}`)
    else {
      const sound = await readSpeech(join(folder, names[0]))
      if (typeof sound === 'string') problems.push(`${names[0]} ${sound}.`)
      else sounds.set(line, sound)
    }
  }
  for (const { name, index } of files) if (!lines[index]) problems.push(`${name} belongs to no line.`)
  if (problems.length === 0) return { script, sounds }
  const rule = `The folder ${folder} needs one recording for each of the ${full.lines.length} lines that --script writes, named by its number, such as 01.wav. The ${short.lines.length} lines of the script of version 1.4.0 would also do.`
  throw new Error([rule, ...problems].join('\n  '))
}
