import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { build, type Rolldown } from 'vite'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { licences } from './licences.ts'
import { workerEntry } from './workerEntry.ts'

const root = mkdtempSync(join(tmpdir(), 'faultline-licences-'))
afterAll(() => rmSync(root, { recursive: true }))

beforeAll(() => {
  write('LICENSE', 'free')
  write('all.js', `import 'for-page'; import './all.css'; new Worker(new URL('./some.worker.ts', import.meta.url))`)
  write('some.worker.ts', `import 'for-worker'`)
  write('all.css', `@font-face { font-family: F; src: url(@fonts/one/one.woff2) }`)
  // Larger than Vite's 4 KiB limit for inlining, so the font is emitted as a separate file.
  write('node_modules/@fonts/one/one.woff2', 'w'.repeat(5000))
  addPackage('@fonts/one', 'OFL-1.1')
  for (const name of ['for-page', 'for-worker', 'not-used']) addPackage(name, 'MIT')
  addPackage('copyleft', 'GPL-3.0')
  addPackage('no-licence-text', 'MIT', null)
})

test('includes a notice for each bundled package and for no other', async () => {
  const notices = await buildNotices('all.js')

  const [first, ...others] = notices.split(/\n\n-+\n\n/)
  expect(first).toBe('Faultline\n\nfree')
  expect(others).toEqual(
    ['@fonts/one', 'for-page', 'for-worker'].map((name) => `${name} 1.0.0\n\nCopyright of ${name}`),
  )
})

test('fails the build if a package has a non-permissive licence or no licence text', async () => {
  write('copyleft.js', `import 'copyleft'`)
  write('no-licence-text.js', `import 'no-licence-text'`)

  await expect(buildNotices('copyleft.js')).rejects.toThrow(
    'contains copyleft, whose licence is GPL-3.0: use a package under MIT',
  )
  await expect(buildNotices('no-licence-text.js')).rejects.toThrow(
    'contains no-licence-text, which comes without the text of its licence',
  )
})

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

function addPackage(name: string, license: string, text: string | null = `Copyright of ${name}\n`): void {
  const folder = `node_modules/${name}`
  write(`${folder}/package.json`, JSON.stringify({ name, version: '1.0.0', license, main: 'index.js' }))
  write(`${folder}/index.js`, `console.log('${name}')`)
  if (text !== null) write(`${folder}/LICENSE`, text)
}

/** Builds the given entry file and returns the generated licences.txt. */
async function buildNotices(input: string): Promise<string> {
  const result = (await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [workerEntry(), licences()],
    build: { write: false, rolldownOptions: { input: join(root, input) } },
  })) as Rolldown.RolldownOutput
  const file = result.output.find(({ fileName }) => fileName === 'licences.txt')
  return file?.type === 'asset' ? String(file.source) : ''
}
