import type { Challenge } from '../../../pattern-api/challenge.ts'
import { happens, LOSS, times, violates } from '../../../pattern-parts/goals.ts'
import type { GossipSettings } from '../parameters.ts'

export const challenges: readonly Challenge<GossipSettings>[] = [
  {
    id: 'slow-the-rumour',
    title: { en: 'Delay the update', fr: 'Retardez la mise à jour' },
    task: {
      en: '@n1 publishes an update at 0.5 s. Make sure that all seven other nodes receive it, but not before 8 s.',
      fr: '@n1 publie une mise à jour à 0,5 s. Faites en sorte que les sept autres nœuds la reçoivent tous, mais pas avant 8 s.',
    },
    hint: {
      en: 'At what point is an update easiest to hold back?',
      fr: 'À quel moment une mise à jour est-elle le plus facile à retenir ?',
    },
    secondHint: {
      en: 'An update is hard to stop once several nodes have it. Isolate the publishing node before it sends anything, and reconnect it after 8 s.',
      fr: 'Dès que plusieurs nœuds ont la mise à jour, il est difficile de l’arrêter. Isolez dès le début le nœud qui la publie, puis reconnectez-le après 8 s.',
    },
    setup: { variant: 'pushPull', parameters: { nodes: 8, neighbours: 4 }, untilMs: 16_000 },
    limits: { most: 1, kinds: LOSS },
    goal: times(
      7,
      happens('node.state', ({ t, state }) => state === 'informed' && t > 8_000_000),
      {
        en: 'seven nodes first receive the update after 8 s',
        fr: 'sept nœuds ne reçoivent la mise à jour qu’après 8 s',
      },
    ),
  },
  {
    id: 'miss-the-flood',
    title: { en: 'Make a node miss the flood', fr: 'Privez un nœud de la mise à jour' },
    task: {
      en: 'Each node forwards the update only once. Using a single temporary fault, make a node miss the update. It must still lack the update 40 s after the fault ends.',
      fr: 'Chaque nœud ne transmet la mise à jour qu’une fois. À l’aide d’une seule panne temporaire, empêchez un nœud de la recevoir. Elle doit encore lui manquer 40 s après la fin de la panne.',
    },
    hint: {
      en: 'The flood passes only once. Which faults delay a node’s messages, and which lose them?',
      fr: 'La diffusion n’a lieu qu’une fois. Quelles pannes retardent les messages d’un nœud, et lesquelles les font disparaître ?',
    },
    secondHint: {
      en: 'A paused node handles its messages when it resumes, whereas a crashed node loses them. The flood starts at 0.5 s.',
      fr: 'Un nœud en pause traite ses messages à sa reprise, alors qu’un nœud qui a planté les perd. L’inondation commence à 0,5 s.',
    },
    setup: { variant: 'flooding', parameters: { nodes: 8, neighbours: 4 }, untilMs: 50_000 },
    limits: { most: 1, kinds: ['crash', 'pause'], spared: ['n1'] },
    goal: violates('everyone-hears'),
  },
  {
    id: 'rumour-dies',
    title: { en: 'Make a rumour die out', fr: 'Faites mourir une rumeur' },
    task: {
      en: 'A node stops gossiping after five calls to nodes that already had the update. Using a single temporary network fault, make a node miss the update. It must still lack the update 40 rounds after the network heals.',
      fr: 'Un nœud cesse de diffuser la mise à jour après cinq appels à des nœuds déjà informés. À l’aide d’une seule panne réseau temporaire, empêchez un nœud de recevoir la mise à jour. Elle doit encore lui manquer 40 tours après le rétablissement du réseau.',
    },
    hint: {
      en: 'When a node stops gossiping, does it know that every node has the update?',
      fr: 'Quand un nœud cesse de propager la mise à jour, sait-il si tous les autres l’ont reçue ?',
    },
    secondHint: {
      en: 'Cut one node off before it receives the update. Reconnect it only when all the other nodes have stopped gossiping.',
      fr: 'Isolez un nœud avant qu’il ne reçoive la mise à jour. Ne le reconnectez qu’une fois que tous les autres ont cessé de la diffuser.',
    },
    setup: {
      variant: 'push',
      parameters: { nodes: 8, neighbours: 6, keepTelling: false, stopAfter: 5 },
      untilMs: 80_000,
    },
    limits: { most: 1, kinds: ['partition', 'cut'] },
    goal: violates('everyone-hears'),
  },
]
