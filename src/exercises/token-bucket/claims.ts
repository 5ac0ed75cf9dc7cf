// Judges a limiter by its messages alone. The monitors keep the bucket that the limiter should have, given the requests
// that it has forwarded so far.
import type { RateLimiterSettings } from '../../patterns/rate-limiter/parameters.ts'
import type { RateLimiterTrace } from '../../patterns/rate-limiter/protocol/trace.ts'
import type { InterventionKind } from '../../sim/intervention.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import { handlesOnce } from '../common/handlesOnce.ts'
import { relaysOnly } from '../common/relaysOnly.ts'
import { respondsWithin } from '../common/respondsWithin.ts'
import { ruleMonitor } from '../common/ruleMonitor.ts'
import { type Sent, sendingTests } from '../common/sentBy.ts'
import type { ExerciseClaim } from '../exercise.ts'

/** In tokens. It allows for rounding, and for an answer that refills its bucket in small steps. */
const TOLERANCE = 0.1

const TOLERATED_FAULTS: readonly InterventionKind[] = ['skew', 'fail']

interface Bucket {
  readonly tokens: number
  /** When `tokens` was computed, in µs. */
  readonly at: number
}

const { sentBy } = sendingTests<RateLimiterTrace>()

const isForwarded = sentBy('limiter', 'request')

/**
 * Judges each message of the given type by the tokens that are available when the limiter sends it. `uncapped` also
 * counts those that overflowed since the last forwarded request.
 */
function decisionMonitor<Type extends 'request' | 'rejected'>(
  { rate, burst }: RateLimiterSettings,
  type: Type,
  isAllowed: (
    level: { readonly tokens: number; readonly uncapped: number },
    message: Sent<RateLimiterTrace, Type>['message'],
  ) => boolean | null,
) {
  const capacity = Math.max(1, burst)
  const uncappedAt = ({ tokens, at }: Bucket, t: number) => tokens + ((t - at) * rate) / US_PER_S
  const tokensAt = (bucket: Bucket, t: number) => Math.min(capacity, uncappedAt(bucket, t))
  const bucketFold: TraceFold<Bucket, RateLimiterTrace> = {
    start: { tokens: capacity, at: 0 },
    next: (bucket, event) => (isForwarded(event) ? { tokens: tokensAt(bucket, event.t) - 1, at: event.t } : bucket),
  }
  return ruleMonitor(bucketFold, sentBy('limiter', type), ({ t, message }, bucket) =>
    isAllowed({ tokens: tokensAt(bucket, t), uncapped: uncappedAt(bucket, t) }, message),
  )
}

/** A rejection while a token is available is for `admits-with-token` to report. */
function accurateRetryAfter(settings: RateLimiterSettings) {
  const tokensPerMs = (settings.rate * US_PER_MS) / US_PER_S
  return decisionMonitor(settings, 'rejected', ({ tokens }, { retryAfter }) => {
    if (tokens >= 1) return null
    const tokensAfterWait = tokens + retryAfter * tokensPerMs
    // The extra millisecond allows for a wait that is rounded.
    return Math.abs(tokensAfterWait - 1) <= TOLERANCE + tokensPerMs
  })
}

const ASSUMPTIONS = {
  assumes: {
    en: 'No node crashes or slows down, and the network is reliable. The time of day may change.',
    fr: 'Aucun nœud ne plante ni ne ralentit, et le réseau est fiable. L’heure de la machine peut changer.',
  },
  tolerates: TOLERATED_FAULTS,
  promised: () => true,
}

