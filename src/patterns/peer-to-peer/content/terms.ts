import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'peer',
    name: { en: 'peer', fr: 'pair' },
    definition: {
      en: 'A node in a system where all nodes have the same role, and each acts as both a client and a server.',
      fr: 'Nœud d’un système où tous les nœuds ont le même rôle, chacun étant à la fois client et serveur.',
    },
    example: { pattern: 'peer-to-peer', situation: 'one-knows' },
  },
  {
    id: 'gossip-protocol',
    name: { en: 'gossip protocol', fr: 'protocole de gossip' },
    forms: ['gossip', 'epidemic dissemination', 'diffusion épidémique'],
    definition: {
      en: 'A protocol in which every node regularly exchanges updates with randomly chosen peers, so that updates spread like an epidemic.',
      fr: 'Protocole dans lequel chaque nœud échange régulièrement ses mises à jour avec des pairs pris au hasard, si bien qu’elles se propagent comme une épidémie.',
    },
    example: { pattern: 'peer-to-peer', situation: 'one-knows' },
  },
  {
    id: 'gossip-round',
    name: { en: 'gossip round', fr: 'tour de gossip' },
    definition: {
      en: 'One period of a gossip protocol, during which each node contacts a fixed number of peers.',
      fr: 'Période d’un protocole de gossip, pendant laquelle chaque nœud contacte un nombre fixe de pairs.',
    },
    example: { pattern: 'peer-to-peer', situation: 'one-knows' },
  },
  {
    id: 'push-gossip',
    name: { en: 'push (gossip)', fr: 'push (gossip)' },
    definition: {
      en: 'A form of gossip in which the nodes that have an update send it to random peers.',
      fr: 'Forme de gossip dans laquelle les nœuds qui ont une mise à jour l’envoient à des pairs pris au hasard.',
    },
    example: { pattern: 'peer-to-peer', situation: 'told-too-few' },
  },
  {
    id: 'pull-gossip',
    name: { en: 'pull (gossip)', fr: 'pull (gossip)' },
    definition: {
      en: 'A form of gossip in which every node asks random peers for the updates that it lacks.',
      fr: 'Forme de gossip dans laquelle chaque nœud demande à des pairs pris au hasard les mises à jour qui lui manquent.',
    },
    example: { pattern: 'peer-to-peer', situation: 'away-and-back' },
  },
  {
    id: 'push-pull',
    name: { en: 'push-pull', fr: 'push-pull' },
    definition: {
      en: 'A form of gossip in which two nodes compare their data, and each sends what the other lacks.',
      fr: 'Forme de gossip dans laquelle deux nœuds comparent leurs données, puis s’envoient ce qui manque à chacun.',
    },
    example: { pattern: 'peer-to-peer', situation: 'one-knows' },
  },
  {
    id: 'flooding',
    name: { en: 'flooding', fr: 'inondation (flooding)' },
    definition: {
      en: 'A broadcast in which each node forwards a new message once to all its neighbours.',
      fr: 'Diffusion dans laquelle chaque nœud transmet une seule fois tout nouveau message à l’ensemble de ses voisins.',
    },
    example: { pattern: 'peer-to-peer', situation: 'flood' },
  },
  {
    id: 'rumour-mongering',
    name: { en: 'rumour mongering', fr: 'propagation de rumeur (rumour mongering)' },
    definition: {
      en: 'Gossip in which a node stops spreading an update once it has met enough peers that already have it.',
      fr: 'Gossip dans lequel un nœud cesse de diffuser une mise à jour après avoir rencontré assez de pairs qui l’ont déjà.',
    },
    example: { pattern: 'peer-to-peer', situation: 'told-too-few' },
  },
]
