// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { RetrySettings } from '../../patterns/retry/parameters.ts'
import { type Breach, did, type Failures, overdue } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'
import { clientFold, fullBackoffMs, hasTimedOut, type PendingRequest, RETRY_COST } from './clientModel.ts'

/** The request that an attempt or an outcome is about. */
function requestOf({ before, settings, event, message }: Breach<RetrySettings>): PendingRequest {
  return required(
    before(clientFold(settings)).pending.get(event.type === 'operation.completed' ? event.id : Number(message.call)),
  )
}

const tokensOf = ({ before, settings }: Breach<RetrySettings>) =>
  quote(before(clientFold(settings)).budget / RETRY_COST)

const gaveUp = did<RetrySettings>((breach) => {
  const [{ attempts }, { maxAttempts }] = [requestOf(breach), breach.settings]
  return {
    en: `after ${attempts} of its ${maxAttempts} attempts, although its budget should have held a whole token`,
    fr: `après ${attempts} de ses ${maxAttempts} tentatives, alors que son budget aurait dû contenir un jeton entier`,
  }
})

const wrongDelay = did<RetrySettings>((breach) => {
  const request = requestOf(breach)
  const { en, fr } = breach.since(Math.min(request.end.t, breach.event.t))
  const max = Math.round(fullBackoffMs(breach.settings, request))
  const min = Math.round(max / 2)
  return {
    en: `${en} after attempt ${request.attempts} failed, although the backoff had to be between ${min} and ${max} ms`,
    fr: `${fr} après l’échec de la tentative ${request.attempts}, alors que le backoff devait durer entre ${min} et ${max} ms`,
  }
})

export const failures: Failures<RetrySettings> = {
  'retries-when-allowed': gaveUp,
  'uses-budget': gaveUp,
  'backs-off': wrongDelay,
  'delay-limited': wrongDelay,
  'makes-progress': overdue({
    en: 'it had neither retried nor completed that request',
    fr: 'il n’avait ni retenté ni terminé cette requête',
  }),
  'truthful-outcome': did((breach) => {
    const request = requestOf(breach)
    const due = request.ending === 'response' ? 'ok' : hasTimedOut(request) ? 'unknown' : 'fail'
    return {
      en: `although the replies and timeouts of its attempts called for the outcome \`${due}\``,
      fr: `alors que les réponses et les timeouts de ses tentatives imposaient l’issue \`${due}\``,
    }
  }),
  'attempts-numbered': did(({ settings, message, before }) => {
    const request = before(clientFold(settings)).pending.get(Number(message.call))
    if (!request)
      return {
        shows: ['attempt'],
        en: 'although that request was not pending',
        fr: 'alors que cette requête n’était pas en cours',
      }
    return {
      shows: ['attempt'],
      en: `although this was attempt ${request.attempts + 1}`,
      fr: `alors qu’il s’agissait de la tentative ${request.attempts + 1}`,
    }
  }),
  'one-key-per-request': did(({ message, sent }) => {
    const clash = required(
      sent('request').find((other) => (other.message.call === message.call) !== (other.message.key === message.key)),
    )
    const { key, call } = clash.message
    return {
      shows: ['call', 'key'],
      en: `although it had used the key ${quote(key)} for request ${call}`,
      fr: `alors qu’il avait utilisé la clé ${quote(key)} pour la requête ${call}`,
      events: [clash],
    }
  }),
  'attempts-limited': did(({ settings }) => ({
    shows: ['attempt'],
    en: `although \`maxAttempts\` is ${settings.maxAttempts}, including the first attempt`,
    fr: `alors que \`maxAttempts\` vaut ${settings.maxAttempts}, première tentative comprise`,
  })),
  'adds-jitter': did((breach) => {
    const delay = breach.since(requestOf(breach).end.t)
    return {
      en: `after a delay of ${delay.en}, almost the same as in its latest retries with that backoff`,
      fr: `après un délai de ${delay.fr}, presque le même qu’à ses dernières tentatives avec ce backoff`,
    }
  }),
  'within-budget': did((breach) => {
    const tokens = tokensOf(breach)
    return {
      en: `although a retry costs one token, and its budget should have held ${tokens}`,
      fr: `alors qu’une nouvelle tentative coûte un jeton, et que son budget aurait dû en contenir ${tokens}`,
    }
  }),
  'sends-immediately': overdue({
    en: 'it had not sent the first attempt',
    fr: 'il n’avait pas envoyé la première tentative',
  }),
  'completes-on-response': overdue({
    en: 'it had not completed that request',
    fr: 'il n’avait pas terminé cette requête',
  }),
  'stops-on-permanent-error': overdue({
    en: 'it had not given up, although that error is permanent',
    fr: 'il n’avait pas abandonné, alors que cette erreur est permanente',
  }),
  'waits-for-failure': did((breach) => {
    const { callTimeout } = breach.settings
    const attempt = required(breach.violation.trace[requestOf(breach).end.id])
    const wait = breach.since(attempt.t)
    return {
      en: `${wait.en} after an attempt that got no reply in time, which does not fit a \`callTimeout\` of ${callTimeout} ms and its backoff`,
      fr: `${wait.fr} après une tentative sans réponse à temps, ce qui ne correspond pas à un \`callTimeout\` de ${callTimeout} ms suivi du backoff`,
      events: [attempt],
    }
  }),
}
