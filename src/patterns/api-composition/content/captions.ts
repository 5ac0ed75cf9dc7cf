// Captions for how the parts are requested, which ones are missing, and which offer wins.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import { aboutHeldRequest } from '../../../pattern-parts/views/heldRequest.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import { formatEuros } from '../../../text/numbers.ts'
import type { CompositionSettings } from '../parameters.ts'
import {
  type CurrentRequest,
  customerNames,
  missedOffer,
  missingParts,
  type Request,
  type RequestTrace,
  requestFold,
} from '../picture/request.ts'
import { gathererOf, serviceOf } from '../protocol/composers.ts'
import { priceOf } from '../protocol/services.ts'

export function captions(settings: CompositionSettings, variant: string): Captions {
  const node = gathererOf(variant)
  const all = captionsFromFold(requestFold(settings, variant), (event, before, request) => {
    if (event.type === 'message.dropped' || event.type === 'node.crashed') return faultCaption(event, request, node)
    if (!request || request === before) return null
    if (event.type === 'operation.completed') {
      const caption = variant === 'withRules' ? describeOffer(request) : describePage(request, settings, variant)
      return caption && { node, ...caption }
    }
    if (event.type === 'message.sent' && event.message.type === 'part')
      return { node, once: 'asks', says: (FAN_OUT_TEXTS[variant] ?? TEXTS.parallel)(request.parts.length) }
    return event.type === 'message.delivered' && lateOfferCaption(request, event.t)
  })
  return aboutHeldRequest<RequestTrace>(all, settings, ({ call }) => call)
}

/** A source has crashed, or a call that the gatherer is waiting for is lost. */
function faultCaption(event: TraceEvent<RequestTrace>, request: CurrentRequest, gatherer: string): Caption | null {
  if (event.type === 'node.crashed' && event.node !== gatherer && event.node !== 'client')
    return { node: event.node, says: TEXTS.crashed(event.node) }
  if (event.type !== 'message.dropped' || event.message.type !== 'part') return null
  const isAwaited = event.message.call === request?.call && request.assembledAt === null
  return isAwaited ? { node: gatherer, once: 'lost', says: TEXTS.lost(gatherer, event.to) } : null
}

type Outcome = Omit<Caption, 'node'> | null

function describePage(request: Request, { gaps }: CompositionSettings, variant: string): Outcome {
  const { parts, outcome } = request
  const took = formatDuration(Number(request.endedAt) - request.since)
  const missing = missingParts(request)
  const names = customerNames(request)
  const arrived = parts.length - missing.length
  const missingServices = mentionAll([...new Set(missing.map(serviceOf))], 'de')
  if (outcome === 'unknown') return null
  if (outcome === 'fail')
    return {
      once: 'refused',
      explains: ['answers-in-time'],
      says: TEXTS.refused(arrived, parts.length, took, missingServices),
    }
  if (missing.length > 0 && gaps === 'hidden')
    return { once: 'gaps', explains: ['complete-or-marked'], says: TEXTS.hidden(took, missingServices) }
  if (missing.length > 0)
    return { once: `${missing.length} gaps`, says: TEXTS.partial(arrived, parts.length, took, missingServices) }
  if (names.length > 1) return { once: 'names', says: TEXTS.twoNames(names) }
  if (variant === 'sequential') return { once: 'whole', says: TEXTS.sequentialTotal(took, parts.length) }
  const last = [...parts].sort((a, b) => Number(b.arrivedAt) - Number(a.arrivedAt))[0]?.name ?? ''
  return { once: 'whole', says: TEXTS.slowest(took, serviceOf(last)) }
}

function describeOffer(request: Request): Outcome {
  const { shop, price, parts: offers } = request.value ?? {}
  if (request.outcome === 'fail' && !request.parts.some((part) => part.arrivedAt !== null && Number(priceOf(part)) > 0))
    return { once: 'no offer', says: TEXTS.noOffer }
  if (shop === undefined || price === undefined || offers === undefined) return null
  return price > 0
    ? { once: `chosen of ${offers}`, says: TEXTS.lowest(offers, shop, price) }
    : { once: 'invalid', explains: ['real-offers-win'], says: TEXTS.invalid(shop, price) }
}

/** A cheaper offer than the chosen one has arrived at `t`, after the response. */
function lateOfferCaption(request: Request, t: number): Caption | null {
  const missed = missedOffer(request)
  const chosenPrice = priceOf(request)
  if (missed?.lateAt !== t || chosenPrice === null) return null
  const price = priceOf(missed) ?? 0
  const after = formatDuration(t - (request.assembledAt ?? t))
  return { node: missed.name, once: 'missed', says: TEXTS.tooLate(missed.name, price, after, chosenPrice - price) }
}

