// An hour of three runs, simulated and taken in as worker and page do: how much the heap grows after the first million
// trace events, and how long it takes until a moment long past is there again. In minutes: BENCH_MINUTES, else 60.
import { join } from 'node:path'
import type { Settings } from '../../src/sim/run.ts'
import { importBuilt } from '../tools/built.ts'
import type { Measured } from './run.ts'

const UNTIL = Number(process.env.BENCH_MINUTES ?? 60) * 60_000_000

// Each makes more trace events than a page holds.
const scenes: readonly { readonly id: string; readonly parameters: Settings }[] = [
  { id: 'circuit-breaker', parameters: { requestRate: 80 } },
  { id: 'quorum-store', parameters: { requestRate: 12 } },
  { id: 'partitioned-log', parameters: {} },
]

export async function measure(): Promise<Measured> {
  const { measureScene } = await importBuilt<typeof import('./longRun/scene.ts')>(
    join(import.meta.dirname, 'longRun/scene.ts'),
  )
  const table: object[] = []
  for (const { id, parameters } of scenes) table.push(await measureScene(id, parameters, UNTIL))
  return { name: `A run of ${UNTIL / 60_000_000} minutes`, table }
}
