// Says what a remedy changes. The text is written from the difference between two designs, so that it leaves nothing out.
import { nameComponents } from '../../designer/causes/componentNames.ts'
import type {
  Autoscale,
  Breaker,
  CallStep,
  Cdn,
  Component,
  Connection,
  Database,
  Design,
  Failover,
  HealthCheck,
  LoadBalancer,
  Queue,
  Retry,
  Rollout,
} from '../../designer/design.ts'
import { stepsOf } from '../../designer/document/wiring.ts'
import { autoscaleOf } from '../../designer/nodeIds.ts'
import { formatMs } from '../../designer/objectives/wording.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { formatNumber } from '../../text/numbers.ts'
import { inBoth, joinPhrases } from '../../text/sentences.ts'
import { formatPercent } from '../report/tableTexts.ts'

/** One phrase for each field that a remedy can change. `#` stands for the value. */
type Phrases<Settings> = { readonly [Field in keyof Settings]?: LocalizedText }

const COMPONENT: Phrases<Omit<Queue, 'kind'> & Omit<Cdn, 'kind'> & Omit<LoadBalancer, 'kind'>> = {
  algorithm: {
    en: 'choose the replica with the fewest connections',
    fr: 'le choix du réplica qui a le moins de connexions',
  },
  replicas: { en: 'run # replicas', fr: '# réplicas' },
  workers: { en: 'set the number of workers to #', fr: 'un nombre de workers égal à #' },
  queue: { en: 'queue up to # requests', fr: 'une file de # places' },
  maxWaitMs: { en: 'reject requests that have waited #', fr: 'le rejet des requêtes après une attente de #' },
  cancelsAbandoned: { en: 'cancel abandoned work', fr: 'l’annulation du travail abandonné' },
  leaseMs: { en: 'use a lease of #', fr: 'un bail de #' },
  maxDeliveries: { en: 'allow # deliveries', fr: 'jusqu’à # livraisons' },
  ttlMs: { en: 'use a TTL of #', fr: 'un TTL de #' },
  staleIfErrorMs: {
    en: 'serve entries up to # after their expiry if the origin fails',
    fr: 'de servir une entrée jusqu’à # après son expiration si l’origine échoue',
  },
}
const FAILOVER: Phrases<Failover> = {
  detectMs: { en: 'fail over after # of silence', fr: 'un basculement après # de silence' },
  promoteMs: { en: 'allow # to promote a standby', fr: '# pour promouvoir un réplica de secours' },
  anyStandby: {
    en: 'let a write wait for only one standby',
    fr: 'des écritures qui n’attendent qu’un réplica de secours',
  },
}
const AUTOSCALE: Phrases<Autoscale> = { max: { en: 'scale up to # replicas', fr: 'un maximum de # réplicas' } }
const ROLLOUT: Phrases<Rollout> = {
  drainMs: { en: 'drain each replica for #', fr: 'un drainage de # par réplica' },
}
/** For the fields that a remedy can remove. */
const REMOVED: Phrases<Database> = {
  zone: { en: 'spread the replicas over the zones', fr: 'une répartition des réplicas entre les zones' },
  lagMs: { en: 'acknowledge a write only once the standbys have it', fr: 'une réplication synchrone' },
}
const HEALTH_CHECK: Phrases<HealthCheck> = {
  intervalMs: { en: 'check health every #', fr: 'un health check toutes les #' },
  timeoutMs: { en: 'give each check #', fr: 'un délai de # par contrôle' },
  failures: { en: 'avoid a replica after # failed checks', fr: 'l’exclusion d’un réplica après # échecs' },
}
const CONNECTION: Phrases<Connection> = {
  timeoutMs: { en: 'time out after #', fr: 'un timeout de #' },
  deadlineMs: { en: 'set a deadline of #', fr: 'une échéance de #' },
  bulkhead: { en: 'use a bulkhead of #', fr: 'un bulkhead de #' },
  bulkheadWaitMs: { en: 'let a call wait for the bulkhead for up to #', fr: 'une attente au bulkhead d’au plus #' },
}
const RETRY: Phrases<Retry> = {
  attempts: { en: 'make up to # attempts', fr: 'jusqu’à # tentatives' },
  backoffMs: { en: 'start the backoff at #', fr: 'un backoff initial de #' },
  maxBackoffMs: { en: 'cap the backoff at #', fr: 'un backoff plafonné à #' },
  jitter: { en: 'use full jitter', fr: 'une gigue complète (full jitter)' },
  budgetPercent: { en: 'set a retry budget of #', fr: 'un budget de tentatives de #' },
  idempotencyKey: { en: 'send an idempotency key', fr: 'une clé d’idempotence' },
}
const BREAKER: Phrases<Breaker> = {
  failurePercent: { en: 'open a circuit breaker at a failure rate of #', fr: 'un disjoncteur au seuil de #' },
  window: { en: 'have the breaker count the last # calls', fr: 'une fenêtre de disjoncteur de # appels' },
  minimumCalls: { en: 'have the breaker wait for # calls', fr: 'au moins # appels avant l’ouverture' },
  openMs: { en: 'keep it open for #', fr: 'une ouverture de #' },
  perReplica: { en: 'use one breaker per replica', fr: 'un disjoncteur par réplica' },
}
const RATE_LIMIT: Phrases<NonNullable<Connection['rateLimit']>> = {
  rate: { en: 'refuse calls beyond # per second', fr: 'le refus des appels au-delà de # par seconde' },
  burst: { en: 'allow bursts of #', fr: 'des rafales de #' },
}
const CALL: Phrases<CallStep> = {
  coalesce: {
    en: 'coalesce concurrent cache misses on a key',
    fr: 'le regroupement des défauts de cache simultanés sur une clé',
  },
  lateFill: { en: 'let a late response fill the cache', fr: 'le remplissage du cache par les réponses tardives' },
}

