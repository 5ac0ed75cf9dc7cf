import type { GatewayTrace, Request } from './trace.ts'

/** Builds the fields of a request from an operation, with defaults for those that it omits. */
export function requestFieldsOf(
  { path = '/products/1', method, user, token = 'valid' }: GatewayTrace['operation'],
  client: string,
) {
  const requestPath = String(path)
  const defaultMethod = requestPath === '/orders' ? 'POST' : 'GET'
  return {
    method: String(method ?? defaultMethod),
    path: requestPath,
    user: String(user ?? client),
    token: String(token),
  }
}

/** True for a read, which the gateway may retry automatically (RFC 9110, section 9.2.2). */
export const isSafe = ({ method }: Pick<Request, 'method'>) => method === 'GET'

/** True if the response is the same for every user, so that a shared cache may store it. */
export const isCacheable = ({ method, path }: Pick<Request, 'method' | 'path'>) =>
  method === 'GET' && serviceOf(path) === 'products'

/** Returns the target of the longest matching prefix, if any. Only whole segments match: /abc does not match /abcd. */
export function matchRoute<Target>(routes: Readonly<Record<string, Target>>, path: string): Target | undefined {
  const matches = Object.keys(routes).filter(
    (prefix) => path === prefix || path.startsWith(prefix.replace(/\/?$/, '/')),
  )
  const [first, ...others] = matches
  if (first === undefined) return undefined
  return routes[others.reduce((longest, prefix) => (prefix.length > longest.length ? prefix : longest), first)]
}

/** `/users/me/orders` goes to the order service, although `/users` also matches it. */
export const ROUTES = {
  '/users': 'users',
  '/users/me/orders': 'orders',
  '/products': 'products',
  '/orders': 'orders',
} as const

/** Returns the service for a path, ignoring its query string. */
export const serviceOf = (path: string) => matchRoute<string>(ROUTES, path.replace(/\?.*$/, ''))

/** The message type that a service accepts: the order service uses RPC, and the others use HTTP. */
export const protocolOf = (service: string | undefined) => (service === 'orders' ? 'rpc' : 'request')
