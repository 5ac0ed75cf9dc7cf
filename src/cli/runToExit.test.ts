import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

/** Runs the body of a command in a process of its own. */
function runProcess(body: string) {
  const script = `import { runToExit } from ${JSON.stringify(new URL('runToExit.ts', import.meta.url))}
    await runToExit((async () => { ${body} })(), { language: 'en', err: (text) => process.stderr.write(text) })`
  const args = ['--input-type=module', '--eval', script]
  return spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 120_000 })
}

test('a command that waits for something that cannot happen ends with an error', () => {
  expect(runProcess('await new Promise(() => {})')).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/^The command was waiting for a result that can no longer come\.[^\n]*\n$/),
  })
})

test('the process ends with the command’s exit code, and with its garbage collected', () => {
  const body = `const garbage = new WeakRef({})
    process.on('exit', () => console.log(garbage.deref() ? 'kept' : 'collected'))
    await new Promise(setImmediate)
    return 1`
  expect(runProcess(body)).toMatchObject({ status: 1, stdout: 'collected\n', stderr: '' })
})
