// A command must end with an error, or go on, wherever it could otherwise wait for ever.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { expect, onTestFinished, test, vi } from 'vitest'
import { listFiles, readBytes } from './files.ts'
import { processIo } from './processIo.ts'
import { runCommand } from './testing.ts'

vi.mock('node:tty', () => ({ isatty: () => true }))
vi.mock('./threads/pool.ts', async (original) => ({
  ...(await original<object>()),
  startThread: () => new Worker('process.exit(7)', { eval: true }),
}))

const FILES = { 'answer.js': 'export default {}' }

test.each([
  'why blank-page --variant broadcast --program answer.js',
  'run blank-page --variant broadcast --program answer.js',
])('%s says that its thread has exited', async (command) => {
  expect(await runCommand(command, FILES)).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringMatching(/^The command stopped because one of its threads failed .*code 7.*\n$/),
  })
})

test('grade gives no mark to an answer whose thread has exited', async () => {
  const { out, err } = await runCommand('grade token-bucket answer.js', FILES)
  expect(out + err).toMatch(/could not be judged because of an internal error .*code 7/)
})

test('“-” is refused if standard input is a terminal', () => {
  expect(() => readBytes('-', processIo)).toThrow('nothing is piped to the command')
})

test.runIf(process.platform !== 'win32')('a named pipe in a folder is left out', () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-pipe-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'answer.js'), '')
  execFileSync('mkfifo', [join(folder, 'pipe.js')])
  expect(listFiles(folder, processIo)).toEqual([join(folder, 'answer.js')])
})
