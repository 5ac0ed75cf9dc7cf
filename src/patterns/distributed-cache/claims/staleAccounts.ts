// What went wrong when a stale price was not invalidated, or outlived its TTL.

import { deadlineAt } from '../../../pattern-parts/accounts/diagrams.ts'
import { causesOf, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { formatTyped } from '../../../pattern-parts/accounts/typedValues.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { Json } from '../../../sim/json.ts'
import type { MessageDelivered, TraceEvent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount } from '../../../text/numbers.ts'
import { joinSentences } from '../../../text/sentences.ts'
import type { CacheSettings } from '../parameters.ts'
import { cacheFields } from '../protocol/cache.ts'
import { databaseFields } from '../protocol/database.ts'
import type { CacheTrace, Message, Values } from '../protocol/trace.ts'
import { NO_COPIES, nextCopies } from './copies.ts'
import { lifetimesFold } from './staleness.ts'

type Run = Violation<CacheSettings, CacheTrace>

interface StaleEntry {
  readonly key: string
  /** The event at which it became stale, or was stored although it was stale. */
  readonly since: TraceEvent<CacheTrace>
  readonly cached: LocalizedText
  /** What the database held at that event. */
  readonly current: LocalizedText
}

function formatPrice(price: Json | undefined): LocalizedText {
  if (price === undefined || price === null) return { en: '∅', fr: '∅' }
  const text = formatTyped(price)
  return typeof price === 'number' ? formatAmount(price) : { en: text, fr: text }
}

/** Both monitors first cite the event at which the entry became stale. */
function findStaleEntry(
  violation: Run,
  staleSince: Readonly<Record<string, EventRef>>,
  stored: Values,
  db: Values,
): StaleEntry {
  const [key] = required(Object.entries(staleSince).find(([, { id }]) => id === violation.event.evidence[0]))
  return {
    key,
    since: required(violation.evidence[0]),
    cached: formatPrice(stored[key]),
    current: formatPrice(ownValue(db, key)),
  }
}

export function explainMissedInvalidation(violation: Run): Account {
  const { stale, cache, db } = violation.fold({ start: NO_COPIES, next: nextCopies }, violation.evidence[0])
  const entry = findStaleEntry(violation, stale, cache, db)
  const { cached, current } = entry
  const wait = formatDuration(violation.event.t - entry.since.t)
  const what = {
    en: `@cache held ${cached.en} while @db had ${current.en}, and that stale entry had still not been invalidated ${wait.en} later.`,
    fr: `@cache contenait ${cached.fr} quand @db avait ${current.fr}, et cette entrée obsolète n’avait toujours pas été invalidée ${wait.fr} plus tard.`,
  }
  return accountFor(violation, entry, what, {
    en: 'The time limit passes, and nothing has invalidated the entry.',
    fr: 'Le délai est écoulé, et rien n’a invalidé l’entrée.',
  })
}

export function explainOutlivedTtl(violation: Run): Account {
  const { outdated, stored, copies } = violation.fold(lifetimesFold(Number.POSITIVE_INFINITY), violation.evidence[0])
  const entry = findStaleEntry(violation, outdated, stored, copies.db)
  const { cached } = entry
  const age = formatDuration(violation.event.t - entry.since.t)
  const verb = violation.evidence.length > 1 ? { en: 'served', fr: 'servait' } : { en: 'held', fr: 'contenait' }
  const what = {
    en: `@cache still ${verb.en} ${cached.en} after that value had been stale for ${age.en}, by which time it should have expired.`,
    fr: `@cache ${verb.fr} encore ${cached.fr}, une valeur obsolète depuis ${age.fr}, qui aurait déjà dû expirer.`,
  }
  const end = violation.settings.expiry
    ? {
        en: 'The TTL has passed, but not yet on the clock of @cache.',
        fr: 'Le TTL est écoulé, mais pas encore selon l’horloge de @cache.',
      }
    : {
        en: 'The TTL has passed, but the entry has no expiry time, so it stays.',
        fr: 'Le TTL est écoulé, mais l’entrée n’a pas de date d’expiration et reste donc en cache.',
      }
  const account = accountFor(violation, entry, what, end)
  return { ...account, limit: violation.settings.expiry ? SLOW_CLOCK : undefined }
}

const SLOW_CLOCK = {
  en: 'A TTL is measured on the cache’s own clock, so a slow clock makes entries expire late.',
  fr: 'Le TTL se mesure sur l’horloge du cache : si elle retarde, les entrées expirent trop tard.',
}

function accountFor(violation: Run, entry: StaleEntry, what: LocalizedText, end: LocalizedText): Account {
  const { key, since, cached, current } = entry
  const change = findChange(violation, key, since)
  const isStoredStale = change !== since
  const causes = isStoredStale ? findLateStore(violation, entry, change) : findLostInvalidation(violation, entry)
  const staleMark = { node: 'cache', label: { en: `stale ${cached.en}`, fr: `${cached.fr} obsolète` }, isWrong: true }
  const changeSays = { en: `@db changes the price to ${current.en}.`, fr: `@db fait passer le prix à ${current.fr}.` }
  return {
    what,
    marks: [staleMark, { node: 'db', label: { en: `has ${current.en}`, fr: `contient ${current.fr}` } }],
    steps: [...(change ? [{ event: change, says: changeSays }] : []), ...causes, { event: violation.event, says: end }],
    diagram: {
      kind: 'lanes',
      points: change ? [{ node: 'db', t: change.t, label: current }] : [],
      bars: [{ ...staleMark, from: since.t, to: findEviction(violation, entry) }],
      line: deadlineAt(violation.event.t),
    },
  }
}

/** When the stale value left the cache (µs), or null if it is still there. */
function findEviction({ all }: Run, { key, since }: StaleEntry): number | null {
  const hasLeft = (items: Values | undefined) => items && !Object.hasOwn(items, key)
  return (
    all('node.context').find((event) => event.t > since.t && hasLeft(cacheFields.changedBy(event).items))?.t ?? null
  )
}

/** The last event, up to `until`, at which the database's price changed. Its first price is not a change. */
function findChange({ trace }: Run, key: string, until: TraceEvent<CacheTrace>): TraceEvent<CacheTrace> | undefined {
  const changes = trace.slice(0, trace.indexOf(until) + 1).flatMap((event) => {
    const { rows } = databaseFields.changedBy(event)
    return rows ? [{ event, price: ownValue(rows, key) }] : []
  })
  return changes.findLast(({ price }, index) => index > 0 && price !== changes[index - 1]?.price)?.event
}

/** The value reached the cache only after the database had changed it. */
function findLateStore(
  violation: Run,
  { since, cached }: StaleEntry,
  change: TraceEvent<CacheTrace> | undefined,
): AccountStep[] {
  const deliveries = causesOf(violation, since).filter((event) => event.type === 'message.delivered')
  const [store] = deliveries
  if (!store) return []
  const query = deliveries.find(({ message }) => message.type === 'query')
  const stored = storeStep(violation, store, cached, change)
  if (!query) return [stored]
  const says = {
    en: `@${query.from} reads ${cached.en} from @db, in order to cache it.`,
    fr: `@${query.from} lit ${cached.fr} dans @db, pour mettre ce prix en cache.`,
  }
  return [{ event: query, says }, stored]
}

/** Says so if the writer of the `change` had already dealt with the cache, and so will not correct it. */
function storeStep(
  violation: Run,
  store: MessageDelivered<CacheTrace>,
  price: LocalizedText,
  change: TraceEvent<CacheTrace> | undefined,
): AccountStep {
  const update = change && causesOf(violation, change).filter((event) => event.type === 'message.delivered')[0]?.message
  const earlier = violation
    .all('message.delivered')
    .find(
      ({ t, message }) =>
        t < store.t &&
        (message.type === 'delete' || message.type === 'set') &&
        update?.type === 'update' &&
        message.call === update.call,
    )
  const detail = !earlier
    ? { en: '', fr: '' }
    : earlier.message.type === 'delete'
      ? describeInvalidation(earlier, change)
      : { en: ', after the newer price has already arrived', fr: ', alors que le nouveau prix est déjà arrivé' }
  const en = `@cache stores ${price.en} from @${store.from}${detail.en}.`
  const fr = `@cache stocke la valeur ${price.fr} reçue de @${store.from}${detail.fr}.`
  return { event: store, says: { en, fr } }
}

function describeInvalidation(
  { t, from }: MessageDelivered<CacheTrace>,
  change: TraceEvent<CacheTrace> | undefined,
): LocalizedText {
  if (!change || t >= change.t)
    return { en: ', after the invalidation has already arrived', fr: ', alors que l’invalidation est déjà passée' }
  return {
    en: `, but @${from} has already invalidated the entry, before its write to @db`,
    fr: `, mais @${from} a déjà invalidé l’entrée, avant d’écrire dans @db`,
  }
}

/** The cache already had the value when the database changed it. */
function findLostInvalidation(violation: Run, { key, since, cached }: StaleEntry): AccountStep[] {
  const { all, variant } = violation
  const carriesChange = (message: Message) =>
    message.type === 'changes'
      ? Object.hasOwn(message.rows, key)
      : (message.type === 'delete' || message.type === 'set') && message.call !== undefined && message.key === key
  const lost = all('message.dropped').find(({ t, message }) => t >= since.t && carriesChange(message))
  if (lost) return [lostMessageStep(lost, { en: 'The notification', fr: 'La notification' })]
  const unacknowledged = all('message.dropped').find(
    ({ t, message }) => t >= since.t && message.type === 'updated' && message.key === key,
  )
  if (unacknowledged && variant !== 'eventFed' && variant !== 'deleteFirst') {
    const { event, says } = lostMessageStep(unacknowledged, { en: 'The acknowledgement', fr: 'L’acquittement' })
    const effect = {
      en: `Without it, @${unacknowledged.to} never tells @cache.`,
      fr: `Sans lui, @${unacknowledged.to} ne prévient jamais @cache.`,
    }
    return [{ event, says: joinSentences([says, effect]) }]
  }
  const stored = all('message.delivered').findLast(
    ({ t, message }) => t <= since.t && message.type === 'set' && message.key === key,
  )
  return variant === 'deleteFirst' && stored ? [storeStep(violation, stored, cached, since)] : []
}
