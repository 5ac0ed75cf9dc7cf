// Runs `npm run new-pattern` in a copy of the project, then the checks that the new pattern must pass. The starter
// itself is type-checked and linted with the rest of the project.
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'

const PROJECT = join(import.meta.dirname, '../..')
/** The id that the guide uses, unless someone has followed it in this clone. */
const ID = existsSync(join(PROJECT, 'src/patterns/token-ring')) ? 'made-by-test' : 'token-ring'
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

beforeAll(() => {
  const files = readdirSync(PROJECT, { withFileTypes: true }).filter((entry) => entry.isFile() && entry.name !== '.git')
  for (const name of ['build', 'docs', 'gallery', 'record', 'src', 'tests', ...files.map((file) => file.name)])
    cpSync(join(PROJECT, name), join(copy, name), { recursive: true })
  symlinkSync(join(PROJECT, 'node_modules'), join(copy, 'node_modules'), 'junction')
  expectSuccess(`npm run -s new-pattern -- ${ID}`)
})
afterAll(() => rmSync(copy, { recursive: true }))

test('the new pattern is complete and registered', () => {
  expectSuccess(`node --import tsx tests/patterns/checkShape.ts ${ID}`)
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
  const file = join(copy, `src/patterns/${ID}/content/roles.ts`)
  const source = readFileSync(file, 'utf8')
  writeFileSync(file, source.replace('machine: storeMachine,', ''))
  const { output } = run(`npm run -s sim -- run ${ID}`)
  writeFileSync(file, source)
  expect(output).toContain(`The role “store” of ${ID} has no machine.`)
})

test('the new and the edited files are formatted', () => {
  expectSuccess(
    `npx --no -- biome check --linter-enabled=false src/patterns/${ID} src/patterns/catalogue.ts src/app/learn/course`,
  )
})

test('the same id is refused the second time', () => {
  expect(run(`npm run -s new-pattern -- ${ID}`)).toEqual({
    status: 2,
    output: `The id “${ID}” is taken: it is already in src/patterns/registry.ts. Nothing was changed.\n`,
  })
})
