// The claims: a response is complete or lists its missing parts, it arrives in time, and the chosen offer is valid.

import { completeOrMarked, respondsInTime } from '../../../pattern-parts/claims/scatterGather.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { CompositionSettings } from '../parameters.ts'
import { responseTimeoutMs } from '../protocol/client.ts'
import { gathererOf, partsOf } from '../protocol/composers.ts'
import { priceOf, SERVICES, SHOPS } from '../protocol/services.ts'
import type { CompositionTrace, PartData } from '../protocol/trace.ts'
import { explainInvalidOffer } from './accounts.ts'

const isValid = ({ value }: { readonly value?: PartData }) => (value?.price ?? 0) > 0

/** The state is the set of calls for which an offer of €0 has arrived. Tested once such a call is answered. */
const validOfferMonitor = exercisedBy(
  (event, { state }) =>
    event.type === 'message.sent' &&
    event.to === 'client' &&
    event.message.type !== 'renamed' &&
    state.has(event.message.call),
  safetyMonitor<SortedMap<true>, CompositionTrace>(SortedMap.EMPTY, (calls, event, id, reportViolation) => {
    if (event.type === 'operation.completed') return calls.delete(event.id)
    if (event.type === 'message.sent' && event.message.type === 'response' && !isValid(event.message))
      reportViolation(id)
    if (event.type === 'message.delivered' && event.message.type === 'result' && !isValid(event.message))
      return calls.set(event.message.call, true)
    return calls
  }),
)

const chosenOfferIsValid: Claim<CompositionSettings> = {
  id: 'real-offers-win',
  kind: 'safety',
  title: { en: 'Validity of the chosen offer', fr: 'Validité de l’offre retenue' },
  sentence: {
    en: 'The chosen offer has a price above €0, whatever the shops send.',
    fr: 'L’offre retenue a un prix supérieur à 0 €, quoi qu’envoient les vendeurs.',
  },
  assumes: { en: 'Offer validation is on.', fr: 'La validation des offres est activée.' },
  tolerates: [...ALL_BUT_DISK_LOSS, 'diskLose', 'diskCorrupt'],
  variants: ['withRules'],
  counterexample: 'a-broken-shop-wins',
  explain: explainInvalidOffer,
  promised: ({ checkOffers }) => checkOffers,
  monitor: () => validOfferMonitor,
}

export const claims: readonly Claim<CompositionSettings>[] = [
  completeOrMarked<CompositionSettings>({
    gatherer: gathererOf,
    count: (settings, variant) => partsOf(settings, variant).length,
    counterexample: 'the-gap-is-hidden',
  }),
  respondsInTime<CompositionSettings, PartData>({
    gatherer: gathererOf,
    isUsable: (value, { checkOffers }) => !checkOffers || priceOf({ value }) !== 0,
    sources: () => [...Object.keys(SERVICES), ...Object.keys(SHOPS)],
    counterexample: 'all-or-nothing',
    timeoutMs: responseTimeoutMs,
  }),
  chosenOfferIsValid,
]