export const claims: readonly ExerciseClaim<RateLimiterSettings>[] = [
  {
    id: 'admits-with-token',
    kind: 'safety',
    title: { en: 'No needless rejection', fr: 'Aucun rejet injustifié' },
    sentence: {
      en: 'A request is rejected only if the bucket holds less than one token.',
      fr: 'Une requête n’est rejetée que si le seau contient moins d’un jeton.',
    },
    failure: {
      en: 'The limiter rejected a request although a whole token should have been available.',
      fr: 'Le limiteur a rejeté une requête alors qu’un jeton entier aurait dû être disponible.',
    },
    ...ASSUMPTIONS,
    // With a burst size of 1, the capped level would always be within the tolerance.
    monitor: (settings) => decisionMonitor(settings, 'rejected', ({ uncapped }) => uncapped < 1 + TOLERANCE),
  },
  {
    id: 'rejects-without-token',
    kind: 'safety',
    title: { en: 'One token per request', fr: 'Un jeton par requête' },
    sentence: {
      en: 'A request is forwarded only if the bucket holds a whole token.',
      fr: 'Une requête n’est transmise que si le seau contient un jeton entier.',
    },
    failure: {
      en: 'The limiter forwarded a request although the bucket should have held less than one token.',
      fr: 'Le limiteur a transmis une requête alors que le seau aurait dû contenir moins d’un jeton.',
    },
    ...ASSUMPTIONS,
    monitor: (settings) => decisionMonitor(settings, 'request', ({ tokens }) => tokens >= 1 - TOLERANCE),
  },
  {
    id: 'accurate-retry-after',
    kind: 'safety',
    title: { en: 'Accurate retry delay', fr: 'Délai de retry exact' },
    sentence: {
      en: 'Each rejection tells the client how long it must wait for the next token.',
      fr: 'Chaque rejet indique au client combien de temps il doit attendre le prochain jeton.',
    },
    failure: {
      en: 'The limiter rejected a request, but `retryAfter` was not the time until the next whole token, in ms. Check both your formula and your token count, including its fraction.',
      fr: 'Le limiteur a rejeté une requête, mais `retryAfter` n’indiquait pas le temps restant avant le prochain jeton entier, en ms. Vérifiez votre formule, ainsi que votre nombre de jetons, fraction comprise.',
    },
    ...ASSUMPTIONS,
    monitor: accurateRetryAfter,
  },
  {
    id: 'decides-immediately',
    kind: 'safety',
    title: { en: 'One immediate decision', fr: 'Une seule décision, immédiate' },
    sentence: {
      en: 'The limiter forwards or rejects each request as soon as it arrives, and only once.',
      fr: 'Le limiteur transmet ou rejette chaque requête dès son arrivée, et une seule fois.',
    },
    failure: {
      en: 'The limiter kept a request waiting, or forwarded or rejected a request that was not waiting.',
      fr: 'Le limiteur a fait attendre une requête, ou bien il a transmis ou rejeté une requête qui n’était pas en attente.',
    },
    ...ASSUMPTIONS,
    monitor: () => handlesOnce('limiter', 'request', ['request', 'rejected']),
  },
  {
    id: 'relays-replies',
    kind: 'safety',
    title: { en: 'Replies come from the service', fr: 'Les réponses viennent du service' },
    sentence: {
      en: 'The limiter sends the client a response or an error only after receiving it from the service.',
      fr: 'Le limiteur n’envoie une réponse ou une erreur au client qu’après l’avoir reçue du service.',
    },
    failure: {
      en: 'The limiter sent the client a response or an error that the service had not sent.',
      fr: 'Le limiteur a envoyé au client une réponse ou une erreur que le service n’avait pas émise.',
    },
    ...ASSUMPTIONS,
    monitor: () => relaysOnly('limiter', ['response', 'error']),
  },
  {
    id: 'every-request-answered',
    kind: 'liveness',
    title: { en: 'Every request is answered', fr: 'Chaque requête reçoit une réponse' },
    sentence: {
      en: 'The client receives a response, an error or a rejection within one second.',
      fr: 'Le client reçoit une réponse, une erreur ou un rejet en moins d’une seconde.',
    },
    failure: {
      en: 'The client waited for one second without receiving a response, an error or a rejection.',
      fr: 'Le client a attendu une seconde sans recevoir ni réponse, ni erreur, ni rejet.',
    },
    ...ASSUMPTIONS,
    assumes: {
      en: 'The service and the network need less than one second to handle a request, and lose nothing.',
      fr: 'Le service et le réseau traitent une requête en moins d’une seconde, et ne perdent rien.',
    },
    promised: ({ latency, jitter }) => latency + 4 * jitter <= 50,
    monitor: () => respondsWithin(1000),
  },
]
