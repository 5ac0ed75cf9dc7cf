// The status: which types of client can load a screen, and whether it has a price.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, say } from '../../../pattern-parts/status/say.ts'
import {
  findTrouble,
  isFatal,
  NEAR_CAPACITY,
  ROUTE_FAULTS,
  type Trouble,
  worstOf,
} from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { joinPhrases } from '../../../text/sentences.ts'
import type { BffSettings } from '../parameters.ts'
import { backendFields } from '../protocol/backend.ts'
import { backendOf, bytesOf, DEVICES, type Device, fieldsSentTo, requestsPerScreen } from '../protocol/screens.ts'
import type { BffTrace } from '../protocol/trace.ts'

type Now = Present<unknown, BffTrace>

const BFFS = { en: 'BFFs', fr: 'BFF' }

export function statusRules(settings: BffSettings, variant: string): StatusRules<unknown, BffTrace> {
  return {
    examines: ROUTE_FAULTS,
    markOf: ({ completed }) => (completed.outcome === 'ok' && completed.value === null ? 'partial' : undefined),
    status: (present) => statusOf(present, settings, variant),
  }
}

function statusOf(present: Now, settings: BffSettings, variant: string): Status {
  const { serviceTime: workMs, priceTimeout, patience } = settings
  const perSecond = (settings.requestRate * trafficOf(present)) / DEVICES.length
  const screenTrouble = (from: Device) => {
    const stops = [{ id: backendOf(from, variant), workMs }]
    const extraMs = extraMsOf(present, from, settings, variant)
    return findTrouble(present, { from, stops, perSecond, timeoutMs: patience, extraMs, settings })
  }
  const priceTrouble = (device: Device) => {
    const route = { stops: [{ id: 'prices', workMs }], perSecond, timeoutMs: priceTimeout, settings }
    return settings.oneRule ? findTrouble(present, { ...route, from: backendOf(device, variant) }) : undefined
  }
  const served = DEVICES.filter((device) => !isFatal(screenTrouble(device)))
  const blank = DEVICES.filter((device) => !served.includes(device))
  const unpriced = served.filter((device) => isFatal(priceTrouble(device)))
  const noPrice = unpriced[0] && (priceTrouble(unpriced[0]) as Trouble).cause
  const noScreen = blank[0] && describeBlank(present, blank, screenTrouble(blank[0]) as Trouble, variant)
  const fails = { en: 'no screen loads', fr: 'aucun écran ne se charge' }
  if (noScreen && served.length === 0) return explain({ level: 'stopped', cause: noScreen, effect: fails })
  if (noPrice && unpriced.length === served.length && !settings.mayMiss) {
    const rule = { en: 'The price is a required field.', fr: 'Le prix est un champ obligatoire.' }
    return explain({ level: 'stopped', cause: noPrice, effect: fails }, rule)
  }
  if (noScreen) {
    const { en, fr } = joinPhrases(served.map((device) => ({ en: `@${device}`, fr: `@${device}` })))
    const works = served.length > 1 ? 'work' : 'works'
    const [butEn, butFr] = noPrice ? [', but prices are missing', ', mais il manque des prix'] : ['', '']
    return say(
      'partly-down',
      `${noScreen.en}. Only ${en} still ${works}${butEn}.`,
      `${noScreen.fr}. L’affichage ne fonctionne plus que sur ${fr}${butFr}.`,
    )
  }
  if (noPrice) {
    const [en, fr] = unpriced.length < served.length ? ['some screens', 'certains écrans'] : ['screens', 'les écrans']
    const effect = settings.mayMiss
      ? {
          en: `${en} load without their price, which is optional`,
          fr: `${fr} s’affichent sans leur prix, qui est facultatif`,
        }
      : { en: `${en} fail without their price`, fr: `${fr} échouent, faute de prix` }
    return explain({ level: 'partly-down', cause: noPrice, effect })
  }
  const trouble = worstOf([...DEVICES.map(screenTrouble), ...DEVICES.map(priceTrouble)])
  if (trouble) return explain(trouble)
  const kilobytes = (perSecond * bytesOf(settings.rows, fieldsSentTo('phone', variant))) / 1000
  if (kilobytes > NEAR_CAPACITY * settings.bandwidth)
    return say(
      'degraded',
      `@phone needs ${Math.ceil(kilobytes)} kB a second, and its network carries ${settings.bandwidth}, so responses pile up.`,
      `@phone a besoin de ${Math.ceil(kilobytes)}\u00a0ko par seconde, et son réseau en transporte ${settings.bandwidth}, donc les réponses s’accumulent.`,
    )
  return withEveryScreen(present, variant)
}

/** What a screen takes besides one round trip: the other resources, the price, and the transfer to a mobile device. */
function extraMsOf({ canTalk }: Now, device: Device, settings: BffSettings, variant: string): number {
  const { latency, roundTrip, priceTimeout, oneRule, rows, bandwidth } = settings
  const furtherTrips = requestsPerScreen(settings, variant) - 1
  const priceMs = canTalk(backendOf(device, variant), 'prices') ? Math.min(2 * latency, priceTimeout) : priceTimeout
  // A kilobyte per second is a byte per millisecond.
  const transferMs = bytesOf(rows, fieldsSentTo(device, variant)) / bandwidth
  const networkMs = device === 'web' ? furtherTrips * 2 * latency : furtherTrips * roundTrip + transferMs
  return networkMs + (oneRule ? priceMs : 0)
}

function describeBlank(present: Now, blank: readonly Device[], first: Trouble, variant: string): LocalizedText {
  if (first.symptom === 'tooSlow' && Object.keys(present.faults.slow).length + present.faults.delays.length === 0)
    return { en: 'some screens take too long', fr: 'certains écrans mettent trop de temps à arriver' }
  const isSharedAndUp = variant === 'generic' && blank.length < DEVICES.length
  if (blank.length === 1 || first.symptom !== 'broken' || isSharedAndUp) return first.cause
  const down = blank.filter((device) => !present.isRunning(device))
  if (down.length === blank.length)
    return describeMissing(present, down, DEVICES.length, { en: 'clients', fr: 'clients' })
  const backends = blank.filter((device) => !down.includes(device)).map((device) => backendOf(device, variant))
  return describeMissing(present, [...new Set(backends)], DEVICES.length, BFFS)
}

function withEveryScreen(present: Now, variant: string): Status {
  const prices = new Set(membersOf(present, 'backend').map((id) => backendFields.of(present.nodes[id]).price))
  if (prices.size > 1)
    return say(
      'degraded',
      `Each BFF has its own copy of the pricing rule, and clients see ${prices.size} different prices.`,
      `Chaque BFF a sa propre copie de la règle tarifaire, et les clients voient ${prices.size} prix différents.`,
    )
  if (!present.isRunning('prices')) {
    const { en, fr } = describeOut(present, 'prices')
    return say(
      'working',
      `${en}, but nothing calls it: a backend uses its own copy of the pricing rule.`,
      `${fr}, mais rien ne l’appelle\u00a0: un backend utilise sa propre copie de la règle tarifaire.`,
    )
  }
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
