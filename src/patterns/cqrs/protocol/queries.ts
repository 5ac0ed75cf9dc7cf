// A server that holds a projection: the read model, or a service that consumes events. With `placeWithCount`, it saves
// its checkpoint and its totals in one record, and so recognizes duplicates. Otherwise it applies them again.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import {
  type ServerContext,
  type ServerLogic,
  type ServerOptions,
  serverFields,
} from '../../../pattern-parts/roles/server.ts'
import { merge } from '../../../sim/merge.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { CqrsSettings } from '../parameters.ts'
import {
  applyBatch,
  NO_READ_MODELS,
  READ_MODELS_KEY,
  type ReadModel,
  type ReadModels,
  readModelRecords,
} from './readModel.ts'
import type { State } from './stream.ts'
import { type CqrsTrace, type WaitingQuery, work } from './trace.ts'

interface ReadSide {
  readonly pages: ReadModels
  readonly settings: CqrsSettings
}

const totalsOf = ({ at, orders, pieces }: ReadModel): State => ({ at, orders, pieces })

export const queriesFields = shownFields((context: ServerContext<ReadSide>) => {
  const { live, next } = context.data.pages
  return merge(totalsOf(live), { counted: live.counted, anew: next?.at ?? null, ...serverFields.show(context) })
})

const logic: ServerLogic<ReadSide, CqrsSettings, CqrsTrace> = {
  start: ({ disk, settings }: NodeInput<CqrsSettings>) => ({
    settings,
    pages: readModelRecords.read(READ_MODELS_KEY, disk[READ_MODELS_KEY]) ?? NO_READ_MODELS,
  }),
  process: (data, request) => {
    const { pages: before, settings } = data
    if (request.type !== 'apply') return { data, fields: { value: totalsOf(before.live) } }
    const result = applyBatch(before, request, settings)
    if (!result) return { data, fields: { type: 'replaced' } }
    const { model, models: pages } = result
    // Without a checkpoint of its own, the model can only confirm the batch that it has just received.
    const at = settings.placeWithCount || request.row ? model.at : request.call + (request.events?.length ?? 0)
    return {
      data: { settings, pages },
      fields: { at },
      effects: [readModelRecords.write(READ_MODELS_KEY, pages), SYNC],
    }
  },
}

/** The longest that a query waits for the client's own order, and the interval between checks, in ms. */
const MAX_WAIT_MS = 1000
const POLL_MS = 5

export const queriesServer: ServerOptions<ReadSide, CqrsSettings, CqrsTrace> = {
  responses: {
    get: ({ seen = 0 }) => ({ type: 'page', seen }),
    apply: ({ whose }) => ({ type: 'applied', whose }),
  },
  errors: { get: { type: 'failed' }, apply: { type: 'failed' } },
  durationMs: (settings, draw, request) => {
    const count = request.type === 'apply' ? (request.events?.length ?? 1) : 0
    return workMs(settings.serviceTime + settings.countTime * count, draw, settings)
  },
  logic,
  extraHandlers: (accept) => ({
    get: (context, query: WaitingQuery) => {
      const { message, from, id, fail, elapsed, since = elapsed } = query
      const { pages, settings } = context.data
      const isFreshEnough = pages.live.at >= (message.seen ?? 0)
      if (isFreshEnough || !settings.seeOwnOrders || elapsed - since > MAX_WAIT_MS) return accept(context, query)
      return { effects: [work(POLL_MS, 'get', { message, from, id, fail, since })] }
    },
  }),
}
