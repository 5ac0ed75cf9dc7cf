// For patterns in which each request depends on one node: the owner of its key, or a node that all requests go through.
import type { Effect, RequestGroups } from '../../pattern-api/impact.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mention } from '../../text/mentions.ts'
import { causeAnd, isHarmless, isOnly, strikesOnly } from './reasons.ts'

/** "request for @shard2 or @shard4". */
export function groupByOwner<T extends TraceTypes>(ownerOf: RequestGroups<T>['keyOf']): RequestGroups<T> {
  return {
    keyOf: ownerOf,
    name: (owners) => ({
      en: `request for ${owners.map(mention).join(' or ')}`,
      fr: `requête destinée ${owners.map((owner) => `à ${mention(owner)}`).join(' ou ')}`,
    }),
  }
}

/** Blames a node that every request goes through, if it was slow or `client` could not reach it. */
export function explainSinglePath(effect: Effect, client: string, node: string): LocalizedText | undefined {
  const { moment } = effect
  if (isHarmless(effect) || moment.statusOf(client) !== 'up') return undefined
  const isSlow = isOnly(effect, 'slow') && strikesOnly(effect, node)
  if (!isSlow && moment.canTalk(client, node)) return undefined
  if (strikesOnly(effect, node) && isOnly(effect, 'crash', 'pause', 'slow', 'partition'))
    return causeAnd(effect, { en: 'every request has to go through it', fr: 'toutes les requêtes doivent y passer' })
  return causeAnd(effect, {
    en: `every request has to go through @${node}`,
    fr: `toutes les requêtes doivent passer par @${node}`,
  })
}
