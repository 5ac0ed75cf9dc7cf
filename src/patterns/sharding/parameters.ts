import type { SettingsOf, SettingsWarning } from '../../pattern-api/parameter.ts'
import { callTimeout, commonParameters, number, safeguard, serverParameters } from '../../pattern-parts/parameters.ts'

export const parameters = [
  number('shards', null, [2, 7], 4, {
    title: { en: 'Initial shards', fr: 'Nombre initial de shards' },
    help: {
      en: 'The number of shards at the start. One spare shard can join later.',
      fr: 'Nombre de shards au départ. Un shard de réserve peut les rejoindre ensuite.',
    },
  }),
  number('keys', null, [10, 100], 100, {
    title: { en: 'Initial keys', fr: 'Nombre initial de clés' },
    help: {
      en: 'The number of keys stored at the start. They are named user_00, user_01 and so on.',
      fr: 'Nombre de clés stockées au départ. Elles s’appellent user_00, user_01, etc.',
    },
  }),
  number('virtualNodes', null, [1, 200], 100, {
    title: { en: 'Virtual nodes per shard', fr: 'Nœuds virtuels par shard' },
    help: {
      en: 'The number of points that each shard has on the ring (num_tokens in Cassandra). More points spread the keys more evenly.',
      fr: 'Nombre de points de chaque shard sur l’anneau (num_tokens dans Cassandra). Plus il y en a, mieux les clés sont réparties.',
    },
    variants: ['consistentHash'],
  }),
  number('hotKey', '%', [0, 100, 5], 0, {
    title: { en: 'Hot key traffic', fr: 'Trafic de la clé chaude' },
    help: {
      en: 'The share of requests that go to the key user_00. The remaining requests are spread over all keys.',
      fr: 'Part des requêtes qui portent sur la clé user_00. Les autres requêtes se répartissent sur toutes les clés.',
    },
  }),
  safeguard('redirects', {
    title: { en: 'Redirects', fr: 'Redirections' },
    help: {
      en: 'The old shard serves a key until it has migrated, then redirects requests. If off, the router goes straight to the new shard, which may not have the key yet.',
      fr: 'L’ancien shard sert une clé jusqu’à sa migration, puis redirige les requêtes. Sinon, le routeur s’adresse aussitôt au nouveau shard, qui n’a peut-être pas encore la clé.',
    },
  }),
  number('movePause', 'ms', [0, 1000, 10], 50, {
    title: { en: 'Migration interval', fr: 'Intervalle de migration' },
    help: {
      en: 'How long a shard waits before it moves its next key. A longer pause leaves more capacity for requests, but the move takes longer.',
      fr: 'Temps qu’attend un shard avant de migrer la clé suivante. Une pause plus longue laisse plus de capacité aux requêtes, mais allonge la migration.',
    },
  }),
  callTimeout(300, {
    help: {
      en: 'How long the router waits for a shard to respond. After that, the router asks the coordinator (the node that directs rebalancing) whether the key has moved to another shard.',
      fr: 'Durée pendant laquelle le routeur attend la réponse d’un shard. Passé ce délai, il demande au coordinateur, qui dirige les rééquilibrages, si la clé a changé de shard.',
    },
  }),
  ...commonParameters({ requestRate: 20, requestRateMax: 100, latency: 5, jitter: 1 }),
  ...serverParameters({ serviceTimeMs: 10, workers: 1, queue: 16 }),
]

export type ShardingSettings = SettingsOf<typeof parameters>

export function warnings({
  callTimeout,
  latency,
  serviceTime,
}: ShardingSettings): readonly SettingsWarning<ShardingSettings>[] {
  const replyMs = 2 * latency + serviceTime
  if (callTimeout > replyMs) return []
  const text = {
    en: `A shard needs about ${replyMs} ms to reply, so the router times out even on healthy shards. Choose a longer timeout.`,
    fr: `Un shard met environ ${replyMs} ms à répondre : le timeout du routeur expire donc même quand les shards vont bien. Choisissez un timeout plus long.`,
  }
  return [{ parameters: ['callTimeout', 'latency', 'serviceTime'], text }]
}
