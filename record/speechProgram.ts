// Runs the user's speech program. No shell is involved, and the text is never an argument.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, statSync, writeFileSync } from 'node:fs'
import { join, parse } from 'node:path'
import { buffer } from 'node:stream/consumers'
import type { Language } from '../src/text/localizedText.ts'
import { readSpeech, type Sound } from './audio.ts'
import { toSpeakable } from './speakable.ts'
import { withDraftFolder } from './stopping.ts'

/** The arguments of the programs that we know. The user's own come after them, and so can override them. */
const SETTINGS = new Map<string, (lang: Language) => string>([
  ['espeak-ng', () => '-v {lang} -b 1 -f {text} -w {audio}'],
  ['piper', () => '--output_file {audio}'],
  ['say', (lang) => `-v ${lang === 'fr' ? 'Thomas' : 'Daniel'} -f {text} -o {audio} --data-format=LEI16@22050`],
])

/** For one line. */
const TIMEOUT_MS = 300_000

export function isKnownProgram(name: string): boolean {
  return SETTINGS.has(name)
}

/**
 * The program reads the text from its standard input or from the file `{text}`, and writes the audio to its standard
 * output or to the file `{audio}`.
 */
export function synthesize(command: string, text: string, lang: Language): Promise<Sound> {
  const [program = '', ...ownArgs] = splitCommand(command)
  const settings = SETTINGS.get(parse(program).name)?.(lang).split(' ') ?? []
  return withDraftFolder(async (folder) => {
    const values = { text: join(folder, 'line.txt'), audio: join(folder, 'line.wav'), lang }
    const fill = (arg: string) => arg.replace(/\{(text|audio|lang)\}/g, (_, name: keyof typeof values) => values[name])
    const input = `${toSpeakable(text, lang)}\n`
    writeFileSync(values.text, input)
    const { output, log, failure } = await run(program, [...settings, ...ownArgs].map(fill), input)
    const fail = (what: string) => new Error(`${program} ${what}, for the line “${text}”\n${log}`.trim())
    if (failure) throw fail(failure)
    if (!existsSync(values.audio)) writeFileSync(values.audio, output)
    if (statSync(values.audio).size === 0) throw fail('wrote nothing to its standard output or to {audio}')
    const sound = await readSpeech(values.audio)
    if (typeof sound === 'string') throw fail(`wrote a file that ${sound}`)
    return sound
  })
}

/** Splits at the spaces that are outside quotes, unless the whole command is the path of a program. */
function splitCommand(command: string): string[] {
  if (existsSync(command)) return [command]
  const words = command.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'))
}

async function run(program: string, args: readonly string[], input: string) {
  // On Windows, a Python program such as Piper would read its input in the system's code page.
  const child = spawn(program, args, { env: { ...process.env, PYTHONIOENCODING: 'utf-8' } })
  await once(child, 'spawn').catch(({ code }: NodeJS.ErrnoException) => {
    throw new Error(
      code === 'ENOENT'
        ? `--voice takes a program or a folder, and there is none named “${program}”.`
        : `“${program}” is not a program that can be started (${code}).`,
    )
  })
  const timer = setTimeout(() => child.kill('SIGKILL'), TIMEOUT_MS)
  // A program that reads the file may close its input.
  child.stdin.on('error', () => {}).end(input)
  const [output, log, [code, signal]] = await Promise.all([
    buffer(child.stdout),
    buffer(child.stderr),
    once(child, 'close'),
  ])
  clearTimeout(timer)
  const cause = child.killed ? `did not finish in ${TIMEOUT_MS / 1000} s` : `failed (${signal ?? `exit code ${code}`})`
  return { output, log: log.toString(), failure: code === 0 ? undefined : cause }
}
