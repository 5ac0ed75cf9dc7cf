// The client is the shared one (`clientReducer`). It gives each deposit an idempotency key, and either reuses the key in
// its retries or generates a new one.

import type { ClientOptions } from '../../../pattern-parts/roles/client.ts'
import { type IdempotenceSettings, retryPolicyOf } from '../parameters.ts'
import { DEFAULT_AMOUNT } from './service.ts'
import type { IdempotenceTrace } from './trace.ts'

export const clientOptions: ClientOptions<IdempotenceSettings, IdempotenceTrace> = {
  // `key=none` omits the key. A `set` needs none, because it is idempotent like an HTTP PUT (RFC 9110, §9.2.2).
  buildRequest: (operation, { settings }, id, _, attempt) => {
    const generatedKey = operation.type === 'add' ? `k${id}${settings.oneKey ? '' : `.${attempt}`}` : 'none'
    const key = settings.key ? String(operation.key ?? generatedKey) : 'none'
    const request =
      operation.type === 'add'
        ? { type: operation.type, amount: operation.amount ?? DEFAULT_AMOUNT }
        : { type: operation.type, email: operation.email ?? 'b@x.fr' }
    return { to: 'service', message: key === 'none' ? request : { ...request, key } }
  },
  outcomes: { response: 'ok', conflict: 'unknown', error: 'fail' },
  timeoutMs: (settings) => settings.callTimeout,
  retryPolicy: retryPolicyOf,
}
