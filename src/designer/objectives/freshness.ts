// What the settings alone say about `fresh-reads`: whether the caches and the standbys can meet it, and with which TTLs.
import type { LocalizedText } from '../../text/localizedText.ts'
import { inBoth, joinPhrases, joinSentences } from '../../text/sentences.ts'
import { nameComponents } from '../causes/componentNames.ts'
import type { Client, Database, Design, Objective } from '../design.ts'
import {
  type Chain,
  type ChangingRead,
  changingDatabasesOf,
  changingReadsOf,
  lagOf,
  stalenessOfChain,
  stalestOf,
  worstStalenessMs,
} from '../document/cachedReads.ts'
import { clientsOf } from '../document/wiring.ts'
import { roundTimeout } from '../roundTimeout.ts'
import { formatMs } from './wording.ts'

/** The share of the allowed staleness that goes to TTLs. The rest is for the time that a read takes to reach an entry. */
const TTL_SHARE = 0.5

/** Reaching the limit counts as exceeding it, since a response is already old when it is stored or read. */
const reaches = (ms: number, staleMs: number): boolean => ms > 0 && ms >= staleMs

/** Returns the chain whose entries can be the furthest out of date, if they reach the limit. */
function findLongChain(design: Design, staleMs: number): Chain | undefined {
  const chain = stalestOf(changingReadsOf(withoutIdleRoutes(design)).map(({ stalest }) => stalest))
  return chain && reaches(stalenessOfChain(chain), staleMs) ? chain : undefined
}

/** Reads go to any replica, so a lag can exceed the limit without the help of a cache. */
function findLongLag(design: Design, staleMs: number): Database | undefined {
  return changingDatabasesOf(withoutIdleRoutes(design)).find((database) => reaches(lagOf(database), staleMs))
}

/** A design without any traffic is there for manual requests, which can take every route. */
function withoutIdleRoutes(design: Design): Design {
  if (clientsOf(design).every(({ rate }) => rate === 0)) return design
  const usedRoutesOf = ({ rate, routes }: Client) =>
    Object.fromEntries(Object.entries(routes).filter(([, share]) => rate * share > 0))
  const components = design.components.map((one) =>
    one.kind === 'client' ? { ...one, routes: usedRoutesOf(one) } : one,
  )
  return { ...design, components }
}

/** True if TTLs and lags add up to what the objective allows, or more, so that only luck lets a run meet it. */
export function isOutlasted(design: Design, objective: Objective): boolean {
  if (objective.kind !== 'fresh-reads') return false
  return Boolean(findLongChain(design, objective.staleMs) ?? findLongLag(design, objective.staleMs))
}

/** True if an entry may exceed the limit, counting outages and slow calls. No run shows that until it is longer than the limit. */
export function isSlowToTest(design: Design, staleMs: number): boolean {
  const keptMs = worstStalenessMs(design)
  // A response is already old when it is stored, by as long as its caller waits.
  const callMs = Math.max(0, ...design.connections.map(({ timeoutMs }) => timeoutMs ?? 0))
  return staleMs > 0 && keptMs > 0 && keptMs + callMs >= staleMs
}

/** Along a chain, TTLs and a standby's lag add up, so its caches share what the lag leaves. */
function longestTtlMs({ lagMs, depth }: ChangingRead, staleMs: number): number {
  return (TTL_SHARE * (staleMs - lagMs)) / depth
}

interface ShorterTtl {
  readonly ttlMs: number
  /** The ids of the caches and CDNs that need it. */
  readonly caches: readonly string[]
}

/** Returns nothing if no TTL is short enough. */
export function findShorterTtl(design: Design, staleMs: number): ShorterTtl | undefined {
  const reads = changingReadsOf(design)
  const limitMs = Math.min(...reads.map((read) => longestTtlMs(read, staleMs)))
  if (reads.length === 0 || limitMs < 1) return undefined
  const caches = reads.filter(({ cache }) => cache.ttlMs > limitMs).map(({ cache }) => cache.id)
  return { ttlMs: roundTimeout(limitMs, Math.floor), caches: [...new Set(caches)] }
}

/** Says why no TTL is short enough, if none is, or what else keeps entries too long. */
export function obstacleToFreshReads(design: Design, staleMs: number): LocalizedText | null {
  const hopeless = changingReadsOf(design).filter((read) => longestTtlMs(read, staleMs) < 1)
  const lagging = hopeless.find(({ lagMs }) => lagMs > 0)
  if (lagging && staleMs > 0) return lagLeavesNoTtl(lagging.cache.id)
  if (hopeless[0]) return neverInvalidated(hopeless[0].cache.id)
  const expired = findLongChain(design, staleMs)?.expired
  return expired ? adviseNoExpired(expired.cdn) : null
}

