// Ordering events without a shared clock: Lamport and vector clocks, and the two broadcast protocols built on them.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { operations, requestButton, workload } from './content/operations.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { causalBroadcast } from './content/walkthroughs/causalBroadcast.ts'
import { orderingEvents } from './content/walkthroughs/orderingEvents.ts'
import { totalOrderBroadcast } from './content/walkthroughs/totalOrderBroadcast.ts'
import { isBroadcast, nodesOf, parameters } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'lamport',
      title: { en: 'Lamport clocks', fr: 'Horloges de Lamport' },
      summary: {
        en: 'Each node keeps one counter. A cause always gets a smaller timestamp than its effect.',
        fr: 'Chaque nœud tient un seul compteur. Une cause reçoit toujours une estampille plus petite que son effet.',
      },
    },
    {
      id: 'vector',
      title: { en: 'Vector clocks', fr: 'Horloges vectorielles' },
      summary: {
        en: 'A timestamp has one counter per node, so it also reveals which events are concurrent.',
        fr: 'Une estampille contient un compteur par nœud, ce qui permet aussi de repérer les événements concurrents.',
      },
    },
    {
      id: 'wallClock',
      title: { en: 'Wall clocks', fr: 'Horloges physiques' },
      summary: {
        en: 'Each node uses its own time of day. If the clocks disagree, an effect can appear to precede its cause.',
        fr: 'Chaque nœud utilise l’heure de sa machine. Si les horloges sont décalées, un effet peut sembler précéder sa cause.',
      },
    },
    {
      id: 'causalBroadcast',
      title: { en: 'Causal broadcast', fr: 'Diffusion causale' },
      summary: {
        en: 'A message is held back until all the messages that it depends on have been delivered.',
        fr: 'Un nœud retient un message tant qu’il n’a pas livré tous ceux dont ce message dépend.',
      },
    },
    {
      id: 'totalOrderBroadcast',
      title: { en: 'Total order broadcast', fr: 'Diffusion totalement ordonnée' },
      summary: {
        en: 'All nodes deliver the messages in the same order, using Lamport timestamps and acknowledgements.',
        fr: 'Tous les nœuds livrent les messages dans le même ordre, grâce aux estampilles de Lamport et à des acquittements.',
      },
    },
  ],
  parameters,
  operations,
  requestButton,
  workload,
  situations,
  challenges,
  walkthroughs: [orderingEvents, causalBroadcast, totalOrderBroadcast],
  claims,
  remedies,
  untilMs: 10_000,
  speed: 0.5,
  charts,
  describeResult: ({ operation }) => (operation.type === 'local' ? undefined : 'accepted'),
  captions,
  impact: statusRules,
  describeRecord,
  metrics,
  topology: (settings, variant) => ({
    nodes: nodesOf(settings).map((id) => ({ id, role: isBroadcast(variant) ? 'member' : 'process' })),
    links: mesh(nodesOf(settings), linkFactory(settings)),
    arrangement: 'circle',
  }),
})
