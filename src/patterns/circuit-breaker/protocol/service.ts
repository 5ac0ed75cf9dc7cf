// The service is the shared server (`createServerRole`), with a queue proportional to its number of workers.
import { sampleDurationMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { type ServerContext, type ServerOptions, serverFields } from '../../../pattern-parts/roles/server.ts'
import type { BreakerSettings } from '../parameters.ts'
import type { BreakerTrace } from './trace.ts'

export const QUEUE_PER_WORKER = 4

export const maxServiceTimeMs = ({ serviceTime }: BreakerSettings) => sampleDurationMs(serviceTime, 0xffff_ffff)

/** Upper bound on the time to finish the work in progress and a full queue, in ms. */
export const maxDrainMs = (settings: BreakerSettings) => Math.ceil((1 + QUEUE_PER_WORKER) * maxServiceTimeMs(settings))

const response = { type: 'response' } as const
const error = { type: 'error', why: 'error' } as const

export const serviceOptions: ServerOptions<unknown, BreakerSettings, BreakerTrace> = {
  id: 'service',
  responses: { request: response, probe: response },
  errors: { request: error, probe: error },
  workers: ({ serviceWorkers }) => serviceWorkers,
  queueSize: ({ serviceWorkers }) => serviceWorkers * QUEUE_PER_WORKER,
  durationMs: ({ serviceTime }, random) => sampleDurationMs(serviceTime, random),
}

export const serviceFields = shownFields((context: ServerContext<unknown, BreakerSettings>) => {
  const { working, queue } = serverFields.show(context)
  return { working, workers: context.settings.serviceWorkers, queue }
})
