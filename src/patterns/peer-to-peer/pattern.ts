// Peer-to-peer: equal nodes spread an update by gossip or by flooding, without a leader or a list of all members.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { ids, linkFactory } from '../../pattern-parts/topologies.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { spreadingAnUpdate } from './content/walkthroughs/spreadingAnUpdate.ts'
import { parameters } from './parameters.ts'
import { informedChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import { neighbourPairs } from './protocol/neighbours.ts'

export default definePattern({
  card,
  roles,
  usualFaults: ['crash', 'do'],
  variants: [
    {
      id: 'pushPull',
      title: { en: 'Push-pull gossip', fr: 'Gossip push-pull' },
      summary: {
        en: 'In each round, every node calls a random neighbour. Whichever of the two has the newer update sends it to the other.',
        fr: 'À chaque tour, chaque nœud appelle un voisin au hasard. Celui des deux qui a la mise à jour la plus récente la transmet à l’autre.',
      },
    },
    {
      id: 'push',
      title: { en: 'Push gossip', fr: 'Gossip push' },
      summary: {
        en: 'In each round, every node that has the update sends it to a random neighbour, which may already have it.',
        fr: 'À chaque tour, chaque nœud qui a la mise à jour l’envoie à un voisin pris au hasard, qui l’a peut-être déjà.',
      },
    },
    {
      id: 'pull',
      title: { en: 'Pull gossip', fr: 'Gossip pull' },
      summary: {
        en: 'In each round, every node asks a random neighbour for updates, even when there are none.',
        fr: 'À chaque tour, chaque nœud demande les mises à jour à un voisin pris au hasard, même quand il n’y en a aucune.',
      },
    },
    {
      id: 'flooding',
      title: { en: 'Flooding', fr: 'Inondation (flooding)' },
      summary: {
        en: 'A node forwards a new update to all its neighbours, once. This is fast, but it takes many messages, and a lost message is never sent again.',
        fr: 'Un nœud transmet une nouvelle mise à jour à tous ses voisins, une seule fois. C’est rapide, mais coûteux en messages, et un message perdu n’est jamais renvoyé.',
      },
    },
  ],
  parameters,
  challenges,
  situations,
  walkthroughs: [spreadingAnUpdate],
  claims,
  remedies,
  describeChange,
  captions,
  impact: statusRules,
  charts: (settings, variant) => [informedChart(settings, variant)],
  metrics,
  untilMs: 20_000,
  speed: 1,
  operations: {},
  topology: (settings) => {
    const nodes = ids('n', settings.nodes)
    const link = linkFactory(settings)
    return {
      nodes: nodes.map((id) => ({ id, role: 'peer' })),
      links: neighbourPairs(nodes, settings.neighbours).map(([a, b]) => link(a, b)),
      arrangement: 'circle',
    }
  },
})
