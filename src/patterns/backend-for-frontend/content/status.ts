// The status: which types of client can load a screen, and whether it has a price.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, formatMs, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findPartialFault } from '../../../pattern-parts/status/partialFaults.ts'
import { findFatalFault, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import type { BffSettings } from '../parameters.ts'
import { backendFields } from '../protocol/backend.ts'
import { backendOf, bytesOf, DEVICES, type Device, fieldsSentTo, requestsPerScreen } from '../protocol/screens.ts'
import type { BffTrace } from '../protocol/trace.ts'

type Now = Present<unknown, BffTrace>

const BFFS = { en: 'BFFs', fr: 'BFF' }
const KINDS: Readonly<Record<string, LocalizedText>> = {
  web: { en: 'web requests', fr: 'requêtes web' },
  phone: { en: 'mobile requests', fr: 'requêtes mobiles' },
  iot: { en: 'IoT requests', fr: 'requêtes IoT' },
}
const OWN_COPY = {
  en: 'a backend uses its own copy of the pricing rule',
  fr: 'un backend utilise sa propre copie de la règle tarifaire',
}
const TOO_SLOW = { en: 'some screens take too long', fr: 'certains écrans mettent trop de temps à arriver' }

export function statusRules(settings: BffSettings, variant: string): StatusRules<unknown, BffTrace> {
  const backends = settings.oneRule ? DEVICES.map((device) => backendOf(device, variant)) : []
  return {
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls([...DEVICES, ...backends], [], offRoute(OWN_COPY)),
    kindOf: ({ client }) => KINDS[client] ?? null,
    markOf: ({ completed }) => (completed.outcome === 'ok' && completed.value === null ? 'partial' : undefined),
    status: (present) =>
      findFault(present, settings, variant) ??
      findLimit(present, settings, variant) ??
      withEveryScreen(present, variant),
  }
}

function findFault(present: Now, settings: BffSettings, variant: string): Ruling | undefined {
  const screenPath = (device: Device) => [device, backendOf(device, variant)]
  const pricePath = (device: Device) => [backendOf(device, variant), 'prices']
  const cutOff = DEVICES.filter((device) => findFatalFault(present, screenPath(device)))
  const reached = DEVICES.filter((device) => !cutOff.includes(device))
  const asking = settings.oneRule ? reached : []
  const unpriced = asking.filter((device) => findFatalFault(present, pricePath(device)))
  const noPrice = unpriced[0] && findFatalFault(present, pricePath(unpriced[0]))
  const noBackend = describeCutOff(present, cutOff, variant)
  const fails = { en: 'no screen loads', fr: 'aucun écran ne se charge' }
  if (noBackend && reached.length === 0) return explain({ level: 'stopped', cause: noBackend, effect: fails })
  if (noPrice && unpriced.length === reached.length && !settings.mayMiss) {
    const rule = { en: 'The price is a required field.', fr: 'Le prix est un champ obligatoire.' }
    return explain({ level: 'stopped', cause: noPrice, effect: fails }, rule)
  }
  const served = reached.filter((device) => minScreenMs(present, device, settings, variant) <= settings.patience)
  if (served.length === 0)
    return explain({ level: 'stopped', cause: joinClauses([noBackend, TOO_SLOW]), effect: fails })
  const screens = reached.map(screenPath)
  const prices = asking.filter((device) => !unpriced.includes(device)).map(pricePath)
  const impairment = findPartialFault(present, [...screens, ...prices], noBackend ?? noPrice)
  if (impairment) {
    const { en, fr } = formatMs(settings.priceTimeout)
    const rule = { en: `A price must arrive within ${en}.`, fr: `Un prix doit arriver en moins de ${fr}.` }
    return explain(impairment, findPartialFault(present, screens) ? undefined : rule)
  }
  if (served.length < DEVICES.length) {
    const cause = noBackend ?? TOO_SLOW
    const { en, fr } = mentionAll(served)
    const works = served.length > 1 ? 'work' : 'works'
    const [butEn, butFr] = noPrice ? [', but prices are missing', ', mais il manque des prix'] : ['', '']
    return say(
      'partly-down',
      `${cause.en}. Only ${en} still ${works}${butEn}.`,
      `${cause.fr}. L’affichage ne fonctionne plus que sur ${fr}${butFr}.`,
    )
  }
  const [en, fr] = unpriced.length < served.length ? ['some screens', 'certains écrans'] : ['screens', 'les écrans']
  const effect = settings.mayMiss
    ? {
        en: `${en} load without their price, which is optional`,
        fr: `${fr} s’affichent sans leur prix, qui est facultatif`,
      }
    : { en: `${en} fail without their price`, fr: `${fr} échouent, faute de prix` }
  return noPrice && explain({ level: 'partly-down', cause: noPrice, effect })
}

/** What the settings alone do to the screens. */
function findLimit(present: Now, settings: BffSettings, variant: string): Ruling | undefined {
  const { requestRate, rows, bandwidth, oneRule, latency, priceTimeout } = settings
  if (oneRule && 2 * latency >= priceTimeout)
    return counting({
      en: '@prices is too far away to answer in time',
      fr: '@prices est trop loin pour répondre à temps',
    })
  const perSecond = (requestRate * trafficOf(present)) / DEVICES.length
  const kilobytes = (perSecond * bytesOf(rows, fieldsSentTo('phone', variant))) / 1000
  if (kilobytes <= bandwidth) return undefined
  return say(
    'degraded',
    `@phone needs ${Math.ceil(kilobytes)} kB a second, and its network carries ${bandwidth}, so responses pile up.`,
    `@phone a besoin de ${Math.ceil(kilobytes)}\u00a0ko par seconde, et son réseau en transporte ${bandwidth}, donc les réponses s’accumulent.`,
  )
}

/** The least that a screen takes: its round trips, the price, and the transfer to a mobile device. */
function minScreenMs({ canTalk }: Now, device: Device, settings: BffSettings, variant: string): number {
  const { latency, roundTrip, priceTimeout, oneRule, rows, bandwidth } = settings
  const trips = requestsPerScreen(settings, variant)
  const priceMs = canTalk(backendOf(device, variant), 'prices') ? Math.min(2 * latency, priceTimeout) : priceTimeout
  // A kilobyte per second is a byte per millisecond.
  const transferMs = bytesOf(rows, fieldsSentTo(device, variant)) / bandwidth
  const networkMs = device === 'web' ? trips * 2 * latency : trips * roundTrip + transferMs
  return networkMs + (oneRule ? priceMs : 0)
}

function describeCutOff(present: Now, devices: readonly Device[], variant: string): LocalizedText | undefined {
  const [first] = devices
  if (!first) return undefined
  const down = devices.filter((device) => !present.isRunning(device))
  if (down.length === devices.length)
    return describeMissing(present, down, DEVICES.length, { en: 'clients', fr: 'clients' })
  const backends = devices.filter((device) => !down.includes(device)).map((device) => backendOf(device, variant))
  const backend = backendOf(first, variant)
  const isSharedAndUp = variant === 'generic' && devices.length < DEVICES.length
  if (devices.length === 1 || isSharedAndUp || present.canTalk(first, backend))
    return findFatalFault(present, [first, backend])
  return describeMissing(present, [...new Set(backends)], DEVICES.length, BFFS)
}

function withEveryScreen(present: Now, variant: string): Ruling {
  const prices = new Set(membersOf(present, 'backend').map((id) => backendFields.of(present.nodes[id]).price))
  if (prices.size > 1)
    return say(
      'degraded',
      `Each BFF has its own copy of the pricing rule, and clients see ${prices.size} different prices.`,
      `Chaque BFF a sa propre copie de la règle tarifaire, et les clients voient ${prices.size} prix différents.`,
    )
  if (!present.isRunning('prices')) return tolerating(describeOut(present, 'prices'), OWN_COPY)
  return variant === 'generic'
    ? say(
        'working',
        '@backend serves all three clients, and sends every field to each.',
        '@backend sert les trois clients, et envoie tous les champs à chacun.',
      )
    : say(
        'working',
        'Each client has its own BFF, which sends only the fields that it displays.',
        'Chaque client a son propre BFF, qui ne lui envoie que les champs qu’il affiche.',
      )
}
