// Packs the package, installs it in an empty folder and uses it there, as a user would.
import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { runCommand } from '../../src/cli/testing.ts'
import { readArchive } from '../tools/archive.ts'
import { buildProject } from '../tools/build.ts'

const root = join(import.meta.dirname, '../..')
const folder = mkdtempSync(join(tmpdir(), 'faultline-package-'))
// The name may have a scope. The command is `faultline` either way.
const packageFolder = join(folder, 'node_modules', manifest.name)
const command = join(folder, 'node_modules/.bin/faultline')
const libraryPage = readFileSync(join(root, 'docs/library.md'), 'utf8')

beforeAll(() => {
  buildProject()
  expect(run('npm', ['pack', '--ignore-scripts', '--pack-destination', folder], root)).toMatchObject({ status: 0 })
  const [tarball = ''] = readdirSync(folder)
  writeFileSync(join(folder, 'package.json'), '{}')
  // Install offline where possible: the package's dependencies are already in npm's cache from installing this
  // repository.
  expect(run('npm', ['install', '--prefer-offline', `./${tarball}`])).toMatchObject({ status: 0 })
})
afterAll(() => rmSync(folder, { recursive: true }))

function run(program: string, args: readonly string[], cwd = folder) {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd,
    encoding: 'utf8',
    // Silences the notices that npm 12 adds to the standard error of `npx`.
    env: { ...process.env, LC_ALL: 'C', npm_config_loglevel: 'error' },
  })
  return { status, out: stdout, err: stderr }
}

test('contains only the build output, README and licences, and depends only on XState and QuickJS', () => {
  expect(readdirSync(packageFolder).sort()).toEqual(['LICENSE', 'README.md', 'build', 'dist', 'lib', 'package.json'])
  expect(readdirSync(join(packageFolder, 'build'))).toEqual(['checkNode.mjs', 'start.mjs'])
  expect(readFileSync(join(packageFolder, 'dist/licences.txt'), 'utf8')).toContain('\nreact 19')
  expect(readFileSync(join(packageFolder, 'lib/licences.txt'), 'utf8')).toContain('\npure-rand 8')
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(
    ['@jitl', manifest.name.split('/')[0], 'quickjs-emscripten-core', 'xstate'].sort(),
  )
})

test('`npx faultline run` gives the same output as the repository', async () => {
  const args = ['run', 'leader-election', '--until', '5s', '--do', 'crash n5 at 2s', '--json']
  expect(run('npx', ['faultline', ...args])).toEqual({ status: 0, out: (await runCommand(args)).out, err: '' })
})

test('`npx faultline check` checks claims', () => {
  const { status, out } = run('npx', ['faultline', 'check', 'saga', '--runs', '1', '--json'])
  expect(status).toBe(0)
  expect(JSON.parse(out)).toMatchObject({ runs: 1, held: true })
})

test('`npx faultline grade` runs an answer in the sandbox', () => {
  const answer = join(root, 'tests/exercises/answers/token-bucket/alternative.ts')
  const { status, out } = run('npx', ['faultline', 'grade', 'token-bucket', answer, '--json'])
  expect(status).toBe(0)
  expect(JSON.parse(out)).toMatchObject({ answers: [{ passed: true }] })
})

test('`npx faultline draw` writes an SVG as the repository does, and says what a PNG needs', async () => {
  const design = readFileSync(join(root, 'examples/designs/cold-cache.json'), 'utf8')
  writeFileSync(join(folder, 'drawn.json'), design)
  const { out } = await runCommand('draw drawn.json', { 'drawn.json': design })
  expect(run(command, ['draw', 'drawn.json'])).toEqual({ status: 0, out, err: '' })
  expect(run(command, ['draw', 'drawn.json', '--output', 'drawn.png'])).toMatchObject({
    status: 2,
    err: expect.stringContaining('npm install @napi-rs/canvas@'),
  })
})