/** A remedy adds and removes no component, connection or step, so the two designs line up. */
export function describeChanges(before: Design, after: Design): LocalizedText[] {
  const sentences = [
    sentence(
      { en: 'In a rolling restart', fr: 'Lors d’un redémarrage progressif' },
      changed(ROLLOUT, before.rollout, after.rollout),
    ),
    ...after.components.flatMap((component, index) =>
      describeComponent(before.components[index] as Component, component),
    ),
    ...after.connections.map((connection, index) =>
      describeConnection(before.connections[index] as Connection, connection),
    ),
  ]
  return sentences.flatMap((text) => (text ? nameComponents(text, before) : []))
}

function describeComponent(before: Component, after: Component): (LocalizedText | false)[] {
  const { id } = after
  const checkOf = (one: Component) => (one.kind === 'load-balancer' ? one.healthCheck : undefined)
  const calls = stepsOf(after).map(
    ({ step, path: [, route] }, index) =>
      'call' in step &&
      sentence(
        {
          en: `Where @${id} calls @${step.call} for “${String(route)}”`,
          fr: `Quand @${id} appelle @${step.call} pour « ${String(route)} »`,
        },
        changed(CALL, stepsOf(before)[index]?.step, step),
      ),
  )
  const failoverOf = (one: Component) => (one.kind === 'database' ? one.failover : undefined)
  const removed = Object.entries(REMOVED).filter(([field]) => Reflect.get(before, field) && !Reflect.get(after, field))
  const own = [
    ...changed(COMPONENT, before, after),
    ...removed.map(([, phrase]) => phrase),
    ...changed(FAILOVER, failoverOf(before), failoverOf(after)),
    ...changed(AUTOSCALE, autoscaleOf(before), autoscaleOf(after)),
    ...changed(HEALTH_CHECK, checkOf(before), checkOf(after)),
  ]
  return [sentence({ en: `For @${id}`, fr: `Pour @${id}` }, own), ...calls]
}

function describeConnection(before: Connection, after: Connection): LocalizedText | false {
  // A single attempt only carries a key, so its backoff is never used.
  const backoffMs = after.retry?.attempts === 1 && after.retry.backoffMs
  const unsaidRetry = { attempts: 1, backoffMs, maxBackoffMs: 10_000, jitter: 'full' }
  return sentence({ en: `From @${after.from} to @${after.to}`, fr: `Entre @${after.from} et @${after.to}` }, [
    ...changed(CONNECTION, before, after),
    ...changed(HEALTH_CHECK, before.healthCheck, after.healthCheck),
    ...changed(RETRY, before.retry, after.retry, unsaidRetry),
    ...changed(BREAKER, before.breaker, after.breaker, { window: 20, minimumCalls: 10 }),
    ...changed(RATE_LIMIT, before.rateLimit, after.rateLimit),
  ])
}

function sentence(place: LocalizedText, phrases: readonly LocalizedText[]): LocalizedText | false {
  const { en, fr } = joinPhrases(phrases)
  return phrases.length > 0 && { en: `${place.en}, ${en}.`, fr: `${place.fr}, prévoyez ${fr}.` }
}

/** In a policy that is new, the values in `unsaid` are the format's defaults, and go without saying. */
function changed(
  phrases: Phrases<Record<string, unknown>>,
  before?: object,
  after: object = {},
  unsaid: object = {},
): LocalizedText[] {
  return Object.entries(phrases).flatMap(([field, phrase]) => {
    const [old, value]: unknown[] = [Reflect.get(before ?? unsaid, field), Reflect.get(after, field)]
    if (!phrase || value === undefined || value === false || value === old) return []
    const was = before && typeof old === 'number' && formatValue(field, old)
    const instead = was ? { en: ` instead of ${was.en}`, fr: ` au lieu de ${was.fr}` } : { en: '', fr: '' }
    const { en, fr } = inBoth((lang) => phrase[lang].replace('#', formatValue(field, value)[lang]) + instead[lang])
    return { en, fr: fr.replace(/toutes les 1\ss\b/, 'toutes les secondes') }
  })
}

function formatValue(field: string, value: unknown): LocalizedText {
  if (typeof value !== 'number') return inBoth(() => String(value))
  if (field.endsWith('Ms')) return formatMs(value)
  return field.endsWith('Percent') ? formatPercent(value) : inBoth((lang) => formatNumber(value, lang))
}
