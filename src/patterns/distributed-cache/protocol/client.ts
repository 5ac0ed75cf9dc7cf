// The client is the shared one (`clientReducer`). It sends each read, write or invalidation to one of the two apps.
import type { Body } from '../../../pattern-parts/roles/messages.ts'
import type { CacheTrace, ClientRequest } from './trace.ts'

export const APPS = ['app1', 'app2']

/**
 * Accepts `put price=12`, `get key=price` and `invalidate key=price*`. Add `by=app1` or `by=app2` to choose the app.
 */
export function buildRequest({ type, by, ...args }: CacheTrace['operation']): {
  to: string
  message: Body<ClientRequest>
} {
  const to = APPS.find((id) => id === by) ?? (type === 'get' ? 'app1' : 'app2')
  const [name = 'price', value = null] = Object.entries(args)[0] ?? []
  if (type === 'put') return { to, message: { type: 'change', key: name, value } }
  return { to, message: { type: type === 'get' ? 'read' : 'invalidate', key: String(value ?? name) } }
}
