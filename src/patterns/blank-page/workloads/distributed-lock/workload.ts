// Clients compete for one lock, which has no lease: its holder keeps it until it releases it.
import { takesNumber } from '../../../../pattern-parts/takesNumber.ts'
import type { Workload } from '../workload.ts'
import { captions } from './captions.ts'
import { claims } from './claims.ts'
import { client } from './client.ts'

const HOLD_MAX_MS = 600_000

export const distributedLock: Workload = {
  variant: {
    id: 'distributed-lock',
    title: { en: 'Distributed lock', fr: 'Verrou distribué' },
    summary: {
      en: 'Clients ask for a lock, which only one of them may hold at a time.',
      fr: 'Les clients demandent un verrou, qu’un seul d’entre eux peut détenir à la fois.',
    },
    defaults: { requestRate: 2 },
  },
  operations: {
    acquire: {
      arguments: 'named',
      title: { en: 'Take the lock', fr: 'Prendre le verrou' },
      labels: { hold: { en: 'for {value} ms', fr: 'pendant {value} ms' } },
      example: { hold: 500 },
      check: takesNumber({ name: 'hold', min: 1, max: HOLD_MAX_MS }),
    },
  },
  nextOperation: (random) => ({ type: 'acquire', hold: 50 * random.int(4, 8) }),
  clientsTakeTurns: true,
  claims,
  client,
  captions: () => captions,
}
