// Runs tests/run.mjs in a folder whose path has a space, as a home folder often has on Windows, with a stand-in for Vitest.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'

/** Reports one failed test or, if it is asked for no report, prints what it was given. */
const VITEST = `#!/usr/bin/env node
const { mkdirSync, writeFileSync } = require('node:fs')
const args = process.argv.slice(2)
const path = args.find((arg) => arg.startsWith('--outputFile.json='))?.split('=')[1]
if (path) {
  const assertionResults = [{ status: 'failed', ancestorTitles: ['Raft'], title: 'a leader (one) emerges', meta: {} }]
  const testResults = [{ name: process.cwd() + '/src/a.test.ts', status: 'failed', assertionResults }]
  mkdirSync(require('node:path').dirname(path), { recursive: true })
  writeFileSync(path, JSON.stringify({ numPassedTests: 0, numFailedTests: 1, numPendingTests: 0, testResults }))
} else console.log(JSON.stringify([process.env.FAULTLINE_EXHAUSTIVE, process.env.PROPERTY_SEED, ...args]))
process.exit(1)
`

// The stand-in is a script that Windows cannot start.
test.skipIf(process.platform === 'win32')(
  'a failure prints a command that any shell accepts, and that runs the same cases',
  { tags: ['long'] },
  ({ onTestFinished }) => {
    const root = mkdtempSync(join(tmpdir(), 'faultline run '))
    onTestFinished(() => rmSync(root, { recursive: true }))
    for (const file of ['package.json', 'tests/run.mjs', 'build/checkNode.mjs', 'build/withEnv.mjs'])
      cpSync(file, join(root, file))
    mkdirSync(join(root, 'node_modules/.bin'), { recursive: true })
    writeFileSync(join(root, 'node_modules/.bin/vitest'), VITEST, { mode: 0o755 })
    const run = (command: string, variables = {}) => {
      const env = { PATH: process.env.PATH, TMPDIR: root, ...variables }
      return spawnSync(command, { cwd: root, env, shell: true, encoding: 'utf8' })
    }

    const { stdout } = run('node tests/run.mjs --exhaustive unit', { PROPERTY_SEED: '7' })
    const [, command = ''] = /Reproduce with:\n +(.+)/.exec(stdout) ?? []

    expect(command).toMatch(/^node /)
    const rerun = run(command)
    expect(JSON.parse(rerun.stdout)).toEqual(['1', '7', 'run', 'src/a.test.ts', '-t', 'Raft . a leader .one. emerges'])
    expect(rerun.status).toBe(1)
  },
)
