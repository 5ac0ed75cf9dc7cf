// Runs a script that draws with the app's own code. It is bundled first, because that code needs Vite.
import { basename, join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { build } from 'vite'
import { nextMessage } from '../src/cli/threads/nextMessage.ts'

/** Resolves to the message that the script posts. */
export async function runInThread<Result>(script: string, workerData?: unknown): Promise<Result> {
  const root = join(import.meta.dirname, '..')
  const name = basename(script, '.ts')
  const outDir = join(root, '.cache', name)
  await build({ root, configFile: false, publicDir: false, logLevel: 'error', build: { ssr: script, outDir } })
  // The bundle needs no TypeScript loader.
  return (await nextMessage(new Worker(join(outDir, `${name}.js`), { workerData, execArgv: [] }))) as Result
}
