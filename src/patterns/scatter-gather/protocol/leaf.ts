// A leaf is the shared server (`createServerRole`). It computes one part of a response, and is occasionally slow.

import { murmur3 } from '../../../pattern-parts/algorithms/murmur3.ts'
import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import type { PartRequest } from '../../../pattern-parts/roles/gatherTrace.ts'
import type { ServerOptions } from '../../../pattern-parts/roles/server.ts'
import type { ScatterGatherSettings } from '../parameters.ts'
import type { ScatterGatherTrace } from './trace.ts'

/** The service time of a part. It is occasionally much longer, because the leaf is briefly slow or the part is expensive. */
export function partMs(
  settings: Pick<ScatterGatherSettings, 'slowBy' | 'slowPercent' | 'slowTime' | 'serviceTime' | 'jitter'>,
  random: number,
  { call, part }: PartRequest,
): number {
  // `random` already determines the normal service time, so derive a second number. An expensive part is slow on every leaf.
  const second = settings.slowBy === 'part' ? murmur3(`${call} ${part}`) : Math.imul(random, 0x9e3779b1) >>> 0
  const chance = (100 * second) / 0x1_0000_0000
  return chance < settings.slowPercent ? settings.slowTime : workMs(settings.serviceTime, random, settings)
}

export const leafOptions: ServerOptions<unknown, ScatterGatherSettings, ScatterGatherTrace> = {
  responses: { part: ({ part }) => ({ type: 'result', part }) },
  errors: { part: ({ part }) => ({ type: 'error', part }) },
  durationMs: partMs,
}
