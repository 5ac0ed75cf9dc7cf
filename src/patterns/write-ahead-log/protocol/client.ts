// The client is the shared one (`clientReducer`). It turns each operation into a read, or into a change (changes.ts).

import type { ClientOptions } from '../../../pattern-parts/roles/client.ts'
import type { WalSettings } from '../parameters.ts'
import type { WalTrace } from './trace.ts'

/** The log record of each operation. */
const CHANGES: Readonly<Record<'put' | 'add' | 'delete', (key: string, value: string) => string>> = {
  put: (key, value) => `${key}=${value}`,
  add: (key, value) => `${key}+=${value}`,
  delete: (key) => `!${key}`,
}

export const clientOptions: ClientOptions<WalSettings, WalTrace> = {
  buildRequest: ({ type, key = 'x', value = null }) => ({
    to: 'store',
    message:
      type === 'get' ? { type: 'read', key } : { type: 'write', change: CHANGES[type](String(key), String(value)) },
  }),
  outcomes: { saved: 'ok', value: 'ok', error: 'fail' },
  timeoutMs: () => 1000,
}
