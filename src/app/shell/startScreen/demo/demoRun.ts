// The run on the start page: a load balancer and three servers, with health checks quick enough to watch.

import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { situationRun } from '../../../../pattern-api/initialRuns.ts'
import type { Clip } from '../../../../runs/figures/clip.ts'
import type { RunSnapshot } from '../../../../sim/replay/runSnapshot.ts'
import type { Run } from '../../../../sim/run.ts'
import { US_PER_MS } from '../../../../sim/time.ts'

export const SERVERS = ['s1', 's2', 's3'] as const
export const HIDDEN_PARTS = ['waiting', 'failures', ...SERVERS.map((server) => `share-${server}`)]

/** By this time, requests are everywhere in the picture. */
export const START_MS = 1500
/** The times after a crash by which the server has been removed, at which it restarts, and by which it is back. */
export const AFTER_CRASH_MS = { removed: 1500, restart: 2000, recovered: 3200 } as const
/** How long the run goes on after its last crash. */
const CALM_MS = 15_000

export interface Crash {
  readonly server: string
  readonly atMs: number
}

/** The clip goes on from the last crash. Its still shows the system once the load balancer has reacted. */
export function demoClip(pattern: Pattern, crashes: readonly Crash[]): Clip {
  const run = demoRun(pattern, crashes)
  const crash = crashes.at(-1)
  const fromMs = crash?.atMs ?? START_MS
  const stillMs = fromMs + (crash ? AFTER_CRASH_MS.removed : 0)
  return {
    pattern,
    run,
    fromUs: fromMs * US_PER_MS,
    toUs: run.until,
    stillUs: stillMs * US_PER_MS,
    speed: 0.3,
    loops: !crash,
  }
}

function demoRun(pattern: Pattern, crashes: readonly Crash[]): Run {
  return situationRun(pattern, {
    id: 'start-page',
    title: pattern.card.title,
    summary: pattern.card.summary,
    variant: 'roundRobin',
    parameters: {
      servers: SERVERS.length,
      workers: 4,
      serviceTime: 150,
      requestRate: 18,
      arrivals: 'regular',
      latency: 100,
      jitter: 0,
      checkInterval: 400,
      checkTimeout: 300,
      unhealthyThreshold: 2,
    },
    seed: 1,
    untilMs: (crashes.at(-1)?.atMs ?? START_MS) + CALM_MS,
    interventions: crashes.flatMap(({ server, atMs }) => [
      `crash ${server} at ${atMs}ms`,
      `restart ${server} at ${atMs + AFTER_CRASH_MS.restart}ms`,
    ]),
  })
}

export type DemoPhase = 'healthy' | 'crashed' | 'removed' | 'allDown' | 'restarted' | 'recovered'

/** Reads from the run what has become of the server that was crashed last. */
export function phaseOf({ nodes }: RunSnapshot, crash: Crash | undefined): DemoPhase {
  if (!crash) return 'healthy'
  if (SERVERS.every((server) => nodes[server]?.status === 'crashed')) return 'allDown'
  const isRemoved = ((nodes.balancer?.context.down ?? []) as string[]).includes(crash.server)
  if (nodes[crash.server]?.status === 'crashed') return isRemoved ? 'removed' : 'crashed'
  return isRemoved ? 'restarted' : 'recovered'
}