test('the help text shows `npx faultline` instead of `npm run`', () => {
  const { out } = run('npx', ['faultline', '--help'])
  expect(out).toMatch(/^Usage: npx faultline <command>/m)
  expect(out).toMatch(/^ +npx faultline run /m)
  expect(out).not.toContain('npm run')
})

test('`npx faultline` serves the page', async () => {
  const server = spawn(command, ['--port', '42100'], { env: { ...process.env, LC_ALL: 'C' } })
  try {
    const { value: output } = await server.stdout[Symbol.asyncIterator]().next()
    const address = /^Faultline is ready: (http:\S+)\nPress Ctrl\+C to stop\.\n$/.exec(`${output}`)?.[1] ?? ''
    const page = await fetch(address)
    const [, script = ''] = /<script type="module"[^>]* src="([^"]+)"/.exec(await page.text()) ?? []
    expect(page.headers.get('content-type')).toBe('text/html; charset=utf-8')
    const { status, headers } = await fetch(new URL(script, address))
    expect([status, headers.get('content-type')]).toEqual([200, 'text/javascript; charset=utf-8'])
  } finally {
    server.kill()
  }
})

test('`npx faultline --zip` writes the same site as the build, of which the package holds no archive', async () => {
  // A checksum of each file, because comparing megabytes would be slow.
  const unzip = async (path: string) =>
    Object.fromEntries(
      Object.entries(await readArchive(readFileSync(path))).map(([name, bytes]) => [name, crc32(bytes)]),
    )
  const { status, err } = run('npx', ['faultline', '--zip', 'site.zip'])
  expect([status, err]).toEqual([0, expect.stringMatching(/^The web app is in “site\.zip” \(\d+ MB\)/)])
  const files = await unzip(join(folder, 'site.zip'))
  expect(files['index.html']).toBe(crc32(readFileSync(join(packageFolder, 'dist/index.html'))))
  // A fork's site may host plans, which the package leaves out.
  const withoutPlans = (site: typeof files) =>
    Object.fromEntries(Object.entries(site).filter(([name]) => !name.startsWith('plans/')))
  expect(withoutPlans(files)).toEqual(withoutPlans(await unzip(join(root, 'faultline-site.zip'))))
  expect(readdirSync(join(packageFolder, 'dist')).filter((name) => name.endsWith('.zip'))).toEqual([])
})

test('the example in docs/library.md runs and type-checks', () => {
  const [, code = ''] = /```js\n(import .*?)```/s.exec(libraryPage) ?? []
  const example = code.replace("from 'faultline'", `from '${manifest.name}'`)
  const expectedLines = [...example.matchAll(/^\/\/ → (.*)$/gm)].map(([, line]) => line)
  mkdirSync(join(folder, 'user'))
  writeFileSync(join(folder, 'user/example.mjs'), example)
  writeFileSync(
    join(folder, 'user/example.mts'),
    `${example}\n// @ts-expect-error: the types reject an unknown field\nreport.claim\n`,
  )

  expect(run('node', ['user/example.mjs'])).toEqual({ status: 0, out: `${expectedLines.join('\n')}\n`, err: '' })
  expect(checkTypes('user/example.mts')).toEqual({ status: 0, out: '', err: '' })
})

test('a program that uses every name in docs/library.md type-checks', () => {
  const program = readFileSync(join(import.meta.dirname, 'userProgram.ts'), 'utf8')
  writeFileSync(join(folder, 'program.mts'), program.replace('../../src/api/index.ts', manifest.name))
  expect(checkTypes('program.mts')).toEqual({ status: 0, out: '', err: '' })
})

function checkTypes(file: string) {
  const options = '--noEmit --strict --module nodenext --target es2023 --lib es2023,dom --types'.split(' ')
  // The empty argument is the value of `--types`, so that no global type packages are loaded.
  return run('node', [join(root, 'node_modules/typescript/bin/tsc'), ...options, '', file])
}
