// The claims of the backend for frontend pattern: no over-fetching, consistent prices and fault isolation.

import { succeedDespite } from '../../../pattern-parts/claims/succeedDespite.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { BffSettings } from '../parameters.ts'
import { FIRST_PRICE } from '../protocol/prices.ts'
import { DEVICES, FIELDS, shownBy } from '../protocol/screens.ts'
import type { BffTrace } from '../protocol/trace.ts'
import { explainBlankScreen, explainOverFetching, explainStalePrice } from './accounts.ts'

/**
 * How many more fields the event sends than the device shows. Null unless it sends a response to a smaller screen than
 * the web's, which shows every field.
 */
function excessFields(event: TraceEvent<BffTrace>): number | null {
  if (event.type !== 'message.sent' || event.message.type !== 'response') return null
  const shown = shownBy(event.to).length
  return shown < FIELDS ? event.message.fields - shown : null
}

const overFetchingMonitor = exercisedBy(
  (event) => excessFields(event) !== null,
  safetyMonitor<null, BffTrace>(null, (_, event, id, violate) => {
    if ((excessFields(event) ?? 0) > 0) violate(id)
    return null
  }),
)

interface ShownPrice {
  readonly price: number
  readonly id: number
}

interface Prices {
  /** The latest price that a screen has shown, if it has changed. Prices only go down. */
  readonly latest: ShownPrice | null
  /** For each screen that is loading, the value of `latest` when it was opened. */
  readonly opened: SortedMap<ShownPrice>
  readonly isTested: boolean
}

/** Tested once a screen that was opened after a new price appeared shows a price. */
const priceMonitor = exercisedBy(
  (_, { state }) => state.isTested,
  safetyMonitor<Prices, BffTrace>(
    { latest: null, opened: SortedMap.EMPTY, isTested: false },
    (state, event, id, violate) => {
      const { latest, opened } = state
      if (event.type === 'operation.invoked') return latest ? { ...state, opened: opened.set(event.id, latest) } : state
      if (event.type !== 'operation.completed') return state
      const { value: price } = event
      if (price === null) return { ...state, opened: opened.delete(event.id) }
      const before = opened.get(event.id)
      if (before && price > before.price) violate(before.id, id)
      return {
        latest: price < (latest?.price ?? FIRST_PRICE) ? { price, id } : latest,
        opened: opened.delete(event.id),
        isTested: state.isTested || before !== undefined,
      }
    },
  ),
)

/** Whether the price service always responds before its timeout. Its work takes less than three times the median. */
const isPriceInTime = (settings: BffSettings) =>
  2 * maxLatencyMs(settings) + 3 * settings.serviceTime < settings.priceTimeout

const NON_WEB_NODES = [...DEVICES.filter((id) => id !== 'web'), 'bffPhone', 'bffIot', 'backend']

/** The longest time that the web app needs to load a screen without faults. */
const maxWebLoadMs = (settings: BffSettings) => 4 * maxLatencyMs(settings) + 6 * settings.serviceTime

export const claims: readonly Claim<BffSettings>[] = [
  {
    id: 'only-what-the-screen-needs',
    kind: 'safety',
    title: { en: 'No over-fetching', fr: 'Absence d’over-fetching' },
    sentence: {
      en: 'No response contains more fields than its client displays.',
      fr: 'Aucune réponse ne contient plus de champs que son client n’en affiche.',
    },
    assumes: { en: 'Each type of client has its own BFF.', fr: 'Chaque type de client a son propre BFF.' },
    tolerates: [...ALL_BUT_DISK_LOSS, 'diskLose', 'diskCorrupt'],
    counterexample: 'everything-for-everybody',
    explain: explainOverFetching,
    promised: (_, variant) => variant === 'bff',
    monitor: () => overFetchingMonitor,
  },
  {
    id: 'one-price',
    kind: 'safety',
    title: { en: 'Price consistency across clients', fr: 'Cohérence du prix entre clients' },
    sentence: {
      en: 'Once a screen has shown a new price, no screen that is opened afterwards shows the old one.',
      fr: 'Dès qu’un écran a affiché un nouveau prix, aucun écran ouvert ensuite n’affiche l’ancien.',
    },
    assumes: {
      en: 'The pricing rule is kept in one place, on a disk that is neither lost nor corrupted.',
      fr: 'La règle de calcul des prix est conservée à un seul endroit, sur un disque qui n’est ni perdu ni corrompu.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'two-prices',
    explain: explainStalePrice,
    promised: ({ oneRule }, variant) => oneRule || variant === 'generic',
    monitor: () => priceMonitor,
  },
  succeedDespite<BffSettings>(() => NON_WEB_NODES, {
    id: 'others-unharmed',
    title: { en: 'Fault isolation of the web client', fr: 'Isolation du client web face aux pannes' },
    sentence: {
      en: 'The web app keeps loading its screens, whatever happens to the other clients and their backends.',
      fr: 'L’appli web continue de charger ses écrans, quoi qu’il arrive aux autres clients et à leurs backends.',
    },
    assumes: {
      en: 'The web app has its own BFF, which responds before the client times out. If the price is a required field, the pricing service also responds in time.',
      fr: 'L’appli web a son propre BFF, qui répond avant le timeout du client. Si le prix est un champ obligatoire, le service de tarifs répond lui aussi à temps.',
    },
    counterexample: 'all-are-down',
    explain: explainBlankScreen,
    promised: (settings, variant) =>
      variant === 'bff' &&
      maxWebLoadMs(settings) < settings.patience &&
      (settings.mayMiss || !settings.oneRule || isPriceInTime(settings)),
    clients: ['web'],
    recoveryMs: (settings) => settings.patience,
    withinMs: (settings) => settings.patience + 1,
  }),
]
