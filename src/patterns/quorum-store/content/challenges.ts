import type { Challenge } from '../../../pattern-api/challenge.ts'
import { LOSS, NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { QuorumSettings } from '../parameters.ts'

export const challenges: readonly Challenge<QuorumSettings>[] = [
  {
    id: 'stale-read',
    title: { en: 'Cause a stale read', fr: 'Provoquez une lecture obsolète' },
    task: {
      en: 'There are three replicas, and R = W = 1. @client writes x = 1 at 1 s. Make the read at 2 s miss that write, even though the write was acknowledged.',
      fr: 'Il y a trois réplicas, et R = W = 1. @client écrit x = 1 à t = 1 s. Faites en sorte que cette écriture soit acquittée, mais que la lecture à t = 2 s ne la voie pas.',
    },
    hint: {
      en: 'R + W is less than N. Which replica does the read rely on, and which does the write rely on?',
      fr: 'R + W est inférieur à N. Sur quel réplica repose la lecture, et sur lequel repose l’écriture ?',
    },
    secondHint: {
      en: 'The read uses only the copy held by its coordinator, the replica that receives the request. Find out which replica that is, and stop the write from reaching it.',
      fr: 'La lecture n’utilise que la copie de son coordinateur, le réplica qui reçoit la requête. Repérez ce réplica, et empêchez l’écriture de l’atteindre.',
    },
    setup: {
      variant: 'cassandra',
      parameters: { replicas: 3, R: 1, W: 1, requestRate: 0 },
      untilMs: 3000,
      interventions: ['ask client2 get key=x at 200ms', 'ask client put x=1 at 1s', 'ask client2 get key=x at 2s'],
    },
    limits: { most: 2, kinds: NETWORK },
    goal: violates('read-your-quorum'),
  },
  {
    id: 'lost-with-all-copies',
    title: {
      en: 'Lose a write that every replica acknowledged',
      fr: 'Perdez une écriture acquittée par tous les réplicas',
    },
    task: {
      en: 'All three replicas must acknowledge each write. Make them acknowledge the write x = 2, sent at 2 s, without any of them keeping it.',
      fr: 'Chaque écriture doit être acquittée par les trois réplicas. Faites en sorte qu’ils acquittent l’écriture x = 2, envoyée à t = 2 s, sans qu’aucun la conserve.',
    },
    hint: {
      en: 'How does a replica decide which of two writes is the newer?',
      fr: 'Comment un réplica détermine-t-il la plus récente de deux écritures ?',
    },
    secondHint: {
      en: 'A replica keeps the write with the latest timestamp. Each client takes its timestamps from its own clock, which you can change.',
      fr: 'Un réplica conserve l’écriture dont l’horodatage est le plus récent. Or chaque client date ses écritures avec sa propre horloge, que vous pouvez dérégler.',
    },
    setup: {
      variant: 'cassandra',
      parameters: { replicas: 3, R: 3, W: 3, requestRate: 0 },
      untilMs: 3000,
      interventions: ['ask client put x=1 at 1s', 'ask client2 put x=2 at 2s'],
    },
    limits: { most: 1, kinds: ['skew', 'drift'] },
    goal: violates('acked-not-lost'),
  },
  {
    id: 'quorums-that-miss',
    title: { en: 'Cause a stale read despite R + W > N', fr: 'Provoquez une lecture obsolète malgré R + W > N' },
    task: {
      en: 'The store uses sloppy quorums. @client writes x = 1 at 1 s. Make the read at 2.5 s miss that write, even though the write was acknowledged.',
      fr: 'La base utilise des sloppy quorums. @client écrit x = 1 à t = 1 s. Faites en sorte que cette écriture soit acquittée, mais que la lecture à t = 2,5 s ne la voie pas.',
    },
    hint: {
      en: 'Two quorums overlap if they are drawn from the same replicas. Which nodes can be part of a sloppy quorum?',
      fr: 'Deux quorums se recoupent s’ils sont pris parmi les mêmes réplicas. Quels nœuds peuvent ici faire partie d’un quorum ?',
    },
    secondHint: {
      en: 'Any two nodes can form a sloppy quorum. Partition the network so that each client is on a different side, with its coordinator and at least one other node.',
      fr: 'Deux nœuds quelconques suffisent à former un sloppy quorum. Partitionnez le réseau pour séparer les deux clients, en laissant à chacun son coordinateur et au moins un autre nœud.',
    },
    setup: {
      variant: 'dynamo',
      parameters: { requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client2 get key=x at 200ms', 'ask client put x=1 at 1s', 'ask client2 get key=x at 2500ms'],
    },
    limits: { most: 2, kinds: LOSS },
    goal: violates('read-your-quorum'),
  },
]
