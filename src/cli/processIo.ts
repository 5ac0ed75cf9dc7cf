// The implementation of `Io` that uses the real process and file system.
import { closeSync, openSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { isatty } from 'node:tty'
import type { Io } from './io.ts'

const STANDARD_INPUT = 0

export const processIo: Io = {
  get language() {
    const { LC_ALL, LC_MESSAGES, LANG } = process.env
    return (LC_ALL || LC_MESSAGES || LANG || '').startsWith('fr') ? 'fr' : 'en'
  },
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
  readFile: (path) => (path === '-' ? readStandardInput() : readFileSync(path)),
  readFolder: (path) => (statSync(path).isDirectory() ? listFolder(path) : null),
  writeFile: (path, chunks) => {
    const file = openSync(path, 'w')
    try {
      for (const chunk of chunks) writeFileSync(file, chunk)
    } finally {
      closeSync(file)
    }
  },
  cores: availableParallelism(),
  ...(process.stderr.isTTY && { progress: (text) => process.stderr.write(`\r\u001b[K${text}`) }),
}

/** A terminal is refused, because the command would seem to hang. */
function readStandardInput(): Uint8Array {
  if (isatty(STANDARD_INPUT)) throw Object.assign(new Error('Standard input is a terminal.'), { code: 'EISTTY' })
  return readFileSync(STANDARD_INPUT)
}

/** Leaves out named pipes, because reading one waits for a writer. */
function listFolder(path: string): string[] {
  const entries = readdirSync(path, { withFileTypes: true })
  return entries.filter((entry) => !entry.isFIFO()).map(({ name }) => name)
}

// A closed pipe, as in `… | head`, is not an error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error
  process.exit(process.exitCode)
})
