// Tests that `npm start` explains a missing prerequisite in one line. It runs in a temporary folder without packages.
import { spawnSync } from 'node:child_process'
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'

let root = ''
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'faultline-start-'))
  chmodSync(root, 0o777)
  for (const folder of ['build', 'src']) mkdirSync(join(root, folder))
  for (const file of ['package.json', 'build/start.mjs', 'build/checkNode.mjs', 'build/sourceHash.mjs'])
    cpSync(join(import.meta.dirname, '..', file), join(root, file))
})
afterEach(() => {
  chmodSync(root, 0o755)
  rmSync(root, { recursive: true })
})

test('tells the user to run `npm ci` if the packages are not installed', () => {
  expect(runStartScript()).toEqual([1, expect.stringMatching(/Run `npm ci`[^\n]*\n$/)])
})

test('runs an up-to-date build without the build tools', () => {
  writeFileSync(join(root, 'build/sourceHash.mjs'), 'export const isUpToDate = () => true')
  mkdirSync(join(root, 'lib'))
  chmodSync(join(root, 'lib'), 0o777)
  writeFileSync(join(root, 'lib/faultline.js'), 'console.error("started")')
  expect(runStartScript()).toEqual([0, 'started\n'])
})

test('tells the user to copy the project elsewhere if its folder is read-only', () => {
  chmodSync(root, 0o555)
  expect(runStartScript()).toEqual([
    1,
    expect.stringMatching(/is not writable\. Copy the project to a folder that you own[^\n]*\n$/),
  ])
})

function runStartScript(): [number | null, string] {
  // The root user can write anywhere, so the script runs as an unprivileged user instead.
  const uid = process.getuid?.() === 0 ? 65_534 : undefined
  const { status, stderr } = spawnSync(process.execPath, ['build/start.mjs'], {
    cwd: root,
    uid,
    encoding: 'utf8',
  })
  return [status, stderr]
}
