// The status: whether reads and writes get through, and whether the cache holds stale prices.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing, findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { type Stop, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findTrouble, isFatal, ROUTE_FAULTS, type Trouble } from '../../../pattern-parts/status/trouble.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { clientTimeoutMs } from '../claims/claims.ts'
import { type Copies, NO_COPIES, nextCopies } from '../claims/copies.ts'
import { CACHE_TIMEOUT_MS, type CacheSettings } from '../parameters.ts'
import { APPS } from '../protocol/client.ts'
import type { CacheTrace } from '../protocol/trace.ts'

interface Shop extends Present<Copies, CacheTrace> {
  readonly settings: CacheSettings
  readonly variant: string
  /** What keeps the reads from the cache. */
  readonly noCache: LocalizedText | undefined
  /** What is wrong with the reads up to their app, with those that go on to the database, and with the writes. */
  readonly reads: Trouble | undefined
  readonly misses: Trouble | undefined
  readonly writes: Trouble | undefined
}

export function statusRules(settings: CacheSettings, variant: string): StatusRules<Copies, CacheTrace> {
  return {
    fold: { start: NO_COPIES, next: nextCopies },
    examines: ROUTE_FAULTS,
    status(present) {
      const shop = inspect(present, settings, variant)
      return findOutage(shop) ?? findNoCache(shop) ?? findStaleness(shop) ?? findSlowness(shop) ?? healthy(shop)
    },
  }
}

function inspect(present: Present<Copies, CacheTrace>, settings: CacheSettings, variant: string): Shop {
  const rate = settings.requestRate * trafficOf(present)
  const writeRate = (rate * settings.writeShare) / 100
  const noCache = findObstacle(present, 'app1', 'cache')
  const along = (perSecond: number, ...stops: Stop[]) =>
    findTrouble(present, { from: 'client', stops, perSecond, timeoutMs: clientTimeoutMs(settings), settings })
  const db = { ...serverStop('db', settings), perSecond: noCache ? rate : writeRate }
  const reads = along(rate, { id: 'app1' })
  const misses = along(rate, { id: 'app1' }, db)
  return { ...present, settings, variant, noCache, reads, misses, writes: along(writeRate, { id: 'app2' }, db) }
}

/** A late reply can still fill the cache, so slowness does not count. */
const findBlock = (trouble: Trouble | undefined) =>
  trouble?.symptom === 'broken' || trouble?.symptom === 'failing' ? trouble.cause : undefined

const andAlso = (first: LocalizedText, second: LocalizedText): LocalizedText => ({
  en: `${first.en}, and ${second.en}`,
  fr: `${first.fr} et ${second.fr}`,
})

function findOutage(shop: Shop): Status | undefined {
  const { settings, variant, folded, noCache } = shop
  const [noApp, noDb] = [shop.reads, shop.misses].map(findBlock)
  const noWrites = findObstacle(shop, 'client', 'app2') ?? findBlock(shop.writes)
  const cached = Object.keys(folded.cache).length
  const mayHit = cached > 0 || settings.oldCopies || (variant === 'eventFed' && shop.canTalk('cache', 'db'))
  const isEmpty = { en: '@cache is empty', fr: '@cache est vide' }
  const noHits = noCache ?? (mayHit ? undefined : isEmpty)
  const noReads = noApp ?? (noDb && noHits && andAlso(noDb, noHits))
  const hasErrors = [shop.reads, shop.misses, shop.writes].some((trouble) => trouble?.symptom === 'failing')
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
    const prices = counted(cached, ['# price', '# prices'], ['# prix', '# prix'])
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
  return explain({ level: isUncertain(shop.reads) ? null : 'partly-down', cause: noWrites, effect }, then)
}

const isUncertain = (trouble: Trouble | undefined) => isFatal(trouble) || trouble?.level === null

function findNoCache({ noCache, misses }: Shop): Status | undefined {
  if (!noCache) return undefined
  const { en, fr } = formatMs(CACHE_TIMEOUT_MS)
  const effect = {
    en: `each read waits ${en} for it, and then queries @db`,
    fr: `chaque lecture l’attend ${fr}, puis interroge @db`,
  }
  return explain({ level: isUncertain(misses) ? null : 'degraded', cause: noCache, effect })
}

function findStaleness(shop: Shop): Status | undefined {
  const { t, settings, variant, folded } = shop
  // A price is stale in any case while the write travels from the database to the cache.
  const usualUs = (2 * maxLatencyMs(settings) + CACHE_TIMEOUT_MS) * US_PER_MS
  const count = Object.values(folded.stale).filter((since) => t - since.t > usualUs).length
  const stale = counted(count, ['# stale price', '# stale prices'], ['# prix périmé', '# prix périmés'])
  const writer = variant === 'eventFed' ? 'db' : 'app2'
  const status = isUncertain(shop.reads) ? null : 'behind'
  if (!shop.canSend(writer, 'cache')) {
    const { en, fr } = count > 0 ? stale : { en: 'no stale price yet', fr: 'des prix encore à jour' }
    return say(
      status,
      `@${writer} cannot reach @cache, so writes do not refresh it. It holds ${en}.`,
      `@${writer} ne peut pas joindre @cache, que les écritures n’actualisent donc plus. Il contient ${fr}.`,
    )
  }
  if (count === 0) return undefined
  const { en, fr } = describeRefresh(shop)
  // Deleting first leaves stale prices even without a fault.
  const isUsual = variant === 'deleteFirst' && !findSlowness(shop)
  return say(isUsual ? 'working' : status, `@cache serves ${stale.en}, ${en}.`, `@cache sert ${stale.fr}, ${fr}.`)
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

function findSlowness(shop: Shop): Status | undefined {
  const { settings, reads, misses, writes } = shop
  if (reads) return explain(isFatal(reads) ? { ...reads, level: null } : reads)
  const route = { from: 'app1', stops: [{ id: 'cache', events: 1 }], timeoutMs: CACHE_TIMEOUT_MS, settings }
  const hits = findTrouble(shop, { ...route, perSecond: settings.requestRate * trafficOf(shop) })
  if (hits) {
    const { en, fr } = formatMs(CACHE_TIMEOUT_MS)
    const then = {
      en: `Each read waits up to ${en} for @cache before trying @db.`,
      fr: `Chaque lecture attend @cache jusqu’à ${fr} avant d’essayer @db.`,
    }
    return explainWith({ level: 'degraded', cause: hits.cause }, then)
  }
  const trouble = misses ?? writes
  if (!trouble) return undefined
  const then = { en: 'Cache hits are not affected.', fr: 'Les lectures que sert @cache n’en pâtissent pas.' }
  return explainWith({ level: isUncertain(misses) ? null : 'degraded', cause: trouble.cause }, then)
}

function healthy({ variant }: Shop): Status {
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
