// The client is the shared one (`clientReducer`). With idempotency keys on, all attempts of a request share one key.
// The rules for backoff, jitter and retry budgets are in retryPolicy.ts.
import type { ClientOptions } from '../../../pattern-parts/roles/client.ts'
import { type RetrySettings, retryPolicyOf } from '../parameters.ts'
import type { RetryTrace } from './trace.ts'

export const clientOptions: ClientOptions<RetrySettings, RetryTrace> = {
  buildRequest: (_, { id: client, settings }, id) => ({
    to: 'service',
    message: { type: 'request', ...(settings.idempotencyKey && { key: `${client}-${id}` }) },
  }),
  timeoutMs: (settings) => settings.callTimeout,
  retryPolicy: retryPolicyOf,
}
