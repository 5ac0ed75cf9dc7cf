import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import manifest from '../package.json' with { type: 'json' }
import lock from '../package-lock.json' with { type: 'json' }

function runAs(version: string, script: string) {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`
  return spawnSync(process.execPath, ['--import', `data:text/javascript,${pretend}`, script], { encoding: 'utf8' })
}

test('the range of Node versions is the one that Vite needs', () => {
  expect(manifest.engines.node).toBe(lock.packages['node_modules/vite'].engines.node)
})

test.each(['20.19.0', '22.12.0', '26.0.0'])('accepts Node %s', (version) => {
  expect(runAs(version, 'build/checkNode.mjs')).toMatchObject({ status: 0, stderr: '' })
})

test.each([
  ['18.20.8', 'build/checkNode.mjs'],
  ['20.18.3', 'build/checkNode.mjs'],
  ['21.7.3', 'build/start.mjs'],
  ['22.11.0', 'tests/run.mjs'],
])('refuses Node %s in %s, and advises the long-term release', (version, script) => {
  expect(runAs(version, script)).toMatchObject({
    status: 1,
    stderr: `Faultline needs Node.js 20.19 or a later 20.x, or 22.12 or newer, but you are running ${version}. Install the current long-term support (LTS) release from https://nodejs.org, then run \`npm ci\` again.\n`,
  })
})
