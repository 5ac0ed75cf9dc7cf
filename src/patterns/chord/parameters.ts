import type { SettingsOf } from '../../pattern-api/parameter.ts'
import { arrivals, jitter, latency, number, requestRate, safeguard } from '../../pattern-parts/parameters.ts'

export const parameters = [
  safeguard('stabilize', {
    title: { en: 'Stabilization', fr: 'Stabilisation' },
    help: {
      en: 'Each node regularly checks its successor and its predecessor, and updates one entry in its finger table. If stabilization is off, the ring is never repaired after a join or a crash.',
      fr: 'Chaque nœud vérifie régulièrement son successeur et son prédécesseur, et met à jour un raccourci. Sans stabilisation, l’anneau n’est jamais réparé après l’arrivée ou le crash d’un nœud.',
    },
  }),
  number('successorListLength', 'nodes', [1, 6], 3, {
    title: { en: 'Successor list length', fr: 'Taille de la liste de successeurs' },
    help: {
      en: 'How many successors each node remembers. The ring breaks if all the nodes in one list crash at the same time.',
      fr: 'Nombre de successeurs que chaque nœud mémorise. L’anneau se rompt si tous les nœuds d’une même liste plantent en même temps.',
    },
  }),
  number('stabilizeInterval', 'ms', [100, 5000, 50], 500, {
    title: { en: 'Stabilization interval', fr: 'Intervalle de stabilisation' },
    help: {
      en: 'The time between two rounds of stabilization. A shorter interval repairs the ring sooner, but costs more messages.',
      fr: 'Temps entre deux tours de stabilisation. Un intervalle plus court répare l’anneau plus vite, mais demande plus de messages.',
    },
  }),
  number('timeout', 'ms', [10, 2000, 10], 100, {
    title: { en: 'Timeout', fr: 'Timeout' },
    help: {
      en: 'How long a node waits for a response before it assumes that the other node has crashed.',
      fr: 'Durée pendant laquelle un nœud attend une réponse avant de considérer que l’autre nœud a planté.',
    },
  }),
  {
    ...requestRate(2, 50),
    help: {
      en: 'The number of lookups that users request per second. Each lookup starts at a random node, for a random key. At 0, you can still start lookups by hand.',
      fr: 'Nombre de recherches que les utilisateurs demandent par seconde. La clé et le nœud de départ sont tirés au hasard. À 0, vous pouvez toujours lancer des recherches vous-même.',
    },
  },
  arrivals,
  latency(10),
  jitter(2),
]

export type ChordSettings = SettingsOf<typeof parameters>
