// Every remedy that can be offered. Each is one idea with ordinary values, or a named pair. They are tried and listed in this
// order, never by their figures, because settings that are tuned to one fault also score best on it.
// Sources: Nygard, "Release It!" (2018), chapter 5; Beyer et al., "Site Reliability Engineering" (2016), chapter 22.
import type { Design, Objective } from '../../designer/design.ts'
import { readDesign } from '../../designer/document/readDesign.ts'
import { writeDesign } from '../../designer/document/writeDesign.ts'
import { joinWithAnd } from '../../text/grammar.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import * as calls from './calls.ts'
import { shortenTtl } from './freshness.ts'
import * as load from './load.ts'
import * as limits from './loosenLimits.ts'
import * as redundancy from './redundancy.ts'
import type { Symptom } from './symptom.ts'

interface Entry extends LocalizedText {
  readonly id: string
  /** Returns the changed design. If the remedy does not apply, it returns nothing, or the same design. */
  propose(symptom: Symptom): Design | undefined
  /** The objectives that it is for. Default: `SERVICE`. */
  readonly objectives?: readonly Objective['kind'][]
  /** Timeouts and retries can turn a passing overload into a collapse, so they must also withstand a spike. */
  readonly facesSpike?: true
  /** It could only fix the objectives for which it was not proposed by luck, so it gets no credit for them. */
  readonly fixesOnlyTargets?: true
  /** The limit that it loosens may be there for another fault, so it must also withstand those. */
  readonly loosens?: true
  /** The id of the simpler remedy that it contains. It is only offered beside that one if it does better. */
  readonly contains?: string
}

const SERVICE: readonly Objective['kind'][] = ['success', 'recovery', 'backlog', 'database-calls']

const loosening = (entries: readonly Entry[]): Entry[] => entries.map((entry) => ({ ...entry, loosens: true }))

