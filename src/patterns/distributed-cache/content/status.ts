// The status: whether reads and writes get through, and whether the cache holds stale prices.

import { explain, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeMissing, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { diagnoseOpenRoutes } from '../../../pattern-parts/status/partialFaults.ts'
import { readOrWrite } from '../../../pattern-parts/status/requestKinds.ts'
import { findFatalFault, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { combineFolds } from '../../../pattern-parts/status/statusFolds.ts'
import { ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { clientTimeoutMs } from '../claims/claims.ts'
import { NO_COPIES, nextCopies } from '../claims/copies.ts'
import { CACHE_TIMEOUT_MS, type CacheSettings } from '../parameters.ts'
import { cacheFields } from '../protocol/cache.ts'
import { APPS } from '../protocol/client.ts'
import { type CacheTrace, expiringKeyOf } from '../protocol/trace.ts'
import { findAbandonedLease, leasesFold } from './abandonedLeases.ts'

/** When the TTL of each key's latest value ends (µs). Until then, the cache can serve it as stale, even once it is deleted. */
const expiriesFold: TraceFold<Readonly<Record<string, number>>, CacheTrace> = {
  start: {},
  next(expiries, event) {
    if (event.type === 'node.crashed' && event.node === 'cache') return {}
    if (event.type === 'timer.set') {
      const key = expiringKeyOf(event.timer)
      return key === null ? expiries : { ...expiries, [key]: event.due }
    }
    const { items } = cacheFields.changedBy(event)
    return items ? { ...Object.fromEntries(Object.keys(items).map((key) => [key, Infinity])), ...expiries } : expiries
  },
}

const fold = combineFolds({
  copies: { start: NO_COPIES, next: nextCopies },
  expiries: expiriesFold,
  leases: leasesFold,
})

type Folded = typeof fold.start

interface Shop extends Present<Folded, CacheTrace> {
  readonly settings: CacheSettings
  readonly variant: string
  /** What keeps the reads from their app, from the cache and from the database, and the writes from the database. */
  readonly noApp: LocalizedText | undefined
  readonly noCache: LocalizedText | undefined
  readonly noDb: LocalizedText | undefined
  readonly noWrites: LocalizedText | undefined
}

const HITS_SPARED = { en: 'Cache hits are not affected.', fr: 'Les lectures que sert @cache ne sont pas touchées.' }

export function statusRules(settings: CacheSettings, variant: string): StatusRules<Folded, CacheTrace> {
  const absorbs = absorbedByCalls(['client', ...APPS], ['db'], offRoute())
  const onCacheClock =
    variant === 'eventFed'
      ? { en: 'only the pace of its polls depends on it', fr: 'seul le rythme de son polling en dépend' }
      : { en: 'it only changes when entries expire', fr: 'cela ne change que le moment où les entrées expirent' }
  return {
    fold,
    examines: ROUTE_FAULTS,
    absorbs: (kind, node, present) =>
      kind === 'drift' && node === 'cache' ? onCacheClock : absorbs(kind, node, present),
    kindOf: readOrWrite,
    status(present) {
      const noApp = findFatalFault(present, ['client', 'app1'])
      const noCache = findNoReply(present, 'app1', 'cache')
      const noDb = findFatalFault(present, ['client', 'app1', 'db'])
      const noWrites = findNoReply(present, 'client', 'app2') ?? findFatalFault(present, ['app2', 'db'])
      const shop = { ...present, settings, variant, noApp, noCache, noDb, noWrites }
      const unserved = findUnserved(shop)
      if (unserved?.level === 'stopped') return unserved
      const fault = findSlowness(shop) ?? unserved ?? findNoCache(shop) ?? findFullDisk(present, ['db'])
      return fault ?? findStaleness(shop) ?? findLeaseWait(shop) ?? healthy(shop)
    },
  }
}

const andAlso = (first: LocalizedText, second: LocalizedText): LocalizedText => ({
  en: `${first.en}, and ${second.en}`,
  fr: `${first.fr} et ${second.fr}`,
})

function findUnserved(shop: Shop): Ruling | undefined {
  const { t, settings, variant, folded, noApp, noCache, noDb, noWrites } = shop
  const cached = Object.keys(folded.copies.cache).length
  const servesOld = variant === 'leases' && settings.oldCopies && Object.values(folded.expiries).some((end) => end > t)
  const mayHit = cached > 0 || servesOld || (variant === 'eventFed' && shop.canTalk('cache', 'db'))
  const isEmpty = { en: '@cache is empty', fr: '@cache est vide' }
  const noHits = noCache ?? (mayHit ? undefined : isEmpty)
  const noReads = noApp ?? (noDb && noHits && andAlso(noDb, noHits))
  const hasErrors = shop.faults.fail.db === 100
  const fate = hasErrors
    ? { en: 'do not succeed', fr: 'n’aboutissent pas' }
    : { en: 'get no response', fr: 'restent sans réponse' }
  if (noReads && noWrites) {
    const obstacles = noApp ? andAlso(noApp, noWrites) : noReads
    const hasApp = APPS.some((app) => shop.canTalk('client', app))
    const { en, fr } = hasApp ? obstacles : describeMissing(shop, APPS, APPS.length, { en: 'apps', fr: 'applis' })
    return say(
      'stopped',
      `${en}, so reads and writes ${fate.en}.`,
      `${fr}, donc les lectures et les écritures ${fate.fr}.`,
    )
  }
  if (noReads)
    return say(
      'partly-down',
      `${noReads.en}, so reads ${fate.en}. They never use @app2.`,
      `${noReads.fr}, donc les lectures ${fate.fr}. Elles ne basculent jamais vers @app2.`,
    )
  if (noDb) {
    const prices =
      cached === 0 && servesOld
        ? { en: 'only invalidated prices', fr: 'seulement des prix invalidés' }
        : counted(cached, ['# price', '# prices'], ['# prix', '# prix'])
    return say(
      'partly-down',
      `${noDb.en}, so ${noWrites ? 'writes and ' : ''}cache misses ${fate.en}. Reads depend on @cache, which holds ${prices.en}.`,
      `${noDb.fr}\u00a0: ${noWrites ? `les écritures ${fate.fr}, et ` : ''}une lecture n’aboutit que grâce à @cache, qui contient ${prices.fr}.`,
    )
  }
  if (!noWrites) return undefined
  const then = noCache
    ? {
        en: 'Reads time out at @cache, and fall back on @db.',
        fr: 'Sans réponse de @cache, les lectures se rabattent sur @db.',
      }
    : { en: 'Reads take another route, through @app1.', fr: 'Les lectures, elles, passent par @app1.' }
  const effect = { en: `writes ${fate.en}`, fr: `les écritures ${fate.fr}` }
  return explain({ level: 'partly-down', cause: noWrites, effect }, then)
}

function findNoCache({ noCache }: Shop): Ruling | undefined {
  if (!noCache) return undefined
  const { en, fr } = formatMs(CACHE_TIMEOUT_MS)
  const effect = {
    en: `each read waits ${en} for it, and then queries @db`,
    fr: `chaque lecture l’attend ${fr}, puis interroge @db`,
  }
  return explain({ level: 'degraded', cause: noCache, effect })
}

function findLeaseWait(shop: Shop): Ruling | undefined {
  const lease = findAbandonedLease(shop.folded.leases, shop)
  if (!lease) return undefined
  const [reads, lectures] = shop.settings.keys > 1 ? ['Some reads', 'Certaines lectures'] : ['Reads', 'Les lectures']
  const [failed, aEchoue] =
    lease.stage === 'failed'
      ? ['could not fill @cache', 'n’a pas pu remplir @cache']
      : ['got no reply in time', 'n’a pas eu de réponse à temps']
  const { en, fr } = formatMs(shop.settings.leaseTime)
  return say(
    'partly-down',
    `${reads} wait for a lease whose holder ${failed}, until it expires. A lease lasts ${en}.`,
    `${lectures} attendent l’expiration d’un bail dont le détenteur ${aEchoue}. Un bail dure ${fr}.`,
  )
}

/** A price is stale in any case while the write travels from the database to the cache. */
function describeStale({ t, settings, folded }: Shop): LocalizedText | undefined {
  const usualUs = (2 * maxLatencyMs(settings) + CACHE_TIMEOUT_MS) * US_PER_MS
  const count = Object.values(folded.copies.stale).filter((since) => t - since.t > usualUs).length
  if (count === 0) return undefined
  return counted(count, ['# stale price', '# stale prices'], ['# prix périmé', '# prix périmés'])
}

const writerOf = (variant: string) => (variant === 'eventFed' ? 'db' : 'app2')

function findStaleness(shop: Shop): Ruling | undefined {
  const stale = describeStale(shop)
  const writer = writerOf(shop.variant)
  const isSilent = shop.variant === 'eventFed' && !shop.settings.events
  if (isSilent || !shop.canSend(writer, 'cache')) {
    const [why, pourquoi] = isSilent
      ? ['sends no events to', 'n’envoie aucun événement à']
      : ['cannot reach', 'ne peut pas joindre']
    const [en, fr] = stale
      ? [stale.en, `Il contient ${stale.fr}`]
      : ['no stale price yet', 'Aucun prix n’est encore périmé']
    return say(
      stale ? 'behind' : 'degraded',
      `@${writer} ${why} @cache, so writes do not refresh it. It holds ${en}.`,
      `@${writer} ${pourquoi} @cache, donc les écritures ne l’actualisent plus. ${fr}.`,
    )
  }
  if (!stale) return undefined
  const { en, fr } = describeRefresh(shop)
  // Deleting first leaves stale prices even without a fault.
  const level = shop.variant === 'deleteFirst' ? 'working' : 'behind'
  return say(level, `@cache serves ${stale.en}, ${en}.`, `@cache sert ${stale.fr}, ${fr}.`)
}

function describeRefresh({ settings, variant }: Shop): LocalizedText {
  if (variant === 'eventFed')
    return { en: 'until it gets the latest changes from @db', fr: 'en attendant que @db lui envoie ses modifications' }
  if (!settings.expiry)
    return {
      en: 'which only another write can clear, since entries never expire',
      fr: 'que seule une autre écriture peut corriger, car les entrées n’expirent pas',
    }
  const { en, fr } = formatMs(1000 * settings.ttl)
  return {
    en: `until the next write or the end of the ${en} TTL`,
    fr: `jusqu’à la prochaine écriture ou à la fin du TTL de ${fr}`,
  }
}

function findSlowness(shop: Shop): Ruling | undefined {
  const { settings, variant, noApp, noCache, noDb, noWrites } = shop
  const rate = settings.requestRate * trafficOf(shop)
  const writeRate = (rate * settings.writeShare) / 100
  const toApp = { from: 'client', perSecond: rate, timeoutMs: clientTimeoutMs(settings), settings }
  const db = { ...serverStop('db', settings), perSecond: noCache ? rate : writeRate }
  const reads = { ...toApp, stops: [{ id: 'app1' }] }
  const hits = { ...toApp, from: 'app1', stops: [{ id: 'cache', events: 1 }], timeoutMs: CACHE_TIMEOUT_MS }
  const misses = { ...toApp, stops: [{ id: 'app1' }, db] }
  const writes = { ...toApp, stops: [{ id: 'app2' }, db], perSecond: writeRate }
  const refreshes = { ...writes, from: writerOf(variant), stops: [{ id: 'cache' }] }
  const out = noApp ?? noDb ?? noWrites ?? noCache
  const hindrance = diagnoseOpenRoutes(shop, [reads, hits, misses, writes, refreshes], out)
  if (!hindrance) return undefined
  const stale = describeStale(shop)
  if (stale) return explain(hindrance, { en: `@cache holds ${stale.en}.`, fr: `@cache contient ${stale.fr}.` })
  if (out || diagnoseOpenRoutes(shop, [reads])) return explain(hindrance)
  if (!diagnoseOpenRoutes(shop, [hits])) return explain(hindrance, HITS_SPARED)
  const { en, fr } = formatMs(CACHE_TIMEOUT_MS)
  return explain(hindrance, {
    en: `After ${en}, reads try @db.`,
    fr: `Au bout de ${fr}, une lecture se rabat sur @db.`,
  })
}

function healthy({ variant }: Shop): Ruling {
  if (variant === 'eventFed')
    return say(
      'working',
      '@cache answers the reads, and gets each new price from @db.',
      '@cache répond aux lectures, et @db lui transmet chaque nouveau prix.',
    )
  return say(
    'working',
    'Reads try @cache first, so only misses and writes reach @db.',
    'Les lectures essaient d’abord @cache, et @db ne reçoit que les écritures et les lectures qu’il ne peut pas servir.',
  )
}
