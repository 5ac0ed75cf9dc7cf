import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'chord'

export const terms: readonly Term[] = [
  {
    id: 'distributed-hash-table',
    name: { en: 'distributed hash table (DHT)', fr: 'table de hachage distribuée (DHT)' },
    forms: ['DHT'],
    definition: {
      en: 'A system that spreads keys over many nodes, and lets any node find a key’s owner without a central directory.',
      fr: 'Système qui répartit des clés sur de nombreux nœuds, et permet à chacun de trouver le responsable d’une clé sans annuaire central.',
    },
    example: { pattern, situation: 'finger-lookup' },
  },
  {
    id: 'identifier-ring',
    name: { en: 'identifier ring', fr: 'anneau des identifiants' },
    definition: {
      en: 'The range of identifiers that nodes and keys share, arranged in a circle so that 0 follows the largest one.',
      fr: 'Cercle formé par tous les identifiants possibles des nœuds et des clés, sur lequel on revient à 0 après le plus grand identifiant.',
    },
    example: { pattern, situation: 'finger-lookup' },
  },
  {
    id: 'successor',
    name: { en: 'successor (Chord)', fr: 'successeur (Chord)' },
    definition: {
      en: 'The next node on the ring, going clockwise.',
      fr: 'Nœud suivant sur l’anneau, dans le sens des aiguilles d’une montre.',
    },
    example: { pattern, situation: 'linear-lookup' },
  },
  {
    id: 'predecessor',
    name: { en: 'predecessor (Chord)', fr: 'prédécesseur (Chord)' },
    definition: {
      en: 'The node that comes just before a given node on the ring.',
      fr: 'Nœud situé juste avant un nœud donné sur l’anneau.',
    },
    example: { pattern, situation: 'join' },
  },
  {
    id: 'dht-lookup',
    name: { en: 'lookup (DHT)', fr: 'recherche (lookup dans une DHT)' },
    definition: {
      en: 'The operation that finds which node owns a given key.',
      fr: 'Opération qui détermine quel nœud est responsable d’une clé donnée.',
    },
    example: { pattern, situation: 'finger-lookup' },
  },
  {
    id: 'dht-hop',
    name: { en: 'hop (DHT)', fr: 'saut (DHT)' },
    definition: {
      en: 'One step of a lookup, in which one more node is asked about the key.',
      fr: 'Étape d’une recherche, au cours de laquelle un nœud de plus est interrogé.',
    },
    example: { pattern, situation: 'linear-lookup' },
  },
  {
    id: 'finger-table',
    name: { en: 'finger table', fr: 'table de raccourcis (finger table)' },
    forms: ['finger', 'tables de raccourcis'],
    definition: {
      en: 'A Chord node’s routing table, which lists the owners of the keys that are 1, 2, 4, 8… positions ahead of the node.',
      fr: 'Table de routage d’un nœud Chord, qui donne les responsables des identifiants situés 1, 2, 4, 8… positions plus loin sur l’anneau.',
    },
    example: { pattern, situation: 'finger-lookup' },
  },
  {
    id: 'stabilization',
    name: { en: 'stabilization (Chord)', fr: 'stabilisation (Chord)' },
    definition: {
      en: 'The periodic exchange in which each node checks its successor, and switches to a closer one if a node has joined between them.',
      fr: 'Échange périodique par lequel chaque nœud vérifie son successeur, et en change si un nouveau nœud s’est inséré entre eux.',
    },
    example: { pattern, situation: 'join' },
  },
  {
    id: 'successor-list',
    name: { en: 'successor list', fr: 'liste de successeurs' },
    definition: {
      en: 'The next few nodes on the ring, which a node remembers so that it can replace a crashed successor.',
      fr: 'Liste des quelques nœuds suivants sur l’anneau, qu’un nœud mémorise pour pouvoir remplacer un successeur en panne.',
    },
    example: { pattern, situation: 'two-crashes' },
  },
  {
    id: 'bootstrap-node',
    name: { en: 'bootstrap node', fr: 'nœud d’amorçage (bootstrap node)' },
    definition: {
      en: 'A member whose address is known in advance, and which a new node contacts in order to join.',
      fr: 'Membre dont l’adresse est connue à l’avance, et qu’un nouveau nœud contacte pour rejoindre le système.',
    },
    example: { pattern, situation: 'join' },
  },
  {
    id: 'churn',
    name: { en: 'churn', fr: 'churn (renouvellement des nœuds)' },
    definition: {
      en: 'The continual arrival and departure of nodes in a peer-to-peer system.',
      fr: 'Arrivées et départs continuels de nœuds dans un système pair-à-pair.',
    },
    example: { pattern, situation: 'join' },
  },
]
