// Runs `npm run new-pattern` in a copy of the project, then the checks that a new pattern and a new draft must pass.
// The starters themselves are type-checked and linted with the rest of the project.

import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { sample } from '../tools/level.ts'

const PROJECT = join(import.meta.dirname, '../..')
/** The id that the guide uses, unless someone has followed it in this clone. */
const ID = existsSync(join(PROJECT, 'src/patterns/token-ring')) ? 'made-by-test' : 'token-ring'
const DRAFT = 'drafted-by-test'
const copy = mkdtempSync(join(tmpdir(), 'faultline-'))

function run(command: string) {
  // With CI set, Vitest fails on a missing pin instead of recording it.
  const env = { ...process.env, CI: 'true', NO_COLOR: '1' }
  const { status, stdout, stderr } = spawnSync(command, { cwd: copy, shell: true, encoding: 'utf8', env })
  return { status, output: stdout + stderr }
}

function expectSuccess(command: string): string {
  const { status, output } = run(command)
  expect(status, output).toBe(0)
  return output
}

/** Changes a file of the copy until the end of the test. */
function edit(path: string, before: string, after: string): void {
  const file = join(copy, path)
  const source = readFileSync(file, 'utf8')
  expect(source).toContain(before)
  writeFileSync(file, source.replace(before, after))
  onTestFinished(() => writeFileSync(file, source))
}

beforeAll(() => {
  const files = readdirSync(PROJECT, { withFileTypes: true }).filter((entry) => entry.isFile() && entry.name !== '.git')
  for (const name of ['build', 'docs', 'gallery', 'record', 'src', 'tests', ...files.map((file) => file.name)])
    cpSync(join(PROJECT, name), join(copy, name), { recursive: true })
  symlinkSync(join(PROJECT, 'node_modules'), join(copy, 'node_modules'), 'junction')
  expectSuccess(`npm run -s new-pattern -- ${DRAFT} --draft`)
  expectSuccess(`npm run -s new-pattern -- ${ID}`)
})
afterAll(() => rmSync(copy, { recursive: true }))

test('the new pattern is complete and registered', () => {
  expectSuccess(`node tests/patterns/checkShape.ts ${ID}`)
})

test('its own tests pass, and so do those that go through every pattern', () => {
  // The cache is in the shared node_modules, where entries for this copy would never be used again.
  const vitest = 'npx --no -- vitest run --project shared --maxWorkers=1 --experimental.fsModuleCache=false'
  expect(expectSuccess(`${vitest} src/patterns/${ID}/`)).toContain('1 passed')
  const names = `${ID}|covers every pattern|reached from the primer`
  expect(expectSuccess(`${vitest} course/plans.test.ts tests/patterns/ -t "${names}"`)).toMatch(/Tests +\d+ passed/)
})

test('its claim holds in random runs', () => {
  expectSuccess(`npm run -s sim -- check ${ID} --runs 3`)
})

test('the command line names a role that lacks its machine', () => {
  edit(`src/patterns/${ID}/content/roles.ts`, 'machine: storeMachine,', '')
  const { output } = run(`npm run -s sim -- run ${ID}`)
  expect(output).toContain(`The role “store” of ${ID} has no machine.`)
})

test('its recovery check refuses a role that the pattern does not have', () => {
  const path = `tests/recovery/patterns/${ID}.ts`
  edit(path, "'store'", "'root'")
  expect(run(`npm run -s recovery -- ${ID}`).output).toContain(`${path} names the unknown role “root”.`)
})

test('the new and the edited files are formatted', () => {
  expectSuccess(
    `npx --no -- biome check --linter-enabled=false src/patterns/${ID} src/patterns/catalogue.ts src/app/learn/course src/drafts`,
  )
})

test('the same id is refused the second time', () => {
  expect(run(`npm run -s new-pattern -- ${ID}`)).toEqual({
    status: 2,
    output: `The id “${ID}” is taken: it is already in src/patterns/registry.ts. Nothing was changed.\n`,
  })
})

describe('the new draft', () => {
  const protocol = `src/drafts/${DRAFT}/protocol.ts`
  const checkDraft = `node tests/patterns/checkDraft.ts ${DRAFT}`
  const searchDraft = `node tests/patterns/searchDraft.ts ${DRAFT}`
  const explore = `npm run -s sim -- explore ${DRAFT} --claim increasing-tickets --budget 50`
  const sweep = `npm run -s sim -- check ${DRAFT} --runs 50`

  test('violates its claim in its situation, and in no random run', () => {
    const [situation = ''] = /npm run -s sim -- run .*/.exec(expectSuccess(checkDraft)) ?? []
    expect(run(situation).output).toMatch(/✗ +increasing-tickets/)
    expect(expectSuccess(sweep)).toContain('no violation in 50 runs')
    expect(expectSuccess(searchDraft)).toContain('No violation found in 1,000 runs.')
  })

  test.each(sample([sweep, searchDraft]))('with a bug, fails `%s` in a run that its author can replay', (command) => {
    edit(protocol, '[save, SYNC, reply]', '[save, reply]')
    const { status, output } = run(command)
    const [replay = ''] = /npm run -s sim -- run .*/.exec(output) ?? []
    expect(status).toBe(1)
    expect(run(replay).output).toMatch(/✗ +increasing-tickets/)
  })

  test.each(sample([checkDraft, searchDraft, explore, `npm run -s sim -- run ${DRAFT}`]))(
    'is told by `%s` where it threw',
    (command) => {
      edit(protocol, 'const number = last + 1', "const number = JSON.parse('oops')")
      const line = readFileSync(join(copy, protocol), 'utf8').split('oops')[0]?.split('\n').length
      const { status, output } = run(command)
      expect(status).not.toBe(0)
      expect(output).toContain('The node “sequencer” threw an exception while handling {"type":"request"')
      expect(output).toContain(`protocol.ts:${line}:`)
    },
  )

  test('is told of a message to a node that does not exist', () => {
    edit(protocol, "send('sequencer'", "send('server'")
    expect(run(checkDraft).output).toMatch(/The node “client” stops the situation with an error: .*server/)
  })

  test('is told why it cannot be loaded', () => {
    edit(`src/drafts/${DRAFT}/pattern.ts`, 'crash sequencer', 'crush sequencer')
    expect(run(`npm run -s sim -- run ${DRAFT}`).output).toMatch(/cannot be loaded: .*“crush sequencer at 3s”/)
  })

  test('is told of an unknown fault in `tolerates`, and of the valid ones', () => {
    edit(`src/drafts/${DRAFT}/pattern.ts`, 'tolerates: ALL_BUT_DISK_LOSS', "tolerates: ['loss', 'delay']")
    const { status, output } = run(sweep)
    expect(status).not.toBe(0)
    expect(output).toMatch(/unknown fault, “loss”\. Choose from: .*drop/)
  })

  test.each(['vite.config.ts', 'build/package.config.ts'])('is left out of the build by %s', (config) => {
    const script = `node tests/starter/bundleLoader.ts ${config}`
    const modules = expectSuccess(script)
    expect(modules).toContain('src/patterns/registry.ts')
    expect(modules).not.toContain(`src/drafts/${DRAFT}`)
  })
})
