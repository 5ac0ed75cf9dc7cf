// The client is the shared one (`clientReducer`). It requests the page from the composer, or an offer from the aggregator.

import type { ClientOptions } from '../../../pattern-parts/roles/client.ts'
import { clientTimeoutMs } from '../../../pattern-parts/roles/partialResults.ts'
import type { CompositionSettings } from '../parameters.ts'
import { gathererOf } from './composers.ts'
import type { CompositionTrace } from './trace.ts'

/** The client's timeout allows for the slowest link, which may be its own. */
export const responseTimeoutMs = (settings: CompositionSettings) =>
  clientTimeoutMs({ ...settings, latency: Math.max(settings.latency, settings.readerLatency) })

export const clientOptions: ClientOptions<CompositionSettings, CompositionTrace> = {
  buildRequest: (_, { variant }) => ({ to: gathererOf(variant), message: { type: 'request' } }),
  timeoutMs: responseTimeoutMs,
}
