// Explains the failures of a client that sends each request only once, over a network that loses messages.
import type { Effect } from '../../pattern-api/impact.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { isLossy, tenseOf } from './trouble.ts'

/** `path` is the client, then the nodes that its request goes through. Returns a clause for `causeSo`. */
export function explainLostRequests(effect: Effect, path: readonly [string, ...string[]]): LocalizedText | undefined {
  const [client, ...servers] = path
  const isHit = servers.some((server, index) => isLossy(effect, path[index] as string, server))
  if (!isHit || effect.badRequests.length === 0) return undefined
  const tense = tenseOf(effect)
  return {
    en: `some requests ${tense('get', 'got')} no response, and @${client} does not retry`,
    fr: `des requêtes ${tense('restent', 'sont restées')} sans réponse, et @${client} ne réessaie pas`,
  }
}
