import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'distributed-snapshot', situation })

export const terms: readonly Term[] = [
  {
    id: 'distributed-snapshot',
    name: { en: 'distributed snapshot', fr: 'snapshot distribué' },
    forms: ['global snapshot', 'instantané distribué'],
    definition: {
      en: 'A record of the state of every node and every channel, taken while the system keeps running.',
      fr: 'Enregistrement de l’état de tous les nœuds et de tous les canaux, réalisé sans arrêter le système.',
    },
    example: example('money-in-transit'),
  },
  {
    id: 'global-state',
    name: { en: 'global state', fr: 'état global' },
    definition: {
      en: 'The state of all the nodes of a system, together with the messages in transit between them.',
      fr: 'Ensemble formé par l’état de tous les nœuds d’un système et par les messages en transit entre eux.',
    },
    example: example('money-in-transit'),
  },
  {
    id: 'chandy-lamport',
    name: { en: 'Chandy-Lamport algorithm', fr: 'algorithme de Chandy-Lamport' },
    definition: {
      en: 'An algorithm that takes a distributed snapshot by sending one marker over each channel.',
      fr: 'Algorithme qui prend un snapshot distribué en envoyant un marqueur sur chaque canal.',
    },
    example: example('money-in-transit'),
  },
  {
    id: 'channel',
    name: { en: 'channel', fr: 'canal' },
    forms: ['canaux'],
    definition: {
      en: 'A one-way connection that carries messages from one node to another.',
      fr: 'Connexion à sens unique qui transporte les messages d’un nœud vers un autre.',
    },
    example: example('money-in-transit'),
  },
  {
    id: 'fifo-channel',
    name: { en: 'FIFO channel', fr: 'canal FIFO' },
    forms: ['canaux FIFO'],
    definition: {
      en: 'A channel that delivers messages in the order they were sent (first in, first out).',
      fr: 'Canal qui livre les messages dans l’ordre où ils ont été envoyés (premier entré, premier sorti).',
    },
    example: example('overtaken-marker'),
  },
  {
    id: 'in-transit',
    name: { en: 'in transit', fr: 'en transit' },
    definition: {
      en: 'A message is in transit when it has been sent but not yet received.',
      fr: 'Se dit d’un message qui a été envoyé, mais pas encore reçu.',
    },
    example: example('balances-only'),
  },
  {
    id: 'snapshot-marker',
    name: { en: 'marker (snapshot)', fr: 'marqueur (snapshot)' },
    definition: {
      en: 'A special message that separates what a node sent before recording its state from what it sent afterwards.',
      fr: 'Message spécial qu’un nœud émet après avoir enregistré son état, pour séparer les messages envoyés avant cet enregistrement de ceux envoyés après.',
    },
    example: example('slow-channel'),
  },
  {
    id: 'snapshot-cut',
    name: { en: 'cut (snapshot)', fr: 'coupe (snapshot)' },
    definition: {
      en: 'A line through one point on each node’s timeline, which separates the events that a snapshot includes from the later ones.',
      fr: 'Trait qui passe par un point de la ligne de temps de chaque nœud, et sépare les événements inclus dans un snapshot de ceux qui suivent.',
    },
    example: example('money-in-transit'),
  },
  {
    id: 'consistent-cut',
    name: { en: 'consistent cut', fr: 'coupe cohérente' },
    forms: ['coupure cohérente'],
    definition: {
      en: 'A cut in which every message received before the cut was also sent before it.',
      fr: 'Coupe telle que tout message reçu avant la coupe a aussi été envoyé avant elle.',
    },
    example: example('slow-channel'),
  },
  {
    id: 'inconsistent-cut',
    name: { en: 'inconsistent cut', fr: 'coupe incohérente' },
    definition: {
      en: 'A cut that shows a message as received but not yet sent, and therefore describes an impossible state.',
      fr: 'Coupe d’après laquelle un message a été reçu sans avoir été envoyé, et qui décrit donc un état impossible.',
    },
    example: example('polling-counts-twice'),
  },
  {
    id: 'stable-property',
    name: { en: 'stable property', fr: 'propriété stable' },
    definition: {
      en: 'A property that stays true once it has become true, such as “the computation has finished”.',
      fr: 'Propriété qui, une fois vraie, le reste pour toujours, comme « le calcul est terminé ».',
    },
    example: example('money-in-transit'),
  },
  {
    id: 'orphan-message',
    name: { en: 'orphan message', fr: 'message orphelin' },
    definition: {
      en: 'A message that is received before a cut but sent after it, which makes the cut inconsistent.',
      fr: 'Message reçu avant une coupe mais envoyé après elle, ce qui rend cette coupe incohérente.',
    },
    example: example('polling-counts-twice'),
  },
  {
    id: 'linearization',
    name: { en: 'linearization (of a run)', fr: 'linéarisation (d’une exécution)' },
    forms: ['consistent run'],
    definition: {
      en: 'An order of all the events of a run that respects happens-before, and so one in which they could have happened.',
      fr: 'Ordre total des événements d’une exécution qui respecte la précédence causale, et dans lequel ils auraient donc pu se produire.',
    },
    example: example('money-in-transit'),
  },
  {
    id: 'recovery-line',
    name: { en: 'recovery line', fr: 'ligne de reprise (recovery line)' },
    forms: ['ligne de recouvrement'],
    definition: {
      en: 'The most recent set of checkpoints, one for each node, that forms a consistent cut.',
      fr: 'Ensemble le plus récent de checkpoints, un par nœud, qui forme une coupe cohérente.',
    },
    example: { pattern: 'distributed-snapshot', section: 'recovery-lines-and-the-domino-effect' },
  },
  {
    id: 'domino-effect',
    name: { en: 'domino effect (checkpoints)', fr: 'effet domino (checkpoints)' },
    definition: {
      en: 'A cascade of rollbacks among nodes whose checkpoints are not coordinated, which can take them all back to their initial state.',
      fr: 'Cascade de retours en arrière entre des nœuds dont les checkpoints ne sont pas coordonnés, qui peut tous les ramener à leur état initial.',
    },
    example: { pattern: 'distributed-snapshot', section: 'recovery-lines-and-the-domino-effect' },
  },
]
