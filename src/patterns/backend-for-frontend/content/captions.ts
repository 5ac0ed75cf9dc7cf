// Explains what the mobile app receives and how long it waits, and why a price is missing or inconsistent.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatEuros } from '../../../text/numbers.ts'
import { withDecimalComma } from '../../../text/punctuation.ts'
import type { BffSettings } from '../parameters.ts'
import { bytesOf, FIELDS, fieldsSentTo, requestsPerScreen, shownBy } from '../protocol/screens.ts'
import type { BffTrace } from '../protocol/trace.ts'

interface ShownPrice {
  readonly device: string
  readonly price: number
}

export function captions(settings: BffSettings, variant: string): Captions {
  return combineCaptions(
    stalePriceCaptions(settings),
    loadTimeCaptions(requestsPerScreen(settings, variant)),
    eventCaptions<BffTrace>((event) => event.type === 'message.sent' && replyCaption(event, settings, variant)),
  )
}

/** When each screen that the mobile app is loading was opened (µs). */
const openScreens: TraceFold<SortedMap<number>> = {
  start: SortedMap.EMPTY,
  next(openedAt, event) {
    if (event.type === 'operation.invoked' && event.client === 'phone') return openedAt.set(event.id, event.t)
    return event.type === 'operation.completed' ? openedAt.delete(event.id) : openedAt
  },
}

function loadTimeCaptions(trips: number): Captions {
  return captionsFromFold(openScreens, (event, openedAt) => {
    if (event.type !== 'operation.completed' || event.outcome !== 'ok' || event.client !== 'phone') return null
    const took = formatDuration(event.t - (openedAt.get(event.id) ?? event.t))
    const says = trips === 1 ? TEXTS.oneRoundTrip(took) : TEXTS.roundTrips(took, trips)
    return { node: 'phone', once: 'loaded', says }
  })
}

function priceShownBy(event: TraceEvent<BffTrace>): ShownPrice | null {
  return event.type === 'operation.completed' && event.value !== null
    ? { device: event.client, price: event.value }
    : null
}

const lowestPrice: TraceFold<ShownPrice | null, BffTrace> = {
  start: null,
  next(lowest, event) {
    const shown = priceShownBy(event)
    return shown && (!lowest || shown.price < lowest.price) ? shown : lowest
  },
}

/** Prices only go down, so a screen that shows a higher one than an earlier screen is stale. */
function stalePriceCaptions({ oneRule }: BffSettings): Captions {
  return captionsFromFold(lowestPrice, (event, lowest) => {
    const shown = priceShownBy(event)
    if (oneRule || !shown || !lowest || shown.price <= lowest.price) return null
    return { node: shown.device, once: 'prices', says: TEXTS.twoPrices(shown, lowest), explains: ['one-price'] }
  })
}

/** The numbers cover all the responses of a screen. */
function replyCaption(
  { from: node, to, message }: MessageSent<BffTrace>,
  settings: BffSettings,
  variant: string,
): Caption | null {
  if (message.type === 'error')
    return message.missing === 'price'
      ? { node, once: 'required', says: TEXTS.priceRequired(node), explains: ['others-unharmed'] }
      : null
  if (message.type !== 'response') return null
  if (message.price === null && message.answer === requestsPerScreen(settings, variant))
    return { node, once: 'omitted', says: TEXTS.priceOmitted(node) }
  if (to === 'web' && variant === 'generic') return { node, once: 'web', says: TEXTS.everyField }
  if (to !== 'phone') return null
  const sent = fieldsSentTo(to, variant)
  const shown = shownBy(to).length
  const kB = bytesOf(settings.rows, sent) / 1000
  return shown < sent
    ? { node, once: 'sent', says: TEXTS.overFetching(kB, sent, shown), explains: ['only-what-the-screen-needs'] }
    : { node, once: 'sent', says: TEXTS.tailored(kB, sent) }
}

const TEXTS = {
  everyField: {
    en: `Each product has ${FIELDS} fields, and the web app shows them all.`,
    fr: `Chaque produit compte ${FIELDS} champs, et l’appli Web les affiche tous.`,
  },
  overFetching: (kB: number, sent: number, shown: number): LocalizedText => ({
    en: `The backend sends all ${sent} fields of each product, ${kB} kB in total, but the mobile app shows only ${shown}.`,
    fr: `Le backend envoie les ${sent} champs de chaque produit, soit ${withDecimalComma(kB)} ko, mais l’appli mobile n’en affiche que ${shown}.`,
  }),
  tailored: (kB: number, fields: number): LocalizedText => ({
    en: `@bffPhone sends only the ${fields} fields that the app shows, ${kB} kB in total.`,
    fr: `@bffPhone n’envoie que les ${fields} champs affichés par l’appli, soit ${withDecimalComma(kB)} ko.`,
  }),
  oneRoundTrip: ({ en, fr }: LocalizedText): LocalizedText => ({
    en: `The mobile app loaded its screen in ${en}, with a single round trip.`,
    fr: `L’appli mobile a chargé son écran en ${fr}, avec un seul aller-retour.`,
  }),
  roundTrips: ({ en, fr }: LocalizedText, count: number): LocalizedText => ({
    en: `The mobile app needed ${count} round trips, so its screen took ${en} to load.`,
    fr: `Il a fallu ${count} allers-retours à l’appli mobile : son écran a mis ${fr} à se charger.`,
  }),
  twoPrices: (stale: ShownPrice, fresh: ShownPrice): LocalizedText => ({
    en: `@${stale.device} shows ${formatEuros(stale.price, 'en')} but @${fresh.device} shows ${formatEuros(fresh.price, 'en')}, because their BFFs have different pricing rules.`,
    fr: `@${stale.device} affiche ${formatEuros(stale.price, 'fr')} et @${fresh.device} ${formatEuros(fresh.price, 'fr')}, car leurs BFF ne calculent pas le prix de la même façon.`,
  }),
  priceOmitted: (backend: string): LocalizedText => ({
    en: `@${backend} could not get the price, so it sends the other fields without it.`,
    fr: `@${backend} n’a pas obtenu le prix : il envoie quand même les autres champs.`,
  }),
  priceRequired: (backend: string): LocalizedText => ({
    en: `@${backend} could not get the price, which is a required field, so the whole request fails.`,
    fr: `@${backend} n’a pas obtenu le prix, qui est un champ obligatoire : toute la requête échoue.`,
  }),
}