const TEXTS = {
  sequential: (count: number): LocalizedText => ({
    en: `The composer makes ${count} calls, one after another.`,
    fr: `Le composeur fait ${count} appels, l’un après l’autre.`,
  }),
  parallel: (count: number): LocalizedText => ({
    en: `The composer makes ${count} calls in parallel.`,
    fr: `Le composeur lance ${count} appels en parallèle.`,
  }),
  offers: (count: number): LocalizedText => ({
    en: `The aggregator requests offers from ${count} shops in parallel.`,
    fr: `L’agrégateur demande une offre à ${count} vendeurs en parallèle.`,
  }),
  crashed: (source: string): LocalizedText => ({
    en: `@${source} crashes, so it can no longer answer calls.`,
    fr: `@${source} plante et ne peut plus répondre aux appels.`,
  }),
  lost: (gatherer: string, source: string): LocalizedText => ({
    en: `The call to @${source} is lost, but @${gatherer} keeps waiting.`,
    fr: `L’appel à @${source} est perdu, mais @${gatherer} attend toujours.`,
  }),
  refused: (arrived: number, total: number, took: LocalizedText, missing: LocalizedText): LocalizedText => ({
    en: `The composer has ${arrived} of ${total} parts but needs them all, so the client gets an error after ${took.en}. Nothing came from ${missing.en}.`,
    fr: `Le composeur a ${arrived} parties sur ${total} mais les exige toutes : le client reçoit une erreur après ${took.fr}, faute de réponse ${missing.fr}.`,
  }),
  hidden: (took: LocalizedText, missing: LocalizedText): LocalizedText => ({
    en: `After ${took.en}, the client gets a page that looks complete but lacks data from ${missing.en}.`,
    fr: `Après ${took.fr}, le client reçoit une page qui semble complète, mais il y manque les données ${missing.fr}.`,
  }),
  partial: (arrived: number, total: number, took: LocalizedText, missing: LocalizedText): LocalizedText => ({
    en: `After ${took.en}, the client gets a partial result with ${arrived} of ${total} parts. It reports ${missing.en} as missing.`,
    fr: `Après ${took.fr}, le client reçoit un résultat partiel (${arrived} parties sur ${total}) qui signale l’absence ${missing.fr}.`,
  }),
  twoNames: (names: readonly string[]): LocalizedText => ({
    en: `The name changed between two reads, so the page shows both ${names.join(' and ')}.`,
    fr: `Le nom a changé entre deux lectures : la page affiche à la fois ${names.join(' et ')}.`,
  }),
  sequentialTotal: (took: LocalizedText, calls: number): LocalizedText => ({
    en: `The page is complete after ${took.en}, because the latencies of the ${calls} calls add up.`,
    fr: `La page est complète après ${took.fr}, car les latences des ${calls} appels s’additionnent.`,
  }),
  slowest: (took: LocalizedText, last: string): LocalizedText => ({
    en: `The page is complete after ${took.en}. The slowest call was to @${last}.`,
    fr: `La page est complète après ${took.fr}. @${last} a été le dernier à répondre.`,
  }),
  noOffer: {
    en: 'No valid offer has arrived in time, so the aggregator returns an error.',
    fr: 'Aucune offre valide n’est arrivée à temps : l’agrégateur renvoie une erreur.',
  },
  lowest: (offers: number, shop: string, price: number): LocalizedText => ({
    en: `@${shop} has the cheapest of ${offers} offers, at ${formatEuros(price, 'en')}.`,
    fr: `Sur ${offers} offres, celle de @${shop} est la moins chère, à ${formatEuros(price, 'fr')}.`,
  }),
  invalid: (shop: string, price: number): LocalizedText => ({
    en: `@${shop} quotes ${formatEuros(price, 'en')} by mistake. Offers are not validated, so it wins.`,
    fr: `@${shop} annonce ${formatEuros(price, 'fr')} par erreur. Faute de validation, son offre l’emporte.`,
  }),
  tooLate: (shop: string, price: number, after: LocalizedText, more: number): LocalizedText => ({
    en: `@${shop} offers ${formatEuros(price, 'en')}, but ${after.en} too late, so the client pays ${formatEuros(more, 'en')} more.`,
    fr: `@${shop} propose ${formatEuros(price, 'fr')}, mais ${after.fr} trop tard : le client paie ${formatEuros(more, 'fr')} de plus.`,
  }),
}

const FAN_OUT_TEXTS: Readonly<Record<string, (count: number) => LocalizedText>> = {
  sequential: TEXTS.sequential,
  withRules: TEXTS.offers,
}
