// Explains the first request that is routed, the first cache hit, the first response with each error status, the first
// request that misses a gateway, and a bot that keeps being rejected.

import type { Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { isRequestToService } from '../claims/calls.ts'
import type { GatewaySettings } from '../parameters.ts'
import { CLIENTS, isGateway } from '../protocol/nodes.ts'
import { type GatewayTrace, isCacheHit, statusOf } from '../protocol/trace.ts'

/** After this many 429 responses, the bot is clearly flooding the API. */
const FLOOD_REJECTIONS = 50

export function captions(settings: GatewaySettings): Captions {
  return combineCaptions(floodCaptions, responseCaptions(settings), requestCaptions)
}

const requestCaptions = eventCaptions<GatewayTrace>((event) => {
  if (event.type === 'message.dropped' && CLIENTS.includes(event.from) && isGateway(event.to))
    return { node: event.to, once: 'unreachable', says: UNREACHABLE, explains: ['answers'] }
  const isRouted = event.type === 'message.sent' && isGateway(event.from) && isRequestToService(event)
  return isRouted && { node: event.from, once: 'routed', says: ROUTED }
})

function responseCaptions({ callTimeout }: GatewaySettings): Captions {
  const texts = textsByStatus(formatDuration(callTimeout * US_PER_MS))
  return eventCaptions<GatewayTrace>((event) => {
    if (event.type !== 'message.sent') return null
    const key = isCacheHit(event.message) ? 'cached' : String(statusOf(event.message))
    const says = texts[key]
    return says && { node: event.from, once: key, says }
  })
}

const botRejections: TraceFold<number, GatewayTrace> = {
  start: 0,
  next: (count, event) =>
    event.type === 'message.sent' && isGateway(event.from) && event.to === 'bot' && statusOf(event.message) === 429
      ? count + 1
      : count,
}

const floodCaptions = captionsFromFold(
  botRejections,
  (event, before, after) =>
    event.type === 'message.sent' && before < after && after === FLOOD_REJECTIONS && { node: event.from, says: FLOOD },
)

const ROUTED: LocalizedText = {
  en: 'A valid request passes every filter.',
  fr: 'Une requête valide franchit tous les filtres.',
}

const FLOOD: LocalizedText = {
  en: `The gateway has rejected ${FLOOD_REJECTIONS} of the bot’s requests before they could reach a service.`,
  fr: `La passerelle a rejeté ${FLOOD_REJECTIONS} requêtes du bot avant qu’elles n’atteignent un service.`,
}

const UNREACHABLE: LocalizedText = {
  en: 'This request never reached the gateway, so its client gets no response, not even an error.',
  fr: 'Cette requête n’a pas atteint la passerelle : son client ne reçoit aucune réponse, pas même une erreur.',
}

const textsByStatus = (timeout: LocalizedText): Readonly<Record<string, LocalizedText>> => ({
  401: {
    en: 'A request without a valid token gets 401 Unauthorized.',
    fr: 'Sans jeton valide, la requête reçoit 401 Unauthorized.',
  },
  404: {
    en: 'No route matches this path, so the request is rejected with 404 Not Found.',
    fr: 'Aucune route ne correspond à ce chemin : la requête est rejetée avec le code 404 Not Found.',
  },
  429: {
    en: 'A user over the limit gets 429 Too Many Requests.',
    fr: 'Hors quota, l’utilisateur reçoit 429 Too Many Requests.',
  },
  cached: {
    en: 'The cache responds, so no service is called.',
    fr: 'Le cache répond, sans appeler le service.',
  },
  502: {
    en: 'The service’s response is invalid, so the client gets 502 Bad Gateway.',
    fr: 'La réponse du service est invalide : le client reçoit l’erreur 502 Bad Gateway.',
  },
  503: {
    en: 'No instance of the service can take the request, so the client gets 503 Service Unavailable.',
    fr: 'Aucune instance du service ne peut accepter la requête : le client reçoit l’erreur 503 Service Unavailable.',
  },
  504: {
    en: `The service has not responded within ${timeout.en}, so the client gets 504 Gateway Timeout. The work may still complete.`,
    fr: `Le service n’a pas répondu en ${timeout.fr} : le client reçoit l’erreur 504 Gateway Timeout. Le traitement peut encore aboutir.`,
  },
})
