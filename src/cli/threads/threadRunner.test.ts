// Each job is the code that a real thread runs in answer to it.
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { afterEach, expect, test, vi } from 'vitest'
import type { Job } from './jobs.ts'
import { ThreadError } from './nextMessage.ts'
import { createThreadRunner } from './threadRunner.ts'

const THREAD = `const { parentPort } = require('node:worker_threads')
  parentPort.on('message', ({ input }) => new Function('parentPort', input)(parentPort))`
const job = (code: string): Job => ({ name: 'why', input: code })
const REPLY = job('parentPort.postMessage("done")')
const SILENCE = job('')

let latest: Worker
const runner = createThreadRunner(() => {
  latest = new Worker(THREAD, { eval: true })
  return latest
})
afterEach(runner.close)

async function expectFailure(result: Promise<unknown>, message: string): Promise<void> {
  await expect(result).rejects.toThrow(message)
  await expect(result).rejects.toBeInstanceOf(ThreadError)
  expect(await runner.run(REPLY)).toBe('done')
}

test.each([
  ['throws', 'throw new Error("out of luck")', 'out of luck'],
  ['exits', 'process.exit(3)', 'exited with code 3, without a reply'],
  ['stops listening', 'parentPort.close()', 'exited with code 0, without a reply'],
])('a job fails if its thread %s, and the next job gets a new thread', (_, code, message) =>
  expectFailure(runner.run(job(code)), message),
)

test('a job fails if its thread is killed', async () => {
  const result = runner.run(SILENCE)
  void latest.terminate()
  await expectFailure(result, 'without a reply')
})

test('a job fails if its reply cannot be read', async () => {
  const result = runner.run(SILENCE)
  latest.emit('messageerror', new Error('unreadable'))
  await expectFailure(result, 'unreadable')
})

test.each([
  ['exits', 'process.exit()'],
  ['throws', 'throw new Error("late")'],
])('a thread that %s between two jobs is replaced', async (_, code) => {
  await runner.run(REPLY)
  latest.ref()
  latest.postMessage(job(code))
  await new Promise((resolve) => latest.on('exit', resolve))
  expect(await runner.run(REPLY)).toBe('done')
})

test('closing abandons the current job, and does not disturb the next one', async () => {
  const onSettled = vi.fn()
  runner.run(SILENCE).then(onSettled, onSettled)
  const exit = once(latest, 'exit')
  runner.close()
  expect(await runner.run(REPLY)).toBe('done')
  await exit
  expect(await runner.run(REPLY)).toBe('done')
  expect(onSettled).not.toHaveBeenCalled()
})

test('a runner that is never closed does not keep the process alive', () => {
  const script = `import { Worker } from 'node:worker_threads'
    import { createThreadRunner } from ${JSON.stringify(new URL('threadRunner.ts', import.meta.url))}
    const runner = createThreadRunner(() => new Worker(${JSON.stringify(THREAD)}, { eval: true, execArgv: [] }))
    for (const _ of [1, 2]) console.log(await runner.run(${JSON.stringify(REPLY)}))`
  const args = ['--input-type=module', '--eval', script]
  expect(spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 120_000 })).toMatchObject({
    status: 0,
    stdout: 'done\ndone\n',
  })
})
