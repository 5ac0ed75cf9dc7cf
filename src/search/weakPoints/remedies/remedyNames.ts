import { joinWithAnd } from '../../../text/grammar.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'

/** By the id of the remedy. */
const NAMES = {
  'larger-bulkhead': { en: 'a larger bulkhead', fr: 'un bulkhead plus grand' },
  pool: { en: 'a pool that waits', fr: 'un pool avec attente' },
  'larger-budget': { en: 'a larger retry budget', fr: 'un budget de tentatives plus élevé' },
  'higher-rate-limit': { en: 'a higher rate limit', fr: 'une limite de débit plus élevée' },
  'looser-breaker': { en: 'a less sensitive breaker', fr: 'un disjoncteur moins sensible' },
  'replica-breaker': { en: 'a breaker per replica', fr: 'un disjoncteur par réplica' },
  'longer-timeout': { en: 'a longer timeout', fr: 'un timeout plus long' },
  'longer-wait': { en: 'a longer waiting limit', fr: 'une limite d’attente plus longue' },
  'longer-queue': { en: 'a longer queue', fr: 'une file plus longue' },
  cancel: { en: 'cancellation', fr: 'l’annulation du travail abandonné' },
  'late-fill': { en: 'late cache fills', fr: 'le remplissage tardif du cache' },
  shed: { en: 'load shedding', fr: 'le délestage' },
  timeout: { en: 'a timeout', fr: 'un timeout' },
  breaker: { en: 'a circuit breaker', fr: 'un disjoncteur' },
  fallback: { en: 'a fallback', fr: 'une réponse dégradée' },
  retry: { en: 'retries', fr: 'de nouvelles tentatives' },
  'retry-once': { en: 'a single retry', fr: 'une seule nouvelle tentative' },
  'health-check': { en: 'health checks', fr: 'des health checks' },
  bulkhead: { en: 'a bulkhead', fr: 'un bulkhead' },
  'rate-limit': { en: 'a rate limit', fr: 'une limite de débit' },
  backoff: { en: 'retries with backoff', fr: 'de nouvelles tentatives avec backoff' },
  'retry-budget': { en: 'a retry budget', fr: 'un budget de tentatives' },
  coalesce: { en: 'coalescing', fr: 'le regroupement des défauts de cache' },
  redelivery: { en: 'more redeliveries', fr: 'plus de livraisons' },
  'longer-lease': { en: 'a longer lease', fr: 'un bail plus long' },
  'idempotency-key': { en: 'idempotency keys', fr: 'des clés d’idempotence' },
  'serve-stale': { en: 'stale content from the CDN', fr: 'du contenu périmé servi par le CDN' },
  synchronous: { en: 'synchronous replication', fr: 'la réplication synchrone' },
  drain: { en: 'draining', fr: 'le drainage des connexions' },
  'drain-pair': { en: 'draining and a second replica', fr: 'le drainage et un second réplica' },
  failover: { en: 'automatic failover', fr: 'le basculement automatique' },
  spread: { en: 'redundancy across zones', fr: 'la redondance entre zones' },
  'higher-minimum': { en: 'more replicas in advance', fr: 'plus de réplicas prêts à l’avance' },
  replica: { en: 'one more replica', fr: 'un réplica de plus' },
  workers: { en: 'more workers', fr: 'plus de workers' },
} satisfies Record<string, LocalizedText>

export type RemedyId = keyof typeof NAMES

/** Lists the kinds of these remedies, as in "a timeout and retries". */
export function nameRemedies(ids: readonly string[], language: Language): string {
  const names = [...new Set(ids)].map((id) => NAMES[id as RemedyId]?.[language] ?? id)
  return joinWithAnd(names, language)
}
