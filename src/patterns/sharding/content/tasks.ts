import type { Challenge } from '../../../pattern-api/challenge.ts'
import { endsWith, onlySettings } from '../../../pattern-parts/goals.ts'
import type { ShardingSettings } from '../parameters.ts'

export const tasks: readonly Challenge<ShardingSettings>[] = [
  {
    id: 'serve-the-hot-key',
    title: {
      en: 'Why doesn’t adding shards fix a hot key?',
      fr: 'Pourquoi ajouter des shards ne suffit-il pas face à une hot key ?',
    },
    task: {
      en: 'Eight out of ten requests are for the same key, and its shard is overloaded. Get at least 450 requests to succeed in 8 s. Then suggest how the application itself could handle a hot key.',
      fr: 'Huit requêtes sur dix portent sur la même clé, et son shard est surchargé. Faites aboutir au moins 450 requêtes en 8 s. Proposez ensuite une façon de traiter cette hot key dans l’application elle-même.',
    },
    hint: {
      en: 'A key lives on one shard, however many shards there are.',
      fr: 'Une clé réside sur un seul shard, quel que soit leur nombre.',
    },
    setup: {
      variant: 'consistentHash',
      parameters: { hotKey: 80, requestRate: 60, serviceTime: 30, callTimeout: 1000 },
      seed: 1,
      untilMs: 8000,
    },
    limits: onlySettings('shards', 'workers'),
    goal: endsWith(
      'ok',
      { min: 450 },
      { en: 'at least 450 requests succeed', fr: 'au moins 450 requêtes aboutissent' },
    ),
  },
]
