// The implementation of `Io` that uses the real process and file system.
import * as fs from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { isatty } from 'node:tty'
import { outputFailed } from './fileErrors.ts'
import { type Chunks, errorCodeOf, type Io, printToStderr } from './io.ts'
import { realPathOf, replaceFile } from './replaceFile.ts'

const STANDARD_INPUT = 0
const BLOCK_BYTES = 65_536

export const processIo: Io = {
  get language() {
    const { LC_ALL, LC_MESSAGES, LANG } = process.env
    return (LC_ALL || LC_MESSAGES || LANG || '').startsWith('fr') ? 'fr' : 'en'
  },
  out: print,
  err: (text) => process.stderr.write(text),
  readFile,
  openFile,
  readFolder: (path) => (fs.statSync(path).isDirectory() ? listFolder(path) : null),
  identify,
  checkWritable,
  writeFile,
  cores: availableParallelism(),
  ...(process.stderr.isTTY && { progress: (text) => process.stderr.write(`\r\u001b[K${text}`) }),
}

/** A terminal is refused, because the command would seem to hang. */
function readFile(path: string, maxBytes: number): Uint8Array {
  if (path === '-' && isatty(STANDARD_INPUT)) throw errorWithCode('EISTTY')
  const fd = path === '-' ? STANDARD_INPUT : fs.openSync(path, 'r')
  const blocks: Buffer[] = []
  try {
    for (let total = 0; total <= maxBytes && blocks.at(-1)?.length !== 0;) {
      const block = Buffer.allocUnsafe(BLOCK_BYTES)
      const length = fs.readSync(fd, block)
      blocks.push(block.subarray(0, length))
      total += length
    }
  } finally {
    if (fd !== STANDARD_INPUT) fs.closeSync(fd)
  }
  return Buffer.concat(blocks)
}

async function openFile(path: string): Promise<File> {
  fs.accessSync(path, fs.constants.R_OK)
  // A pipe cannot be read in pieces.
  return new File([fs.statSync(path).isFile() ? await fs.openAsBlob(path) : fs.readFileSync(path)], path)
}

/** Leaves out named pipes, because reading one waits for a writer. */
function listFolder(path: string): string[] {
  const entries = fs.readdirSync(path, { withFileTypes: true })
  return entries.filter((entry) => !entry.isFIFO()).map(({ name }) => name)
}

function identify(path: string): string | null {
  const stats = path === '-' ? statDescriptor(STANDARD_INPUT) : statPath(path)
  if (!stats) return realPathOf(path)
  return stats.isFile() ? `${stats.dev}:${stats.ino}` : null
}

function checkWritable(path: string): void {
  const stats = statPath(path)
  if (stats?.isDirectory() || /[/\\]$/.test(path)) throw errorWithCode('EISDIR')
  if (findOwnStream(stats)) return
  if (stats) fs.accessSync(path, fs.constants.W_OK)
  if (!stats || stats.isFile()) fs.accessSync(dirname(realPathOf(path)), fs.constants.W_OK)
}

async function writeFile(path: string, chunks: Chunks, keepsFormer: boolean): Promise<string | null> {
  const stats = statPath(path)
  const stream = findOwnStream(stats)
  if (!stream && (!stats || stats.isFile())) return replaceFile(path, chunks, keepsFormer)
  if (!stream) await pipeline(chunks, fs.createWriteStream(path))
  else for await (const chunk of chunks) stream === process.stdout ? print(chunk) : stream.write(chunk)
  return null
}

/** `/dev/stdout` must follow what is printed, and must not replace a file to which the shell redirects the output. */
function findOwnStream(stats: fs.BigIntStats | undefined): NodeJS.WriteStream | undefined {
  return [process.stdout, process.stderr].find(({ fd }) => {
    const { dev, ino } = statDescriptor(fd)
    return dev === stats?.dev && ino === stats.ino
  })
}

const statPath = (path: string) => fs.statSync(path, { bigint: true, throwIfNoEntry: false })
const statDescriptor = (fd: number) => fs.fstatSync(fd, { bigint: true })

function errorWithCode(code: string): Error {
  return Object.assign(new Error(code), { code })
}

let hasOutputEnded = false

function print(content: string | Uint8Array): void {
  if (hasOutputEnded) return
  try {
    // Node's stream for a file does not notice a short write.
    if (statDescriptor(process.stdout.fd).isFile()) fs.writeFileSync(process.stdout.fd, content)
    else process.stdout.write(content)
  } catch (error) {
    endOutput(error)
  }
}

/** The command goes on, so that it writes its files and gives its own exit status. A closed pipe is not an error. */
function endOutput(error: unknown): void {
  if (hasOutputEnded) return
  hasOutputEnded = true
  if (errorCodeOf(error) === 'EPIPE') return
  printToStderr(processIo, outputFailed(error))
  process.on('exit', () => {
    process.exitCode = 2
  })
}

process.stdout.on('error', endOutput)
// There is nowhere left to report this.
process.stderr.on('error', () => {})
