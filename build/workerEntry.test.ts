import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { build, type Rolldown } from 'vite'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { workerEntry } from './workerEntry.ts'

const root = mkdtempSync(join(tmpdir(), 'faultline-worker-'))
afterAll(() => rmSync(root, { recursive: true }))

beforeAll(() => {
  const files = {
    'page.js': `new Worker(new URL('./some.worker.ts', import.meta.url), { type: 'module' }); import('./part.ts')`,
    'some.worker.ts': `import { report } from './shared.ts'; report('entry'); self.onmessage = () => import('./part.ts')`,
    'part.ts': `import { report } from './shared.ts'; report('the part')`,
    'shared.ts': `export const report = (message) => self.postMessage(message)`,
    'circular.js': `new Worker(new URL('./circular.worker.ts', import.meta.url), { type: 'module' })`,
    'circular.worker.ts': `export const state = { count: 0 }; self.onmessage = () => import('./back.ts')`,
    'back.ts': `import { state } from './circular.worker.ts'; self.postMessage(state.count++)`,
  }
  for (const [name, source] of Object.entries(files)) writeFileSync(join(root, name), source)
})

test('code that both the page and the worker load is in the build once', async () => {
  const { output } = await buildFrom('page.js')
  const chunks = output.filter((file) => file.type === 'chunk')

  expect(chunks.filter(({ code }) => code.includes('the part'))).toHaveLength(1)
  const worker = chunks.find(({ name }) => name === 'some.worker')
  expect(chunks.find(({ name }) => name === 'page')?.code).toContain(basename(`${worker?.fileName}`))
})

test('fails the build with advice if a chunk imports the entry of the worker', async () => {
  await expect(buildFrom('circular.js')).rejects.toThrow(
    /back-.*\.js imports the worker's entry .*circular\.worker.* move/,
  )
})

function buildFrom(input: string) {
  return build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [workerEntry()],
    build: { write: false, rolldownOptions: { input: join(root, input) } },
  }) as Promise<Rolldown.RolldownOutput>
}
