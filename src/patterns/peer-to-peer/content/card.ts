import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'peer-to-peer',
  family: 'coordination',
  title: { en: 'Peer-to-peer', fr: 'Pair-à-pair' },
  summary: {
    en: 'Each node regularly exchanges updates with a random neighbour. This gossip reaches every node quickly, without a central server.',
    fr: 'Chaque nœud échange régulièrement ses mises à jour avec un voisin pris au hasard. Ce gossip atteint vite tous les nœuds, sans serveur central.',
  },
  synonyms: [
    'gossip',
    'p2p',
    'epidemic',
    'anti-entropy',
    'rumour mongering',
    'rumor',
    'flooding',
    'broadcast',
    'push-pull',
    'Consul',
    'Serf',
    'memberlist',
    'Redis Cluster',
    'BitTorrent',
    'Bitcoin',
    'IPFS',
    'decentralised',
    'commérage',
    'bavardage',
    'épidémique',
    'rumeur',
    'inondation',
    'diffusion',
    'décentralisé',
    'anti-entropie',
  ],
  symptoms: [
    {
      says: {
        en: 'One node still has the old configuration',
        fr: 'Un nœud a encore l’ancienne configuration',
      },
      situation: 'told-too-few',
    },
    {
      says: {
        en: 'Bad data on one node reaches every node within seconds',
        fr: 'Une donnée erronée se propage à tous les nœuds en quelques secondes',
      },
      situation: 'wrong-news',
    },
    {
      says: { en: 'A broadcast floods the network with duplicates', fr: 'Une diffusion sature le réseau de doublons' },
      situation: 'flood',
    },
  ],
}
