// Draws the stills of the lessons' figures in a thread of their own, while the page is being bundled.
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { build } from 'vite'
import { nextMessage } from '../../src/cli/threads/nextMessage.ts'
import type { LocalizedText } from '../../src/text/localizedText.ts'

/** The SVG of each figure, in order, by the id of its lesson. */
export type Stills = Record<string, readonly LocalizedText[]>

export async function drawStills(): Promise<Stills> {
  const root = join(import.meta.dirname, '../..')
  const outDir = join(root, '.cache/stills')
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: { ssr: join(import.meta.dirname, 'stills.worker.ts'), outDir },
  })
  // The bundle needs no TypeScript loader.
  return (await nextMessage(new Worker(join(outDir, 'stills.worker.js'), { execArgv: [] }))) as Stills
}