/** Says why an objective that `isOutlasted` cannot hold, and what to change. Returns nothing for any other. */
export function describeOutlasted(design: Design, objective: Objective): LocalizedText | undefined {
  if (objective.kind !== 'fresh-reads') return undefined
  const { staleMs } = objective
  const chain = findLongChain(design, staleMs)
  if (!chain) {
    const database = findLongLag(design, staleMs)
    return database && nameComponents(describeLongLag(database, staleMs), design)
  }
  const { expired, ...fresh } = chain
  const shorter = findShorterTtl(design, staleMs)
  const ttlAdvice = shorter ? adviseTtl(shorter) : obstacleToFreshReads(design, staleMs)
  const advice = [reaches(stalenessOfChain(fresh), staleMs) && ttlAdvice, expired && adviseNoExpired(expired.cdn)]
  return nameComponents(joinSentences([describeLongChain(chain, staleMs), ...advice]), design)
}

function describeLongChain(chain: Chain, staleMs: number): LocalizedText {
  const [outer, ...inner] = chain.caches.map(({ id }) => `@${id}`)
  const kept = formatMs(stalenessOfChain(chain))
  const parts = joinPhrases([
    ...inner.map((cache) => ({ en: `the TTL of ${cache}`, fr: `le TTL de ${cache}` })),
    chain.expired && {
      en: `“Serve stale on error” (staleIfErrorMs), which the errors of @${chain.expired.failing} set off`,
      fr: `«\u202fCopie périmée si erreur\u202f» (staleIfErrorMs), que déclenchent les erreurs de @${chain.expired.failing}`,
    },
    chain.lagMs > 0 && { en: 'the lag of a standby', fr: 'le retard d’un réplica de secours' },
  ])
  const fact = parts.en
    ? {
        en: `Counting ${parts.en}, an entry of ${outer} can be ${kept.en} out of date`,
        fr: `En comptant ${parts.fr}, une entrée de ${outer} peut avoir ${kept.fr} de retard`,
      }
    : { en: `An entry stays in ${outer} for ${kept.en}`, fr: `Une entrée reste ${kept.fr} dans ${outer}` }
  return exceedsLimit(fact, staleMs)
}

function describeLongLag(database: Database, staleMs: number): LocalizedText {
  const lag = formatMs(lagOf(database))
  const fact = {
    en: `A standby of @${database.id} answers reads with a lag of ${lag.en}`,
    fr: `Un réplica de secours de @${database.id} répond aux lectures avec un décalage de ${lag.fr}`,
  }
  const advice = {
    en: 'Make the replication synchronous, or allow more staleness than that lag.',
    fr: 'Rendez la réplication synchrone, ou tolérez un retard supérieur à ce décalage.',
  }
  return joinSentences([exceedsLimit(fact, staleMs), advice])
}

function exceedsLimit(fact: LocalizedText, staleMs: number): LocalizedText {
  const limit = formatMs(staleMs)
  return {
    en: `${fact.en}, and the objective allows ${limit.en} of staleness, so an answer can be older than that.`,
    fr: `${fact.fr}, et l’objectif tolère ${limit.fr} de retard\u00a0: une réponse peut donc dépasser cette limite.`,
  }
}

function adviseTtl({ ttlMs, caches }: ShorterTtl): LocalizedText {
  const names = joinPhrases(caches.map((id) => inBoth(() => `@${id}`)))
  const ttl = formatMs(ttlMs)
  return { en: `Try a TTL of ${ttl.en} for ${names.en}.`, fr: `Essayez un TTL de ${ttl.fr} pour ${names.fr}.` }
}

function adviseNoExpired(cdn: string): LocalizedText {
  return {
    en: `Turn off “Serve stale on error” for @${cdn}.`,
    fr: `Désactivez «\u202fCopie périmée si erreur\u202f» pour @${cdn}.`,
  }
}

function neverInvalidated(id: string): LocalizedText {
  return {
    en: `A write invalidates no entry of @${id}, so no TTL rules out stale reads. Allow some staleness in the objective, or read without that cache.`,
    fr: `Une écriture n’invalide aucune entrée de @${id} : aucun TTL n’exclut donc les lectures périmées. Tolérez un certain retard dans l’objectif, ou lisez sans passer par ce cache.`,
  }
}

function lagLeavesNoTtl(id: string): LocalizedText {
  return {
    en: `The TTL of @${id} adds to the lag of the standbys behind it, which already uses up the allowed staleness. Reduce that lag first.`,
    fr: `Le TTL de @${id} s’ajoute au retard des réplicas de secours situés derrière lui, qui atteint déjà le retard toléré. Réduisez d’abord leur retard.`,
  }
}
