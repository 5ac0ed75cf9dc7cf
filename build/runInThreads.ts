// Runs a script that draws with the app's own code. It is bundled first, because that code needs Vite.
import { basename, join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { build } from 'vite'
import { nextMessage } from '../src/cli/threads/nextMessage.ts'

/** Runs the script in one thread for each input, and resolves to the messages that they post. */
export async function runInThreads<Result>(script: string, inputs: readonly unknown[]): Promise<Result[]> {
  const root = join(import.meta.dirname, '..')
  const name = basename(script, '.ts')
  const outDir = join(root, '.cache', name)
  await build({ root, configFile: false, publicDir: false, logLevel: 'error', build: { ssr: script, outDir } })
  const threads = inputs.map((workerData) => new Worker(join(outDir, `${name}.js`), { workerData }))
  return (await Promise.all(threads.map(nextMessage))) as Result[]
}