/** A group is only tried for the objectives that the earlier ones leave without enough advice. */
const CATALOGUE: readonly (readonly Entry[])[] = [
  [
    {
      id: 'backoff',
      en: 'a longer backoff with idempotency keys',
      fr: 'un backoff plus long avec des clés d’idempotence',
      propose: calls.backOffFromQuota,
    },
  ],
  loosening([
    { id: 'larger-bulkhead', en: 'a larger bulkhead', fr: 'un bulkhead plus grand', propose: limits.enlargeBulkhead },
    { id: 'pool', en: 'a pool that waits', fr: 'un pool avec attente', propose: limits.waitForBulkhead },
    {
      id: 'higher-rate-limit',
      en: 'a higher rate limit',
      fr: 'une limite de débit plus élevée',
      propose: limits.raiseRateLimit,
    },
    {
      id: 'looser-breaker',
      en: 'a less sensitive breaker',
      fr: 'un disjoncteur moins sensible',
      propose: limits.loosenBreaker,
    },
    {
      id: 'replica-breaker',
      en: 'a breaker per replica',
      fr: 'un disjoncteur par réplica',
      propose: limits.splitBreaker,
    },
    {
      id: 'larger-budget',
      en: 'a larger retry budget',
      fr: 'un budget de tentatives plus élevé',
      propose: limits.raiseBudget,
      facesSpike: true,
    },
    { id: 'longer-timeout', en: 'a longer timeout', fr: 'un timeout plus long', propose: limits.lengthenTimeout },
    {
      id: 'longer-wait',
      en: 'a longer waiting limit',
      fr: 'une limite d’attente plus longue',
      propose: limits.lengthenWait,
    },
    { id: 'longer-queue', en: 'a longer queue', fr: 'une file plus longue', propose: limits.lengthenQueue },
  ]),
  [
    {
      id: 'idempotency-key',
      en: 'idempotency keys',
      fr: 'des clés d’idempotence',
      propose: calls.sendKeys,
      objectives: ['no-duplicate-write'],
      fixesOnlyTargets: true,
    },
    { id: 'longer-lease', en: 'a longer lease', fr: 'un bail plus long', propose: limits.lengthenLease },
    { id: 'shorter-lease', en: 'a shorter lease', fr: 'un bail plus court', propose: limits.shortenLease },
    {
      id: 'synchronous',
      en: 'synchronous replication',
      fr: 'la réplication synchrone',
      propose: redundancy.replicateSynchronously,
      objectives: ['no-lost-write', 'fresh-reads'],
    },
    {
      id: 'shorter-ttl',
      en: 'a shorter TTL',
      fr: 'un TTL plus court',
      propose: shortenTtl,
      objectives: ['fresh-reads'],
    },
  ],
  loosening([
    { id: 'redelivery', en: 'more redeliveries', fr: 'plus de livraisons', propose: limits.allowMoreDeliveries },
  ]),
  [
    { id: 'health-check', en: 'health checks', fr: 'des health checks', propose: redundancy.checkHealth },
    {
      id: 'faster-health-check',
      en: 'faster health checks',
      fr: 'des health checks plus rapides',
      propose: redundancy.checkSooner,
    },
    {
      id: 'replica',
      en: 'one more replica',
      fr: 'un réplica de plus',
      propose: redundancy.addReplica,
      fixesOnlyTargets: true,
    },
  ],
  [
    { id: 'failover', en: 'automatic failover', fr: 'le basculement automatique', propose: redundancy.failOver },
    {
      id: 'any-standby',
      en: 'writes that need only one standby',
      fr: 'des écritures qui n’attendent qu’un réplica de secours',
      propose: redundancy.needOneStandby,
    },
    { id: 'drain', en: 'draining', fr: 'le drainage des connexions', propose: redundancy.drain },
    {
      id: 'spread',
      en: 'redundancy across zones',
      fr: 'la redondance entre zones',
      propose: redundancy.spreadOverZones,
    },
  ],
  [
    {
      id: 'drain-pair',
      en: 'draining with a second replica',
      fr: 'le drainage avec un second réplica',
      propose: redundancy.drainPairs,
      contains: 'drain',
    },
  ],
  [
    {
      id: 'no-hashing',
      en: 'least-connections balancing instead of hashing',
      fr: 'la répartition au moindre nombre de connexions plutôt que par hachage',
      propose: load.stopHashing,
    },
  ],
  [{ id: 'timeout', en: 'a timeout', fr: 'un timeout', propose: calls.timeOut, facesSpike: true }],
  [
    {
      id: 'optional-timeout',
      en: 'a short timeout on an optional call',
      fr: 'un timeout court sur un appel facultatif',
      propose: calls.hurryOptionalCalls,
      contains: 'timeout',
      facesSpike: true,
    },
    {
      id: 'cache-bypass',
      en: 'a cache timeout and capacity behind the cache',
      fr: 'un timeout sur le cache et de la capacité derrière lui',
      propose: load.bypassCache,
      contains: 'timeout',
      facesSpike: true,
    },
  ],
  [
    { id: 'retry', en: 'retries', fr: 'de nouvelles tentatives', propose: calls.retry, facesSpike: true },
    { id: 'retry-budget', en: 'a retry budget', fr: 'un budget de tentatives', propose: calls.budgetRetries },
  ],
  [
    { id: 'breaker', en: 'a circuit breaker', fr: 'un disjoncteur', propose: calls.addBreaker },
    { id: 'bulkhead', en: 'a bulkhead', fr: 'un bulkhead', propose: load.addBulkhead },
    {
      id: 'client-bulkhead',
      en: 'a bulkhead on the client that holds the workers',
      fr: 'un bulkhead sur le client qui monopolise les workers',
      propose: load.confineMainClient,
    },
    { id: 'shed', en: 'load shedding', fr: 'le délestage', propose: load.shed },
    {
      id: 'cancel',
      en: 'cancelling abandoned work',
      fr: 'l’annulation du travail abandonné',
      propose: load.cancelAbandoned,
      objectives: ['recovery'],
    },
    {
      id: 'late-fill',
      en: 'late cache fills',
      fr: 'le remplissage tardif du cache',
      propose: load.fillLate,
      objectives: ['recovery'],
    },
    { id: 'rate-limit', en: 'a rate limit', fr: 'une limite de débit', propose: load.limitLargestClient },
    { id: 'coalesce', en: 'coalescing', fr: 'le regroupement des défauts de cache', propose: load.coalesce },
    {
      id: 'least-connections',
      en: 'least-connections balancing',
      fr: 'la répartition au moindre nombre de connexions',
      propose: load.preferIdleReplicas,
    },
    {
      id: 'serve-stale',
      en: 'stale content from the CDN',
      fr: 'du contenu périmé servi par le CDN',
      propose: load.serveStale,
    },
    { id: 'fewer-workers', en: 'fewer workers', fr: 'moins de workers', propose: load.fitQuota },
    {
      id: 'higher-minimum',
      en: 'more replicas in advance',
      fr: 'plus de réplicas prêts à l’avance',
      propose: load.raiseMinimum,
    },
  ],
  [{ id: 'workers', en: 'more workers', fr: 'plus de workers', propose: load.addWorkers }],
]

