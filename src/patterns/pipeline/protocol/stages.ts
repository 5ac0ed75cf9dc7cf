// The pipeline's stages, the queue and the workers of each, and the field that each stage adds to an order.

import { ids, maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Settings } from '../../../sim/run.ts'

export const STAGES = ['address', 'price', 'invoice'] as const
export type Stage = (typeof STAGES)[number]

export const MAX_WORKERS = 3

/** An order in a message: its number (the client's `call`), and one field from each stage that it has passed. */
export type Order = { readonly call: number } & { readonly [Field in Stage]?: string }

export const queueBefore = (stage: Stage): string => `queue${STAGES.indexOf(stage) + 1}`
export const workersOf = (stage: Stage): readonly string[] => ids(stage, MAX_WORKERS)
export const stageOf = (worker: string): Stage => worker.replace(/\d+$/, '') as Stage
export const nextStage = (stage: Stage): Stage | undefined => STAGES[STAGES.indexOf(stage) + 1]

const TOWNS = ['Lyon', 'Oslo', 'Québec', 'Turin']

/** Computes each stage's field from those of the earlier stages. */
export const FIELDS: Readonly<Record<Stage, (order: Order) => string>> = {
  address: ({ call }) => TOWNS[call % TOWNS.length] as string,
  price: ({ call, address = '' }) => `${20 + (call % 5) + address.length} €`,
  invoice: ({ call, address, price }) => `${call}: ${price}, ${address}`,
}

/** How long a node waits for a response before it resends its request. */
export const resendMs = (settings: Settings): number => 1000 + 2 * maxLatencyMs(settings)
