// The situations that the lesson opens, including the claim's counterexample.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { GossipSettings } from '../parameters.ts'

export const A_THIRD_LOST = ['drop 33% on * from 0s']

export const situations: readonly SituationSpec<GossipSettings>[] = [
  {
    id: 'word-spreads',
    title: { en: 'An update spreads', fr: 'Une mise à jour se propage' },
    summary: {
      en: 'At first, only @n1 has the update. In each round, every node that has it sends it to one random neighbour.',
      fr: 'Au départ, seul @n1 a la mise à jour. À chaque tour, chaque nœud qui la possède l’envoie à un voisin pris au hasard.',
    },
    tryThis: {
      en: 'Select any node and publish an update. Crash that node once a neighbour has the update. Does it still spread?',
      fr: 'Sélectionnez un nœud, publiez une mise à jour, puis faites-le planter dès qu’un voisin l’a reçue. Se propage-t-elle encore ?',
    },
    showMe: {
      interventions: ['do n30 tell at 13900ms', 'crash n30 at 14900ms'],
      fromMs: 13_900,
      answeredAtMs: 29_000,
      answer: {
        en: 'Yes. Every node that has the update passes it on, so it reaches the other 59 nodes without n30.',
        fr: 'Oui. Chaque nœud qui a la mise à jour la transmet : elle atteint les 59 autres nœuds sans n30.',
      },
    },
    variant: 'push',
    parameters: { nodes: 60, latency: 750, jitter: 30 },
    seed: 8,
    untilMs: 20_000,
    interventions: [],
    atMs: 950,
    point: {
      mainEventMs: 6777,
      madeAtMs: 13_900,
      says: {
        en: 'With no coordinator, the update reached all 60 nodes in eleven rounds.',
        fr: 'Sans aucun coordinateur, la mise à jour a atteint les 60 nœuds en onze tours.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Every few rounds, one of the 16 nodes publishes an update, which gossip spreads to the others.',
      fr: 'À quelques tours d’intervalle, l’un des 16 nœuds publie une mise à jour, que le gossip propage aux autres.',
    },
    tryThis: {
      en: 'Crash several nodes while an update is spreading. Does it still reach the others?',
      fr: 'Faites planter plusieurs nœuds pendant qu’une mise à jour se propage. Atteint-elle quand même les autres ?',
    },
    yourTurn: { speed: 0.75, repeats: true },
    variant: 'pushPull',
    parameters: { nodes: 16, neighbours: 4, latency: 400 },
    untilMs: 42_000,
    atMs: 950,
    interventions: [
      'do n9 tell at 7500ms',
      'do n5 tell at 14500ms',
      'do n13 tell at 21500ms',
      'do n3 tell at 28500ms',
      'do n11 tell at 35500ms',
    ],
  },
  {
    id: 'one-knows',
    title: { en: 'An update reaches 40 nodes', fr: 'Une mise à jour atteint 40 nœuds' },
    summary: {
      en: '@n1 publishes an update. Every node calls one random neighbour per round, and after a few rounds they all have it.',
      fr: '@n1 publie une mise à jour. Chaque nœud appelle un voisin au hasard à chaque tour, et quelques tours suffisent pour que tous la reçoivent.',
    },
    tryThis: {
      en: 'Switch to push gossip. Does the update spread as fast?',
      fr: 'Passez au gossip push. La mise à jour se propage-t-elle aussi vite ?',
    },
    showMe: {
      variant: 'push',
      answeredAtMs: 13_500,
      answer: {
        en: 'No. It takes 13 rounds instead of 6, because a node that lacks the update can no longer ask for it.',
        fr: 'Non. Il faut 13 tours au lieu de 6, car un nœud qui n’a pas la mise à jour ne peut plus la demander.',
      },
    },
    variant: 'pushPull',
    untilMs: 12_000,
    interventions: [],
    atMs: 649,
    point: {
      mainEventMs: 4041,
      madeAtMs: 7000,
      says: {
        en: 'With no coordinator, the update reached all 40 nodes in six rounds.',
        fr: 'Sans aucun coordinateur, la mise à jour a atteint les 40 nœuds en six tours.',
      },
    },
  },
  {
    id: 'told-too-few',
    demonstrates: ['keepTelling'],
    title: { en: 'A rumour dies out', fr: 'Une rumeur s’éteint' },
    summary: {
      en: 'Each node stops gossiping as soon as it calls a node that already has the update. The update stops spreading before it has reached every node.',
      fr: 'Chaque nœud cesse de diffuser la mise à jour dès qu’il appelle un nœud déjà informé. La propagation s’arrête avant d’avoir atteint tous les nœuds.',
    },
    variant: 'push',
    parameters: { keepTelling: false, stopAfter: 1 },
    untilMs: 50_000,
    interventions: [],
  },
  {
    id: 'flood',
    title: { en: 'The cost of flooding', fr: 'Le coût de l’inondation' },
    summary: {
      en: 'Flooding informs every node in less than half a second. But each node receives nearly five copies of the update, and needs only one.',
      fr: 'L’inondation informe tous les nœuds en moins d’une demi-seconde. Mais chacun reçoit près de cinq copies de la mise à jour, alors qu’une seule suffirait.',
    },
    variant: 'flooding',
    untilMs: 4000,
    interventions: [],
  },
  {
    id: 'flood-with-losses',
    title: { en: 'A node misses the flood', fr: 'Un nœud manque l’inondation' },
    summary: {
      en: '@n7 is down while the update is flooded. No node sends the update again, so @n7 never receives it.',
      fr: '@n7 est en panne pendant l’inondation. Comme aucun nœud ne renvoie la mise à jour, il ne la recevra jamais.',
    },
    variant: 'flooding',
    untilMs: 50_000,
    interventions: ['crash n7 at 400ms', 'restart n7 at 3s'],
  },
  {
    id: 'a-third-is-lost',
    title: { en: 'A third of the messages are lost', fr: 'Un tiers des messages se perd' },
    summary: {
      en: 'Lost messages are never retried. Every node still receives the update, because later rounds make up for the losses.',
      fr: 'Les messages perdus ne sont jamais renvoyés. Tous les nœuds reçoivent pourtant la mise à jour, car les tours suivants compensent les pertes.',
    },
    variant: 'pushPull',
    untilMs: 20_000,
    interventions: A_THIRD_LOST,
  },
  {
    id: 'away-and-back',
    title: { en: 'A restarted node catches up', fr: 'Un nœud redémarré rattrape son retard' },
    summary: {
      en: '@n7 is down while the update spreads. Gossip never stops, so @n7 receives the update soon after it restarts.',
      fr: '@n7 est en panne pendant la propagation. Comme le gossip ne s’arrête jamais, il reçoit la mise à jour peu après son redémarrage.',
    },
    variant: 'pushPull',
    untilMs: 20_000,
    interventions: ['crash n7 at 500ms', 'restart n7 at 12s'],
  },
  {
    id: 'wrong-news',
    title: { en: 'A bad update spreads just as fast', fr: 'Une erreur se propage tout aussi vite' },
    summary: {
      en: 'At 9.5 s, @n7 publishes a bad update. No node checks it, so it spreads everywhere. At 19.5 s, @n1 publishes a correction.',
      fr: 'À 9,5 s, @n7 publie une mise à jour erronée. Aucun nœud ne la vérifie, et elle se propage partout. À 19,5 s, @n1 publie un correctif.',
    },
    variant: 'pushPull',
    untilMs: 30_000,
    interventions: ['do n7 tell at 9500ms', 'do n1 tell at 19500ms'],
  },
  {
    id: 'two-hundred',
    title: { en: 'Scaling to 200 nodes', fr: 'Passer à 200 nœuds' },
    summary: {
      en: 'Five times as many nodes need only a few more rounds, because the number of informed nodes grows exponentially.',
      fr: 'Avec cinq fois plus de nœuds, quelques tours de plus suffisent, car le nombre de nœuds informés croît exponentiellement.',
    },
    variant: 'pushPull',
    parameters: { nodes: 200 },
    untilMs: 15_000,
    interventions: [],
  },
]