const ENTRIES = CATALOGUE.flat()

export interface Candidate extends Pick<Entry, 'id' | 'facesSpike' | 'fixesOnlyTargets' | 'loosens' | 'contains'> {
  readonly design: Design
  /** The ids of the objectives for which it was proposed. */
  readonly targets: readonly string[]
}

/** Returns the candidates of each group. One that changes nothing, changes a third party or is not a valid design is left out. */
export function candidatesFor(design: Design, symptoms: ReadonlyMap<string, Symptom>): Candidate[][] {
  const keyOf = (one: Design) => JSON.stringify(writeDesign(one))
  const thirdPartiesOf = ({ components }: Design) =>
    JSON.stringify(components.filter(({ kind }) => kind === 'third-party'))
  const known = new Set([keyOf(design)])
  return CATALOGUE.map((group) =>
    group.flatMap(({ id, propose, objectives = SERVICE, facesSpike, fixesOnlyTargets, loosens, contains }) => {
      const proposals = [...symptoms].flatMap(([target, symptom]) => {
        const changed = objectives.includes(symptom.objective.kind) ? propose(symptom) : undefined
        return changed ? { target, changed, key: keyOf(changed) } : []
      })
      const first = proposals.find(({ key }) => !known.has(key))
      if (!first || thirdPartiesOf(first.changed) !== thirdPartiesOf(design)) return []
      known.add(first.key)
      const targets = proposals.filter(({ key }) => key === first.key).map(({ target }) => target)
      return 'design' in readDesign(writeDesign(first.changed))
        ? { id, facesSpike, fixesOnlyTargets, loosens, contains, design: first.changed, targets }
        : []
    }),
  )
}

/** Lists the remedies and the mitigations of a case together. */
export function inCatalogueOrder<Offer extends { readonly id: string }>(
  advice: Record<'remedies' | 'mitigations', readonly Offer[]>,
): Offer[] {
  return ENTRIES.flatMap((entry) => [...advice.remedies, ...advice.mitigations].filter(({ id }) => id === entry.id))
}

/** Lists the kinds of these remedies, as in "a timeout and retries". One that another contains is not named twice. */
export function nameRemedies(ids: readonly string[], language: Language): string {
  const entries = ENTRIES.filter(({ id }) => ids.includes(id))
  return joinWithAnd(
    entries.filter(({ id }) => !entries.some(({ contains }) => contains === id)).map((entry) => entry[language]),
    language,
  )
}

/** For a case without advice. It does not say that these failed to help, since one may have been refused for its cost. */
export function describeNoRemedy(tried: readonly string[], language: Language): string {
  const names = nameRemedies(tried, language)
  if (!names) return { en: 'No standard remedy applies.', fr: 'Aucun remède classique ne s’applique.' }[language]
  return {
    en: `We found no remedy to offer. Tried: ${names}.`,
    fr: `Nous n’avons trouvé aucun remède à proposer. Remèdes essayés : ${names}.`,
  }[language]
}
