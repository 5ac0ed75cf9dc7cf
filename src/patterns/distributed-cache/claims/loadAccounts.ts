// What went wrong when two requests loaded the same price, or when a request failed.

import { required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { formatTyped } from '../../../pattern-parts/accounts/typedValues.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { joinSentences } from '../../../text/sentences.ts'
import type { CacheSettings } from '../parameters.ts'
import { cacheFields } from '../protocol/cache.ts'
import { databaseFields } from '../protocol/database.ts'
import type { CacheTrace } from '../protocol/trace.ts'

type Run = Violation<CacheSettings, CacheTrace>

export function explainSecondLoad(violation: Run): Account {
  const [first, second] = [required(violation.cited('message.sent')[0]), required(violation.cited('message.sent')[1])]
  const key = required(second.message.type === 'query' ? second.message.key : undefined)
  const name = formatTyped(key)
  const loader =
    first.from === second.from
      ? { en: 'its own earlier query', fr: 'sa propre requête précédente' }
      : { en: `the query of @${first.from}`, fr: `celle de @${first.from}` }
  const again = { node: second.from, label: { en: 'second query', fr: 'seconde requête' }, isWrong: true }
  const removal = findRemoval(violation, key, first.t)
  const hasBypassed = [first, second].some(({ cause = -1 }) => violation.trace[cause]?.type === 'timer.fired')
  return {
    what: {
      en: `@${second.from} queried @db for “${name}”, although ${loader.en} for that key was still in progress.`,
      fr: `@${second.from} a envoyé à @db une requête sur « ${name} », alors que ${loader.fr} sur cette clé était encore en cours.`,
    },
    marks: [again, { node: 'db', label: { en: 'already loading', fr: 'chargement en cours' } }],
    steps: [
      ...removal,
      ...(hasBypassed ? [] : findFailedRefill(violation, key, removal[0]?.event.t ?? 0, first.t)),
      loadStep(violation, first, false),
      loadStep(violation, second, true),
    ],
    diagram: {
      kind: 'lanes',
      points: [{ ...again, t: second.t }],
      bars: [{ node: 'db', label: { en: 'first query', fr: 'première requête' }, from: first.t, to: null }],
    },
    limit: hasBypassed ? LEASES_NEED_THE_CACHE : undefined,
  }
}

const LEASES_NEED_THE_CACHE = {
  en: 'Leases need @cache, so an app that gets no reply from it goes straight to @db. Request coalescing within each app would allow only one query per app and key at a time, but this lab does not have it.',
  fr: 'Les baux dépendent de @cache : une application qui n’en reçoit pas de réponse interroge directement @db. Regrouper les requêtes dans chaque application (request coalescing) n’en laisserait qu’une à la fois par application et par clé, mais ce labo ne le propose pas.',
}

/** The first query that was lost between two instants (µs), during which the key was missing from the cache. */
function findFailedRefill({ all }: Run, key: string, from: number, to: number): AccountStep[] {
  const event = all('message.dropped').find(
    ({ t, message }) => t >= from && t <= to && message.type === 'query' && message.key === key,
  )
  if (!event) return []
  const { says } = lostMessageStep(event, { en: 'A query', fr: 'Une requête' })
  const effect = {
    en: 'The entry is not refilled, so reads keep missing.',
    fr: 'L’entrée n’est pas rechargée : les cache miss continuent.',
  }
  return [{ event, says: joinSentences([says, effect]) }]
}

/** The expiry or invalidation that took the key out of the cache before `t` (µs), if it was ever there. */
function findRemoval({ all, trace }: Run, key: string, t: number): AccountStep[] {
  const changes = all('node.context').filter((event) => event.t <= t && cacheFields.changedBy(event).items)
  const lastPresent = changes.findLastIndex((event) => Object.hasOwn(cacheFields.changedBy(event).items ?? {}, key))
  const event = lastPresent < 0 ? undefined : changes[lastPresent + 1]
  const cause = trace[event?.cause ?? -1]?.type
  if (event && cause === 'timer.fired')
    return [{ event, says: { en: 'The cache entry expires.', fr: 'L’entrée du cache expire.' } }]
  if (event && cause === 'message.delivered')
    return [{ event, says: { en: 'The cache entry is invalidated.', fr: 'L’entrée du cache est invalidée.' } }]
  return []
}

function loadStep({ trace }: Run, query: MessageSent<CacheTrace>, isSecond: boolean): AccountStep {
  const cause = trace[query.cause ?? -1]
  const hasLease =
    cause?.type === 'message.delivered' && cause.message.type === 'miss' && cause.message.token !== undefined
  const reason =
    cause?.type === 'timer.fired'
      ? { en: 'gets no reply from @cache in time', fr: 'ne reçoit pas à temps la réponse de @cache' }
      : hasLease
        ? {
            en: isSecond ? 'is granted a lease too' : 'is granted a lease',
            fr: isSecond ? 'obtient aussi un bail' : 'obtient un bail',
          }
        : { en: 'gets a cache miss', fr: 'subit un cache miss' }
  const says = isSecond
    ? {
        en: `Another read on @${query.from} ${reason.en}, and queries @db as well.`,
        fr: `Une autre lecture sur @${query.from} ${reason.fr}, et interroge @db à son tour.`,
      }
    : {
        en: `A read on @${query.from} ${reason.en}, and queries @db.`,
        fr: `Une lecture sur @${query.from} ${reason.fr}, et interroge @db.`,
      }
  return { event: query, says }
}

export function explainFailedRequest(violation: Run): Account {
  const { id } = required(violation.cited('operation.invoked')[0])
  const sent = violation.all('message.sent')
  const failure = sent.find(({ message }) => message.type === 'failed' && message.call === id)
  const queued = (failure && databaseFields.of(violation.nodes(failure).db).queue) ?? -1
  if (!failure || queued < violation.settings.queue) return explainFailedOperation(violation)
  const query = sent.find(({ message }) => message.type === 'query' && message.call === id)
  const says = {
    en: '@db has a full queue, so it rejects the request.',
    fr: '@db rejette la requête, car sa file d’attente est pleine.',
  }
  const account = explainFailedOperation(violation, [
    ...(query ? [loadStep(violation, query, false)] : []),
    { event: failure, says },
  ])
  return {
    ...account,
    marks: [{ node: 'db', label: { en: 'queue full', fr: 'file pleine' }, isWrong: true }, ...account.marks],
  }
}
