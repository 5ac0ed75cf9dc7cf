import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import manifest from '../package.json' with { type: 'json' }

function runAs(version: string, args: readonly string[]) {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`
  return spawnSync(process.execPath, ['--import', `data:text/javascript,${pretend}`, ...args], { encoding: 'utf8' })
}

const refusalOf = (version: string) => ({
  status: 1,
  stderr: `Faultline needs Node.js 26 or newer, but you are running ${version}. Install it from https://nodejs.org, then try again.\n`,
})

test.each(['26.0.0', '100.0.0'])('accepts Node %s', (version) => {
  expect(runAs(version, ['build/checkNode.mjs'])).toMatchObject({ status: 0, stderr: '' })
})

test.each(['18.20.8', '20.19.0', '25.9.0'])('the installed command refuses Node %s, in one line', (version) => {
  expect(runAs(version, [manifest.bin.faultline])).toMatchObject(refusalOf(version))
})

const nodeScripts = Object.entries(manifest.scripts).filter(([, command]) => command.startsWith('node '))

test.each(nodeScripts)('the script %s refuses an older Node before it does anything else', (_, commands) => {
  const [, ...args] = commands.replace(/ &&.*/, '').split(' ')
  expect(runAs('24.11.0', args)).toMatchObject(refusalOf('24.11.0'))
})
