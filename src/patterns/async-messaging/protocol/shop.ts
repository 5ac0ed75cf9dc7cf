// The shop is the shared client (`clientReducer`). It sends each order to the queue or straight to the database, and
// may retry until the order is confirmed.
import type { ClientOptions } from '../../../pattern-parts/roles/client.ts'
import type { MessagingSettings } from '../parameters.ts'
import type { MessagingTrace } from './trace.ts'

const RETRY_DELAY_MS = 500

export const shopOptions: ClientOptions<MessagingSettings, MessagingTrace> = {
  buildRequest: (_, { variant }) => ({ to: variant === 'synchronous' ? 'db' : 'queue', message: { type: 'order' } }),
  outcomes: { stored: 'ok', accepted: 'ok', error: 'fail' },
  timeoutMs: ({ callTimeout }) => callTimeout,
  retryPolicy: ({ retry }) => ({
    maxAttempts: retry ? Number.POSITIVE_INFINITY : 1,
    backoff: { baseMs: RETRY_DELAY_MS, capMs: RETRY_DELAY_MS, jitter: 'none' },
    budget: null,
  }),
}
