// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { LOSS, NETWORK, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'two-owners',
    title: { en: 'Put two consumers on one partition', fr: 'Mettez deux consommateurs sur une partition' },
    task: {
      en: 'A partition has one owner in a group. Make a consumer work on a partition that was given to another.',
      fr: 'Une partition a un seul propriétaire par groupe. Faites travailler un consommateur sur une partition confiée à un autre.',
    },
    hint: {
      en: 'Consumers fetch from the brokers, but it is the controller that decides who is still alive.',
      fr: 'Les consommateurs lisent chez les brokers, mais c’est le contrôleur qui décide qui est encore en vie.',
    },
    setup: { variant: 'kafka', parameters: { groups: 1, requestRate: 6 }, untilMs: 7000 },
    limits: { most: 1, kinds: ['pause', ...LOSS] },
    goal: violates('one-consumer-per-partition'),
  },
  {
    id: 'lose-a-record',
    title: { en: 'Lose an acknowledged record', fr: 'Perdez un enregistrement acquitté' },
    task: {
      en: 'Producers use acks=1. Have a record acknowledged that the next leader of the partition does not hold.',
      fr: 'Les producteurs utilisent acks=1. Faites acquitter un enregistrement que le prochain leader de la partition n’aura pas.',
    },
    hint: {
      en: 'The leader answers before its followers have fetched. Keep them from fetching, and have it replaced while they still count as in sync.',
      fr: 'Le leader répond avant que ses suiveurs aient copié. Empêchez-les de copier, et faites-le remplacer tant qu’ils passent pour synchronisés.',
    },
    setup: { variant: 'kafka', parameters: { acks: '1', partitions: 1, groups: 1, requestRate: 4 }, untilMs: 7000 },
    limits: { most: 3, kinds: ['crash', ...NETWORK] },
    goal: violates('acked-not-lost'),
  },
  {
    id: 'lose-with-acks-all',
    title: { en: 'Lose a record despite acks=all', fr: 'Perdez un enregistrement malgré acks=all' },
    task: {
      en: 'Producers wait for all in-sync replicas, but unclean election is on. Lose an acknowledged record with crashes alone.',
      fr: 'Les producteurs attendent tous les réplicas synchronisés, mais un réplica en retard peut être élu. Perdez un enregistrement acquitté, rien qu’en arrêtant des nœuds.',
    },
    hint: {
      en: '“All” means all that are in sync. Let one replica fall out of that set, then leave no other to elect.',
      fr: '« Tous » veut dire tous ceux qui sont synchronisés. Faites-en sortir un de cet ensemble, puis ne laissez que lui à élire.',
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
