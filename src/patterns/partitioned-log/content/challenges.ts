import type { Challenge } from '../../../pattern-api/challenge.ts'
import { LOSS, NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { LogSettings } from '../parameters.ts'

export const challenges: readonly Challenge<LogSettings>[] = [
  {
    id: 'two-owners',
    title: { en: 'Put two consumers on one partition', fr: 'Mettez deux consommateurs sur une partition' },
    task: {
      en: 'Within a group, each partition is assigned to one consumer. Make a consumer keep reading a partition that has been reassigned to another consumer.',
      fr: 'Dans un groupe, chaque partition est attribuée à un seul consommateur. Faites en sorte qu’un consommateur continue de lire une partition qui a été réattribuée à un autre.',
    },
    hint: {
      en: 'Which node decides that a consumer has left the group? Is it the one that serves the records?',
      fr: 'Quel nœud décide qu’un consommateur a quitté le groupe ? Est-ce celui qui lui fournit les messages ?',
    },
    secondHint: {
      en: 'A consumer reads from the brokers, but it sends its heartbeats to the controller. If the heartbeats stop, the controller reassigns that consumer’s partitions. What happens if a consumer can reach the brokers but not the controller?',
      fr: 'Un consommateur lit les messages sur les brokers, mais il envoie ses heartbeats au contrôleur. Si ces heartbeats cessent, le contrôleur réattribue les partitions de ce consommateur. Que se passe-t-il si un consommateur peut joindre les brokers, mais pas le contrôleur ?',
    },
    setup: { variant: 'kafka', parameters: { groups: 1, requestRate: 6 }, untilMs: 7000 },
    limits: { most: 1, kinds: ['pause', ...LOSS] },
    goal: violates('one-consumer-per-partition'),
  },
  {
    id: 'lose-a-record',
    title: { en: 'Lose an acknowledged record', fr: 'Perdez un message acquitté' },
    task: {
      en: 'The producers use acks=1, so the leader acknowledges a record as soon as it has its own copy. Make an acknowledged record disappear when a new leader takes over.',
      fr: 'Les producteurs utilisent acks=1 : le leader acquitte un message dès qu’il en a lui-même une copie. Faites disparaître un message acquitté lors d’un changement de leader.',
    },
    hint: {
      en: 'Does a follower that counts as in sync always have every acknowledged record?',
      fr: 'Un réplica considéré comme synchronisé possède-t-il toujours tous les messages acquittés ?',
    },
    secondHint: {
      en: 'Cut the leader’s links to both followers, so that they miss the next record. Then crash the leader within a second. The followers still count as in sync at that point, so one of them becomes leader.',
      fr: 'Coupez les liens entre le leader et ses deux followers, pour qu’ils ne reçoivent pas le prochain message. Faites ensuite planter le leader moins d’une seconde plus tard. Les followers sont alors encore considérés comme synchronisés, et l’un d’eux devient donc leader.',
    },
    setup: { variant: 'kafka', parameters: { acks: '1', partitions: 1, groups: 1, requestRate: 4 }, untilMs: 7000 },
    limits: { most: 3, kinds: ['crash', ...NETWORK] },
    goal: violates('acked-not-lost'),
  },
  {
    id: 'lose-with-acks-all',
    title: { en: 'Lose a record despite acks=all', fr: 'Perdez un message malgré acks=all' },
    task: {
      en: 'The producers use acks=all, but unclean leader election is on, so an out-of-date replica can become leader. Lose an acknowledged record using only crashes and restarts.',
      fr: 'Les producteurs utilisent acks=all, mais un réplica en retard a le droit de devenir leader (unclean leader election). Perdez un message acquitté, uniquement avec des crashs et des redémarrages.',
    },
    hint: {
      en: 'Which replicas does “all” refer to? When would any other replica be elected?',
      fr: 'Quels réplicas le mot « all » désigne-t-il ? Dans quel cas un autre réplica serait-il élu ?',
    },
    secondHint: {
      en: 'With acks=all, the leader waits only for the replicas that are in sync. Crash one broker, and wait until some records have been acknowledged without it. Then crash the other two brokers. Finally, restart the broker that you crashed first.',
      fr: 'Avec acks=all, le leader n’attend que les réplicas synchronisés. Faites planter un broker, et attendez que quelques messages soient acquittés sans lui. Faites ensuite planter les deux autres brokers. Enfin, redémarrez celui qui a planté en premier.',
    },
    setup: {
      variant: 'kafka',
      parameters: { uncleanLeaderElection: true, partitions: 1, groups: 1, requestRate: 4 },
      untilMs: 12_000,
    },
    limits: { most: 3, kinds: ['crash'] },
    goal: violates('acked-not-lost'),
  },
]
