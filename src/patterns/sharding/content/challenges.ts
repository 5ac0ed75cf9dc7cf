import type { Challenge } from '../../../pattern-api/challenge.ts'
import { ends, NETWORK, times, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { ShardingSettings } from '../parameters.ts'
import type { ShardingTrace } from '../protocol/trace.ts'

const { sends } = typedConditions<ShardingTrace>()

export const challenges: readonly Challenge<ShardingSettings>[] = [
  {
    id: 'key-in-transit',
    title: { en: 'Make a key go missing', fr: 'Rendez une clé introuvable' },
    task: {
      en: 'Redirects are off. Without causing any fault, make a read return “not found” for a key that exists.',
      fr: 'Les redirections sont désactivées. Sans provoquer de panne, faites en sorte qu’une lecture ne trouve pas une clé qui existe.',
    },
    hint: {
      en: 'Does a key always stay on the same shard?',
      fr: 'Une clé reste-t-elle toujours sur le même shard ?',
    },
    secondHint: {
      en: 'Keys move when the number of shards changes. Select a shard, and make it join or leave the cluster.',
      fr: 'Les clés sont déplacées quand le nombre de shards change. Sélectionnez un shard, et faites-lui rejoindre ou quitter le cluster.',
    },
    setup: { variant: 'modulo', parameters: { redirects: false, keys: 30, requestRate: 10 }, untilMs: 4000 },
    limits: { most: 1, kinds: ['do'] },
    goal: violates('key-is-found'),
  },
  {
    id: 'find-the-hot-shard',
    title: {
      en: 'Find the hot shard',
      fr: 'Trouvez le shard le plus sollicité',
    },
    task: {
      en: 'The client sends about 50 requests. Make 25 of them fail by crashing just one of the four shards.',
      fr: 'Le client envoie une cinquantaine de requêtes. Faites-en échouer 25 en faisant planter un seul des quatre shards.',
    },
    hint: {
      en: 'Does each shard really receive a quarter of the requests?',
      fr: 'Chaque shard reçoit-il vraiment un quart des requêtes ?',
    },
    secondHint: {
      en: 'Most requests are for the same key. Look for the shard that receives the most requests, and crash it early.',
      fr: 'La plupart des requêtes portent sur la même clé. Repérez le shard qui reçoit le plus de requêtes, et faites-le planter tôt.',
    },
    setup: { variant: 'consistentHash', parameters: { hotKey: 80, requestRate: 10 }, untilMs: 5000 },
    limits: { most: 1, kinds: ['crash'], spared: ['router', 'client'] },
    goal: times(25, ends('fail', 'unknown'), {
      en: '25 requests fail or time out',
      fr: '25 requêtes échouent ou expirent',
    }),
  },
  {
    id: 'stall-the-move',
    title: { en: 'Stall the rebalancing', fr: 'Bloquez le rééquilibrage' },
    task: {
      en: 'A fifth shard joins at 1 s. Until the rebalancing ends, the old shard replies ASK to redirect each request for a key that has moved. Make the rebalancing last long enough for five ASK replies.',
      fr: 'Un cinquième shard arrive à 1 s. Jusqu’à la fin du rééquilibrage, les requêtes sur les clés déjà migrées reçoivent une redirection ASK. Faites durer le rééquilibrage jusqu’à obtenir cinq de ces redirections.',
    },
    hint: {
      en: 'How does the coordinator know that the rebalancing is over? The Network view shows its messages.',
      fr: 'Comment le coordinateur sait-il que le rééquilibrage est terminé ? La vue Réseau montre ses messages.',
    },
    secondHint: {
      en: 'The coordinator ends the rebalancing once every shard has reported that it is done. Keep one of those reports from arriving. The Network view shows the coordinator and its links.',
      fr: 'Le coordinateur termine le rééquilibrage quand chaque shard a signalé qu’il a fini. Empêchez l’un de ces messages d’arriver. La vue Réseau montre le coordinateur et ses liens.',
    },
    setup: {
      variant: 'consistentHash',
      parameters: { keys: 30, requestRate: 20 },
      untilMs: 8000,
      interventions: ['do shard5 join at 1s'],
    },
    limits: { most: 1, kinds: [...NETWORK, 'pause'] },
    goal: times(5, sends('ASK'), {
      en: 'five requests are redirected with ASK',
      fr: 'cinq requêtes sont redirigées par ASK',
    }),
  },
]
