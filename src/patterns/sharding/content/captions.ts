// Captions for routing, for the start and end of a rebalancing, for redirects, and for keys that go missing.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { ShardingSettings } from '../parameters.ts'
import { isNotFound } from '../picture/metrics.ts'
import { COORDINATOR, initialKeys, type View } from '../protocol/cluster.ts'
import { ownerOf } from '../protocol/placement.ts'
import { isRequest, type ShardingTrace } from '../protocol/trace.ts'

interface Rebalancing extends View {
  /** When it started, in µs. */
  readonly since: number
}

const currentRebalancing: TraceFold<Rebalancing | null, ShardingTrace> = {
  start: null,
  next: (current, event) => {
    if (event.type !== 'message.sent' || event.message.type !== 'view') return current
    const { now, next } = event.message
    return next === null ? null : (current ?? { now, next, since: event.t })
  },
}

export function captions(settings: ShardingSettings): Captions {
  return captionsFromFold(currentRebalancing, (event, before, now) => {
    if (event.type !== 'message.sent') return before !== null && !settings.redirects && isNotFound(event) && NOT_FOUND
    if (now === before) return routingCaption(event, now) ?? (now && migrationCaption(event, now))
    return now ? describeStart(now, settings) : before && describeEnd(event.t - before.since)
  })
}

const UNDER_WAY_US = 1.5 * US_PER_S

const ROUTING: Caption = {
  node: 'router',
  once: 'routing',
  says: {
    en: 'The router sends each request to the shard that stores its key.',
    fr: 'Le routeur envoie chaque requête au shard qui stocke sa clé.',
  },
}

const NOT_FOUND: Caption = {
  once: 'nothing',
  says: {
    en: 'The router looked for a key on its new shard, but the key has not arrived yet.',
    fr: 'Le routeur a cherché une clé sur son nouveau shard, mais elle n’y est pas encore.',
  },
}

function routingCaption(
  { from, message }: MessageSent<ShardingTrace>,
  rebalancing: Rebalancing | null,
): Caption | null {
  if (from === 'router' && isRequest(message) && !rebalancing) return ROUTING
  if (message.type === 'ASK')
    return {
      node: from,
      once: 'ASK',
      says: {
        en: `This key has already migrated, so @${from} redirects the request to @${message.to} (ASK).`,
        fr: `Cette clé a déjà migré : @${from} redirige donc la requête vers @${message.to} (ASK).`,
      },
    }
  if (message.type === 'MOVED')
    return {
      node: from,
      once: `MOVED ${message.placement.view}`,
      says: {
        en: `The rebalancing is over, so @${from} tells the router where every key now lives (MOVED).`,
        fr: `Le rééquilibrage est terminé : @${from} indique au routeur la nouvelle répartition des clés (MOVED).`,
      },
    }
  return null
}

function migrationCaption(
  { from, to, message, t }: MessageSent<ShardingTrace>,
  { now, next, since }: Rebalancing,
): Caption | null {
  const staying = now.shards.filter((shard) => next?.shards.includes(shard))
  // The first keys leave too soon after the start for another caption to be read.
  const isUnderWay = t - since > UNDER_WAY_US
  if (message.type !== 'entry' || !isUnderWay || !staying.includes(from) || !staying.includes(to)) return null
  return {
    node: from,
    once: 'between old shards',
    says: {
      en: 'Many keys move needlessly, from one old shard to another.',
      fr: 'Beaucoup de clés passent inutilement d’un ancien shard à un autre.',
    },
  }
}

function describeStart({ now, next }: View, settings: ShardingSettings): Caption | null {
  if (!next) return null
  const [from, to] = [now.shards.length, next.shards.length]
  const count = initialKeys(settings).filter((key) => ownerOf(now, key) !== ownerOf(next, key)).length
  return {
    node: COORDINATOR,
    says: {
      en: `The cluster goes from ${from} to ${to} shards, so ${count} of the ${settings.keys} keys must move.`,
      fr: `Le cluster passe de ${from} à ${to} shards : il faut déplacer ${count} des ${settings.keys} clés.`,
    },
  }
}

function describeEnd(durationUs: number): Caption {
  const { en, fr } = formatDuration(durationUs)
  return {
    node: COORDINATOR,
    says: {
      en: `The rebalancing took ${en}. Every key is now on the right shard.`,
      fr: `Le rééquilibrage a duré ${fr}. Chaque clé est maintenant sur le bon shard.`,
    },
  }
}
