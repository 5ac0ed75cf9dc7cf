// A `kindOf` for patterns in which a fault slows down the requests of only one client.
import type { LocalizedText } from '../../text/localizedText.ts'

/** The log keeps the kind of every request, so those of a client share one text. */
export function kindByClient(
  clients: readonly string[],
): (request: { readonly client: string }) => LocalizedText | null {
  const kinds = new Map(clients.map((id) => [id, { en: `requests from @${id}`, fr: `requêtes de @${id}` }]))
  return ({ client }) => kinds.get(client) ?? null
}
