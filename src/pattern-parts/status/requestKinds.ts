// The kinds of request that a status counts apart. See `kindOf` in pattern-api/status.ts.
import type { LocalizedText } from '../../text/localizedText.ts'

export const READS: LocalizedText = { en: 'reads', fr: 'lectures' }
export const WRITES: LocalizedText = { en: 'writes', fr: 'écritures' }

/** For a store whose only read is `get`. */
export const readOrWrite = ({ operation }: { readonly operation: { readonly type: string } }): LocalizedText =>
  operation.type === 'get' ? READS : WRITES

/** For faults that slow down only one client. The log keeps the kind of every request, so those of a client share one text. */
export function kindByClient(
  clients: readonly string[],
): (request: { readonly client: string }) => LocalizedText | null {
  const kinds = new Map(clients.map((id) => [id, { en: `requests from @${id}`, fr: `requêtes de @${id}` }]))
  return ({ client }) => kinds.get(client) ?? null
}
