// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { BreakerSettings } from '../../patterns/circuit-breaker/parameters.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { formatDuration } from '../../text/durations.ts'
import { pluralize } from '../../text/pluralize.ts'
import { type Breach, did, type Failures } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'
import { proxyFailures } from '../common/proxyFailures.ts'
import { breakerFold } from './breakerModel.ts'

/** The state that the breaker was leaving, or staying in. A change of state is traced before the timeout that causes it. */
function phaseOf({ violation, settings, event }: Breach<BreakerSettings>) {
  const isTimeout = (other: TraceEvent) =>
    other.type === 'message.sent' && other.message.type === 'error' && other.cause === event.cause
  return violation.fold(
    breakerFold(settings),
    (event.type === 'node.state' && violation.trace.find(isTimeout)) || event,
  ).phase
}

export const failures: Failures<BreakerSettings> = {
  ...proxyFailures,
  'forwards-when-closed': did({
    en: 'although it was closed, and had to forward an ordinary `request`',
    fr: 'alors qu’il était fermé, et devait transmettre un message `request` ordinaire',
  }),
  'opens-at-threshold': did((breach) => {
    const { streak } = phaseOf(breach).tally
    const limit = breach.settings.failureThreshold
    return {
      en: `after ${streak} consecutive ${pluralize('en', streak, 'failure', 'failures')}, whereas it must open after ${limit}`,
      fr: `après ${streak} ${pluralize('fr', streak, 'échec consécutif', 'échecs consécutifs')}, alors qu’il doit s’ouvrir au bout de ${limit}`,
      events: breach.sent('response', 'error').slice(-2),
    }
  }),
  'rejects-when-open': did({
    en: 'although it had to be open, and to reject every request',
    fr: 'alors qu’il devait être ouvert, et rejeter toutes les requêtes',
  }),
  'half-opens-on-time': did((breach) => {
    const waitMs = breach.settings.waitDurationInOpenState
    const open = formatDuration(breach.event.t - required(phaseOf(breach).tally.next).at + waitMs * US_PER_MS)
    return {
      en: `${open.en} after opening, whereas it must become half-open after ${waitMs} ms`,
      fr: `${open.fr} après son ouverture, alors qu’il doit devenir semi-ouvert au bout de ${waitMs} ms`,
    }
  }),
  'probes-when-half-open': did((breach) => {
    const count = phaseOf(breach).callsSent - Number(breach.message.type !== 'rejected')
    const limit = breach.settings.permittedNumberOfCallsInHalfOpenState
    return {
      en: `although it was half-open, and had sent ${count} of its ${limit} \`probe\` messages`,
      fr: `alors qu’il était semi-ouvert, et avait envoyé ${count} de ses ${limit} messages \`probe\``,
    }
  }),
  'follows-probes': did((breach) => {
    const { streak, next } = phaseOf(breach).tally
    const limit = breach.settings.permittedNumberOfCallsInHalfOpenState
    const due = quote(next?.state ?? 'halfOpen')
    const results =
      next?.state === 'open'
        ? { en: 'a probe had failed', fr: 'un appel de test avait échoué' }
        : {
            en: `${!next && streak > 0 ? 'only ' : ''}${streak} of ${limit} probes had succeeded and none had failed`,
            fr: `il comptait ${streak} succès sur les ${limit} appels de test requis, et aucun échec`,
          }
    return {
      en: `although ${results.en}, so its state should have been ${due}`,
      fr: `alors qu’${results.fr}. Son état devait donc être ${due}`,
      events: breach.sent('response', 'error').slice(-2),
    }
  }),
  'ignores-earlier-calls': did(({ sent }) => ({
    en: 'as if it had counted the result of a call from before its last change of state',
    fr: 'comme s’il avait compté le résultat d’un appel antérieur à son dernier changement d’état',
    events: sent('response', 'error').slice(-2),
  })),
  'shows-state': did((breach) => {
    const due = quote(phaseOf(breach).state)
    return {
      en: `as it should in the state ${due}, but it had ${breach.fields('state')}`,
      fr: `comme il se doit dans l’état ${due}, mais il avait ${breach.fields('state')}`,
    }
  }),
}
