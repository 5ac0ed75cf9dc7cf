import type { Challenge } from '../../../pattern-api/challenge.ts'
import { NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { MultiLeaderSettings } from '../parameters.ts'

export const challenges: readonly Challenge<MultiLeaderSettings>[] = [
  {
    id: 'apart-for-good',
    title: { en: 'Make the replicas diverge', fr: 'Faites diverger les réplicas' },
    task: {
      en: 'Anti-entropy is off, so each update is sent only once. Drop one message so that the sites never agree on the product’s name.',
      fr: 'L’anti-entropie est désactivée : chaque mise à jour n’est envoyée qu’une fois. Supprimez un seul message pour que les sites ne s’accordent jamais sur le nom du produit.',
    },
    hint: {
      en: 'At 1 s, @lyon sends the new name to each of the other sites. They do not forward it to each other.',
      fr: 'À 1 s, @lyon envoie le nouveau nom à chacun des autres sites. Ceux-ci ne se le transmettent pas entre eux.',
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
    title: { en: 'Cause a lost update', fr: 'Provoquez une mise à jour perdue' },
    task: {
      en: 'The last write wins. @lyon renames the product at 1 s, and @oslo renames it at 3 s. Make @oslo write before it receives @lyon’s new name, so that @lyon’s update is lost.',
      fr: 'La dernière écriture l’emporte. @lyon renomme le produit à 1 s, et @oslo à 3 s. Faites en sorte qu’@oslo écrive avant d’avoir reçu le nom choisi par @lyon, et que ce nom soit perdu.',
    },
    hint: {
      en: 'When do two writes conflict, and when do the sites find out?',
      fr: 'Dans quel cas deux écritures sont-elles en conflit, et quand les sites s’en aperçoivent-ils ?',
    },
    secondHint: {
      en: 'Keep the two sites apart until both have written. Then let them communicate again. The update is only lost when they merge their data.',
      fr: 'Isolez les deux sites jusqu’à ce que chacun ait écrit. Laissez-les ensuite communiquer, car la perte se produit quand ils fusionnent leurs données.',
    },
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
    title: { en: 'Make the earlier write win', fr: 'Faites gagner la première écriture' },
    task: {
      en: 'The last write wins, and the network is reliable. @lyon renames the product at 1 s, and @oslo renames it at 3 s. Make @lyon’s name win.',
      fr: 'La dernière écriture l’emporte, et le réseau est fiable. @lyon renomme le produit à 1 s, et @oslo à 3 s. Faites gagner le nom choisi par @lyon.',
    },
    hint: {
      en: 'How do the sites decide which write is the last?',
      fr: 'Comment les sites déterminent-ils quelle écriture est la dernière ?',
    },
    secondHint: {
      en: 'Each site takes its timestamps from its own clock. Shift one of the clocks by more than 2 s.',
      fr: 'Chaque site horodate les écritures avec sa propre horloge. Décalez l’une des horloges de plus de 2 s.',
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
