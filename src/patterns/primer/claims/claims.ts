// What the shop's customers expect: a response, one ticket per purchase, and a count that is up to date.
import { atMostOne } from '../../../pattern-parts/claims/monitors.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type PrimerSettings, WITH_DATABASE } from '../parameters.ts'
import { DATABASE, hasBalancer, hasDatabase, hasReplica, serversOf } from '../protocol/shop.ts'
import type { PrimerTrace } from '../protocol/trace.ts'
import { explainFailedRequest, explainStaleRead, explainTwoTickets } from './accounts.ts'

/** True if no request ever waits in a queue, and every response comes back before its timeouts. */
function keepsUp(settings: PrimerSettings, variant: string): boolean {
  const { requestRate, arrivals, serviceTime, latency, jitter } = settings
  const shortestGapMs = { regular: 1000, spread: 500, poisson: 0 }[arrivals] / requestRate
  const serverTripMs = serviceTime + (hasDatabase(variant) ? 4 : 2) * latency
  const isInTime = hasBalancer(variant)
    ? serverTripMs < settings.serverTimeout && serverTripMs + 2 * latency < settings.callTimeout
    : serverTripMs < settings.callTimeout
  return jitter === 0 && isInTime && serviceTime < shortestGapMs * serversOf(settings, variant).length
}

const noFailure = safetyMonitor(null, (state, event, id, reportViolation) => {
  if (event.type === 'operation.completed' && event.outcome !== 'ok') reportViolation(id)
  return state
})

function findIssuedTicket(event: TraceEvent<PrimerTrace>): readonly [call: string, ticket: string] | null {
  if (event.type !== 'message.sent' || event.from !== DATABASE || event.message.type !== 'response') return null
  const ticket = event.message.value?.ticket
  return ticket === undefined ? null : [String(event.message.call), String(ticket)]
}

/** A completed purchase: the id of its event, and how many tickets it left. */
type Sale = { readonly id: number; readonly left: number }

interface Reads {
  readonly latestSale: Sale | null
  /** For each open read, the latest sale that had been confirmed when it began. */
  readonly open: SortedMap<Sale>
  /** True once such a read has succeeded. */
  readonly isTested: boolean
}

const freshReads = safetyMonitor<Reads, PrimerTrace>(
  { latestSale: null, open: SortedMap.EMPTY, isTested: false },
  (state, event, id, reportViolation) => {
    const { latestSale, open } = state
    if (event.type === 'operation.invoked' && event.operation.type === 'browse' && latestSale)
      return { ...state, open: open.set(event.id, latestSale) }
    if (event.type !== 'operation.completed') return state
    const { left = 0, ticket } = event.value ?? {}
    if (ticket !== undefined)
      return latestSale && latestSale.left <= left ? state : { ...state, latestSale: { id, left } }
    const sale = open.get(event.id)
    if (!sale) return state
    if (left > sale.left) reportViolation(sale.id, id)
    return { latestSale, open: open.delete(event.id), isTested: state.isTested || event.outcome === 'ok' }
  },
)

export const claims: readonly Claim<PrimerSettings>[] = [
  {
    id: 'availability',
    kind: 'safety',
    title: { en: 'Availability', fr: 'Disponibilité' },
    sentence: {
      en: 'No request ends in an error or a timeout.',
      fr: 'Aucune requête ne se termine par une erreur ou un timeout.',
    },
    assumes: {
      en: 'There is no fault, jitter or extra request. Each server finishes a request before it receives the next, and responds before the timeouts.',
      fr: 'Il n’y a ni panne, ni gigue, ni requête supplémentaire. Chaque serveur termine une requête avant de recevoir la suivante, et répond avant les timeouts.',
    },
    tolerates: [],
    promised: (settings, variant, interventions) => interventions.length === 0 && keepsUp(settings, variant),
    counterexample: 'only-server-crashes',
    explain: explainFailedRequest,
    candidates: ['retries', 'failure-detection', 'redundancy'],
    monitor: () => exercisedBy((event) => event.type === 'operation.completed', noFailure),
  },
  {
    id: 'one-ticket',
    kind: 'safety',
    title: { en: 'At most one ticket per purchase', fr: 'Au plus un billet par achat' },
    sentence: {
      en: 'The database never issues two different tickets for the same purchase.',
      fr: 'La base ne délivre jamais deux billets différents pour un même achat.',
    },
    assumes: {
      en: 'Duplicate detection is on, and the database keeps its disk.',
      fr: 'La détection des doublons est activée, et la base conserve son disque.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    promised: ({ deduplicate }) => deduplicate,
    variants: WITH_DATABASE,
    counterexample: 'lost-response',
    explain: explainTwoTickets,
    monitor: () => exercisedBy((event) => findIssuedTicket(event) !== null, atMostOne(findIssuedTicket)),
  },
  {
    id: 'fresh-reads',
    kind: 'safety',
    title: { en: 'No stale read', fr: 'Aucune lecture obsolète' },
    sentence: {
      en: 'Once a purchase is confirmed, no later read counts its ticket as available.',
      fr: 'Une fois un achat confirmé, aucune lecture ultérieure ne compte son billet comme disponible.',
    },
    assumes: {
      en: 'The servers read from the database, which keeps its disk.',
      fr: 'Les serveurs lisent dans la base, qui conserve son disque.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    promised: ({ readFromReplica }, variant) => !hasReplica(variant) || !readFromReplica,
    variants: WITH_DATABASE,
    counterexample: 'replica-cut-off',
    explain: explainStaleRead,
    monitor: () => exercisedBy((_, { state }) => state.isTested, freshReads),
  },
]
