// The sentences of a design's captions. They are short, because a design plays in real time.
import { US_PER_MS } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import { withDe } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { formatExactNumber } from '../../text/numbers.ts'
import type { Cause } from '../messages.ts'

type Sentence = (name: string) => LocalizedText

/** Each takes the name of the component that failed, or that was to be called. */
export const FAILURES: Readonly<Record<Cause, Sentence>> = {
  error: (at) => ({
    en: `Errors from ${at} reach the users.`,
    fr: `Les erreurs ${withDe(at)} atteignent les utilisateurs.`,
  }),
  'queue-full': (at) => ({
    en: `With no room left, ${at} rejects requests.`,
    fr: `Faute de place, ${at} rejette des requêtes.`,
  }),
  'waited-too-long': (at) => ({
    en: `Requests that wait too long at ${at} are rejected.`,
    fr: `Après une attente trop longue, ${at} rejette des requêtes.`,
  }),
  timeout: (at) => ({ en: `Calls to ${at} time out.`, fr: `Des appels à ${at} dépassent leur timeout.` }),
  deadline: (at) => ({ en: `Calls to ${at} miss their deadline.`, fr: `Des appels à ${at} dépassent leur deadline.` }),
  refused: (at) => ({ en: `Connections to ${at} are refused.`, fr: `Des connexions à ${at} sont refusées.` }),
  breaker: (at) => ({
    en: `A circuit breaker opens and stops calls to ${at}.`,
    fr: `Un disjoncteur s’ouvre et bloque les appels à ${at}.`,
  }),
  'rate-limit': (at) => ({
    en: `The rate limit rejects excess calls to ${at}.`,
    fr: `La limite de débit rejette l’excès d’appels à ${at}.`,
  }),
  bulkhead: (at) => ({
    en: `The bulkhead rejects excess calls to ${at}.`,
    fr: `La cloison rejette l’excès d’appels à ${at}.`,
  }),
  quota: (at) => ({
    en: `${at} rejects the calls beyond its rate limit.`,
    fr: `${at} rejette les appels qui dépassent sa limite de débit.`,
  }),
  'no-primary': (at) => ({
    en: `Writes fail, because ${at} has no primary.`,
    fr: `Les écritures échouent, car ${at} n’a pas de primaire.`,
  }),
}

export const CHANGES = {
  saturated: (name) => ({
    en: `Requests queue up, because ${name} has no free worker.`,
    fr: `Les requêtes s’accumulent, car ${name} n’a plus de worker libre.`,
  }),
  backlog: (name) => ({ en: `Messages pile up in ${name}.`, fr: `Les messages s’accumulent dans ${name}.` }),
  avoided: (name) => ({ en: `${name} fails its health checks.`, fr: `${name} échoue aux health checks.` }),
  deadLetter: (name) => ({
    en: `A message in ${name} becomes a dead letter.`,
    fr: `Un message ${withDe(name)} part dans la file de rebut.`,
  }),
  coldCache: (name) => ({
    en: `${name} restarts empty, so lookups miss.`,
    fr: `${name} redémarre à vide\u00a0: les lectures n’y trouvent rien.`,
  }),
} satisfies Record<string, Sentence>

export type Health = 'healthy' | 'failing' | 'stuck' | 'recovered'

/** `scope` names the client or the route that the share is about, or is empty. */
export function describeHealth(health: Health, percent: number, withinMs: number, scope: string): LocalizedText {
  const limit = formatDuration(withinMs * US_PER_MS)
  const about = scope && ` (${scope})`
  switch (health) {
    case 'healthy':
      return {
        en: `${formatExactNumber(percent, 'en')}% of requests${about} succeed within ${limit.en}.`,
        fr: `${formatExactNumber(percent, 'fr')}\u202f% des requêtes${about} réussissent en moins de ${limit.fr}.`,
      }
    // The share keeps moving while this is read, so only the picture gives it.
    case 'failing':
      return {
        en: `Too many requests${about} fail or take over ${limit.en}.`,
        fr: `Trop de requêtes${about} échouent ou prennent plus de ${limit.fr}.`,
      }
    case 'stuck':
      return {
        en: 'The fault is over, but the system has not recovered.',
        fr: 'La panne est finie, mais le système ne s’est pas rétabli.',
      }
    case 'recovered':
      return { en: 'Requests succeed in time again.', fr: 'Les requêtes réussissent de nouveau à temps.' }
  }
}
