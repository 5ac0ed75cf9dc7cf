// Tests the command line as a child process: exit codes, streams and language.
// @module-tag long
import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * Runs the command line in a child process and collects its output. Closes the child's stdout after `maxOutputBytes`.
 */
function spawnCli(
  args: readonly string[],
  env: Record<string, string> = {},
  maxOutputBytes = Number.POSITIVE_INFINITY,
) {
  return new Promise<{ code: number | null; out: string; err: string }>((resolve) => {
    const child = spawn(process.execPath, ['--import', './build/setUpNode.mjs', 'src/cli/main.ts', ...args], {
      cwd: root,
      env: { ...process.env, LC_ALL: 'C', ...env },
    })
    let out = ''
    let err = ''
    child.stdout.on('data', (chunk) => {
      out += chunk
      if (out.length >= maxOutputBytes) child.stdout.destroy()
    })
    child.stderr.on('data', (chunk) => {
      err += chunk
    })
    child.on('close', (code) => resolve({ code, out, err }))
  })
}

test('exits with 0 and prints the report to stdout when the claims hold', async () => {
  const { code, out, err } = await spawnCli(['run', 'circuit-breaker', '--until', '5s', '--json'])
  expect([code, err]).toEqual([0, ''])
  expect(JSON.parse(out)).toMatchObject({ until: 5000 })
})

test('exits with 1 when an expectation fails', async () => {
  const { code } = await spawnCli(['run', 'circuit-breaker', '--until', '5s', '--expect', 'recovers=violated'])
  expect(code).toBe(1)
})

test('exits with 2 on bad usage, with one line on stderr in the language of the locale', async () => {
  const { code, out, err } = await spawnCli(['run', 'circuit-braker'], { LC_ALL: 'fr_FR.UTF-8' })
  expect([code, out]).toEqual([2, ''])
  expect(err).toMatch(/^Il n’y a pas de pattern .+circuit-braker.+ Vouliez-vous dire .+circuit-breaker.+\n$/)
})

test('prints no error when stdout is closed early', async () => {
  const { err } = await spawnCli(['run', 'circuit-breaker', '--trace', '-'], {}, 1000)
  expect(err).toBe('')
})

// Without a bundler, a pattern fails to load if it imports one of its drawings.
test('loads every pattern from the sources', async () => {
  const { code, out, err } = await spawnCli(['list'])
  expect([code, err]).toEqual([0, ''])
  expect(out).toContain('logical-clocks')
})
