// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { NETWORK, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'apart-for-good',
    title: { en: 'Split the cities with one message', fr: 'Séparez les villes par un seul message' },
    task: {
      en: 'Cities send each other their changes, and never compare. Leave them showing different names for good.',
      fr: 'Les villes s’envoient leurs modifications, sans jamais comparer. Laissez-les afficher des noms différents pour de bon.',
    },
    hint: {
      en: 'A change is sent once, and no city passes on what it has heard.',
      fr: 'Une modification n’est envoyée qu’une fois, et aucune ville ne relaie ce qu’elle apprend.',
    },
    setup: {
      variant: 'allToAll',
      parameters: { conflict: 'versionVector', compareInterval: 0, cities: 3, requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client put name=Boots at 1s'],
    },
    limits: { most: 1, kinds: ['dropMessage'] },
    goal: violates('converges'),
  },
  {
    id: 'silent-loser',
    title: { en: 'Lose an edit in silence', fr: 'Perdez une modification en silence' },
    task: {
      en: 'The last write wins. Have Lyon’s name of 1 s replaced by one whose author never saw it.',
      fr: 'La dernière écriture gagne. Faites remplacer le nom écrit à Lyon à 1 s par un autre, dont l’auteur ne l’a jamais vu.',
    },
    hint: { en: 'The loss happens when the cities talk again.', fr: 'La perte a lieu quand les villes se reparlent.' },
    setup: {
      variant: 'allToAll',
      parameters: { requestRate: 0 },
      untilMs: 7000,
      interventions: ['ask client put name=Boots at 1s', 'ask client2 put name=Shoes at 3s'],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('no-update-silently-lost'),
  },
  {
    id: 'earlier-wins',
    title: { en: 'Let the earlier write win', fr: 'Faites gagner la première écriture' },
    task: {
      en: 'The last write wins, and the network is perfect. Have Oslo’s name of 3 s lose against Lyon’s of 1 s.',
      fr: 'La dernière écriture gagne, et le réseau est parfait. Faites perdre le nom écrit à Oslo à 3 s contre celui de Lyon à 1 s.',
    },
    hint: {
      en: 'Each city stamps writes by its own clock.',
      fr: 'Chaque ville horodate les écritures avec sa propre horloge.',
    },
    setup: {
      variant: 'allToAll',
      parameters: { requestRate: 0 },
      untilMs: 6000,
      interventions: ['ask client put name=Boots at 1s', 'ask client2 put name=Shoes at 3s'],
    },
    limits: { most: 1, kinds: ['skew', 'drift'] },
    goal: violates('no-update-silently-lost'),
  },
]
