// Captions for registration, eviction and self-preservation.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import type { RegistrySettings } from '../parameters.ts'
import { callerFields } from '../protocol/caller.ts'
import type { RegistryTrace } from '../protocol/trace.ts'
import {
  cutOffInstances,
  evictedBy,
  forgottenBy,
  type Listing,
  listing,
  newcomers,
  type RenewalCount,
  renewalCount,
} from './folds.ts'

type Event = TraceEvent<RegistryTrace>

export function captions(settings: RegistrySettings): Captions {
  const listingCaptions = captionsFromFold(listing, (event, before) => [
    ...departureCaptions(event, before),
    ...expiryCaptions(event, before, settings),
    ...evictionCaptions(event, before, settings),
  ])
  return combineCaptions(listingCaptions, preservationCaptions, newcomerCaptions, cutCaptions)
}

/** An instance deregisters, or crashes while it is listed. */
function departureCaptions(event: Event, { listed }: Listing): Caption[] {
  if (event.type === 'message.delivered' && event.message.type === 'cancel')
    return [{ node: event.from, says: TEXTS.deregistered(event.from) }]
  if (event.type === 'node.crashed' && listed.includes(event.node))
    return [{ node: event.node, says: TEXTS.crashed(event.node) }]
  const isLostRequest =
    event.type === 'message.dropped' && event.reason === 'crashed' && event.message.type === 'request'
  return isLostRequest && listed.includes(event.to)
    ? [{ node: event.to, once: `lost ${event.to}`, says: TEXTS.lost(event.to) }]
    : []
}

/** A caller receives a list that omits a registered instance, because its lease has expired. */
function expiryCaptions(event: Event, { listed, lastSeen }: Listing, { lease }: RegistrySettings): Caption[] {
  const { knows } = callerFields.changedBy(event)
  const omitted = knows && knows.length > 1 ? listed.find((id) => !knows.includes(id)) : undefined
  // A server that registered while the list was on its way is missing from it too.
  if (omitted === undefined || event.t - (lastSeen[omitted] ?? 0) < lease * US_PER_MS) return []
  return [{ node: 'registry', once: `expired ${omitted}`, says: TEXTS.expired(omitted) }]
}

/** The registry evicts instances, and the caller later drops them too. */
function evictionCaptions(event: Event, before: Listing, { rules }: RegistrySettings): Caption[] {
  if (event.type !== 'node.context') return []
  const { node, t } = event
  const evicted = evictedBy(event, before)
  const [first] = evicted
  if (first) {
    const silence = formatDuration(t - (before.lastSeen[first] ?? 0))
    return [{ node, explains: ['requests-succeed'], says: TEXTS.evicted(mentionAll(evicted), silence) }]
  }
  const forgotten = forgottenBy(event, before)
  return forgotten.length > 0 && rules === 'eureka'
    ? [{ node, says: TEXTS.refreshed(node, mentionAll(forgotten)) }]
    : []
}

const preservationCaptions = captionsFromFold(renewalCount, (event, { newState }, count) => {
  if (event.type !== 'node.context' || event.node !== 'registry') return null
  if (newState === 'preserving')
    return { node: 'registry', explains: ['no-call-to-the-long-dead'], says: TEXTS.preserving(count) }
  return newState === 'watching' && { node: 'registry', says: TEXTS.watching }
})

/** A new instance appears in a list, and then receives its first request. */
const newcomerCaptions = captionsFromFold(newcomers, (event, joinedAt) => {
  if (event.type !== 'message.sent') return null
  const { message, from, to, t } = event
  if (message.type === 'servers') {
    const id = Object.keys(joinedAt).find((newcomer) => message.servers.includes(newcomer))
    return id !== undefined && { node: from, once: `listed ${id}`, says: TEXTS.listed(to, id) }
  }
  const since = message.type === 'request' ? joinedAt[to] : undefined
  return since !== undefined && { node: from, says: TEXTS.discovered(to, formatDuration(t - since)) }
})

const cutCaptions = captionsFromFold(
  cutOffInstances,
  (_, before, cut) => cut !== before && { node: 'registry', says: TEXTS.cutOff(mentionAll(cut, 'de')) },
)

const TEXTS = {
  crashed: (node: string): LocalizedText => ({
    en: `@${node} crashes. Without heartbeats, its lease runs down.`,
    fr: `@${node} plante. Faute de heartbeats, son bail s’épuise.`,
  }),
  listed: (caller: string, node: string): LocalizedText => ({
    en: `The registry sends @${caller} its list, which now includes @${node}.`,
    fr: `Le registre envoie à @${caller} sa liste, où figure désormais @${node}.`,
  }),
  refreshed: (caller: string, nodes: LocalizedText): LocalizedText => ({
    en: `@${caller} receives the new list, and stops calling ${nodes.en}.`,
    fr: `@${caller} reçoit la nouvelle liste et n’appelle plus ${nodes.fr}.`,
  }),
  cutOff: (nodes: LocalizedText): LocalizedText => ({
    en: `The registry is cut off from ${nodes.en}, so those heartbeats no longer arrive.`,
    fr: `Le registre est coupé ${nodes.fr} : il ne reçoit plus les heartbeats correspondants.`,
  }),
  deregistered: (node: string): LocalizedText => ({
    en: `@${node} deregisters and leaves the list immediately. Callers keep using it until they refresh their cache.`,
    fr: `@${node} se désenregistre et quitte aussitôt la liste. Les appelants l’utilisent encore jusqu’au rafraîchissement de leur cache.`,
  }),
  expired: (node: string): LocalizedText => ({
    en: `The lease of @${node} has expired, so lookups no longer return it.`,
    fr: `Le bail de @${node} a expiré : le registre ne la renvoie plus aux appelants.`,
  }),
  discovered: (node: string, after: LocalizedText): LocalizedText => ({
    en: `@${node} has been discovered. It receives its first request ${after.en} after starting.`,
    fr: `@${node} a été découverte. Elle reçoit sa première requête ${after.fr} après son démarrage.`,
  }),
  lost: (node: string): LocalizedText => ({
    en: `@${node} is down but still registered, so this request is lost.`,
    fr: `@${node} est en panne mais toujours enregistrée : cette requête est perdue.`,
  }),
  evicted: (nodes: LocalizedText, silent: LocalizedText): LocalizedText => ({
    en: `The registry evicts ${nodes.en} after ${silent.en} without a heartbeat.`,
    fr: `Le registre évince ${nodes.fr} après ${silent.fr} sans heartbeat.`,
  }),
  preserving: ({ renewals, threshold }: RenewalCount): LocalizedText => ({
    en: `The registry counted ${renewals} heartbeats and needs more than ${threshold}. It suspects the network, enters self-preservation and stops evicting.`,
    fr: `Le registre a compté ${renewals} heartbeats, or il en faut plus de ${threshold}. Il soupçonne le réseau, passe en autopréservation et suspend les évictions.`,
  }),
  watching: {
    en: 'Enough heartbeats are arriving again, so the registry leaves self-preservation and resumes evictions.',
    fr: 'Les heartbeats sont de nouveau assez nombreux : le registre quitte l’autopréservation et reprend les évictions.',
  },
}
