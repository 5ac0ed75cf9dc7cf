import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'logical-clocks', situation })

export const terms: readonly Term[] = [
  {
    id: 'timestamp',
    name: { en: 'timestamp', fr: 'estampille (timestamp)' },
    forms: ['horodatage'],
    definition: {
      en: 'The value of a clock, attached to an event or a message so that it can be ordered relative to others.',
      fr: 'Valeur d’une horloge, associée à un événement ou à un message pour le situer par rapport aux autres.',
    },
    example: example('message-exchange'),
  },
  {
    id: 'wall-clock',
    name: { en: 'wall clock', fr: 'horloge physique (wall clock)' },
    forms: ['physical clock', 'time-of-day clock'],
    definition: {
      en: 'A machine’s clock for the time of day, which may disagree with other machines and may even jump backwards.',
      fr: 'Horloge qui donne l’heure sur une machine, et qui peut être décalée par rapport aux autres, voire reculer.',
    },
    example: example('skewed-clock'),
  },
  {
    id: 'logical-clock',
    name: { en: 'logical clock', fr: 'horloge logique' },
    definition: {
      en: 'A clock that counts events instead of measuring time, so that a cause always has a smaller timestamp than its effect.',
      fr: 'Horloge qui compte des événements au lieu de mesurer le temps, pour qu’une cause ait toujours une estampille plus petite que son effet.',
    },
    example: example('message-exchange'),
  },
  {
    id: 'lamport-clock',
    name: { en: 'Lamport clock', fr: 'horloge de Lamport' },
    forms: ['Lamport timestamp', 'estampille de Lamport'],
    definition: {
      en: 'A counter that a node increments at every event, and advances past the timestamp of each incoming message.',
      fr: 'Compteur qu’un nœud incrémente à chaque événement, et qu’il avance au besoin pour dépasser l’estampille de chaque message reçu.',
    },
    example: example('lamport-timestamps'),
  },
  {
    id: 'vector-clock',
    name: { en: 'vector clock', fr: 'horloge vectorielle' },
    definition: {
      en: 'A logical clock with one counter per node, whose timestamps show whether two events are causally ordered or concurrent.',
      fr: 'Horloge logique à un compteur par nœud, dont les estampilles indiquent si deux événements sont liés causalement ou concurrents.',
    },
    example: example('vector-timestamps'),
  },
  {
    id: 'concurrent-events',
    name: { en: 'concurrent events', fr: 'événements concurrents' },
    definition: {
      en: 'Two events that cannot have influenced each other, because neither happened before the other.',
      fr: 'Deux événements dont aucun ne précède causalement l’autre, et qui n’ont donc pas pu s’influencer.',
    },
    example: example('vector-timestamps'),
  },
  {
    id: 'clock-condition',
    name: { en: 'clock condition', fr: 'condition d’horloge' },
    definition: {
      en: 'The rule that if one event happened before another, it has a smaller timestamp.',
      fr: 'Règle selon laquelle un événement qui en précède causalement un autre a une estampille plus petite.',
    },
    example: example('skewed-clock'),
  },
  {
    id: 'causal-broadcast',
    name: { en: 'causal broadcast', fr: 'diffusion causale (causal broadcast)' },
    definition: {
      en: 'Sending messages to a group so that every node delivers each one after the messages that it depends on.',
      fr: 'Envoi de messages à un groupe, de façon que chaque message soit livré après ceux dont il dépend, sur tous les nœuds.',
    },
    example: example('held-back'),
  },
  {
    id: 'hold-back-queue',
    name: { en: 'hold-back queue', fr: 'file de rétention (hold-back queue)' },
    definition: {
      en: 'The queue in which a received message waits until it can be delivered to the application in the right order.',
      fr: 'File dans laquelle un message reçu attend de pouvoir être livré à l’application dans le bon ordre.',
    },
    example: example('held-back'),
  },
  {
    id: 'total-order-broadcast',
    name: { en: 'total order broadcast', fr: 'diffusion totalement ordonnée (total order broadcast)' },
    forms: ['atomic broadcast', 'diffusion atomique'],
    definition: {
      en: 'Sending messages to a group so that every node delivers them in the same order.',
      fr: 'Envoi de messages à un groupe, de façon que tous les nœuds les livrent dans le même ordre.',
    },
    example: example('same-order'),
  },
  {
    id: 'best-effort-broadcast',
    name: { en: 'best-effort broadcast', fr: 'diffusion au mieux (best-effort broadcast)' },
    forms: ['basic multicast'],
    definition: {
      en: 'Sending a message to each node of a group, so that all the correct nodes deliver it unless the sender crashes.',
      fr: 'Envoi d’un message à chaque nœud d’un groupe : tous les nœuds corrects le livrent, sauf si l’émetteur plante.',
    },
    example: example('reply-first'),
  },
  {
    id: 'reliable-broadcast',
    name: { en: 'reliable broadcast', fr: 'diffusion fiable (reliable broadcast)' },
    forms: ['reliable multicast'],
    definition: {
      en: 'A broadcast in which either all the correct nodes deliver a message or none does, even if its sender crashes.',
      fr: 'Diffusion dans laquelle un message est livré soit par tous les nœuds corrects, soit par aucun, même si son émetteur plante.',
    },
    example: example('lost-broadcast'),
  },
  {
    id: 'fifo-broadcast',
    name: { en: 'FIFO broadcast', fr: 'diffusion FIFO' },
    definition: {
      en: 'A reliable broadcast in which every node delivers each sender’s messages in the order they were sent.',
      fr: 'Diffusion fiable dans laquelle tous les nœuds livrent les messages d’un même émetteur dans leur ordre d’envoi.',
    },
    example: example('reply-first'),
  },
  {
    id: 'birman-schiper-stephenson',
    name: { en: 'Birman–Schiper–Stephenson algorithm', fr: 'algorithme de Birman-Schiper-Stephenson' },
    forms: ['CBCAST'],
    definition: {
      en: 'A causal broadcast in which each message carries a vector of the messages that its sender had delivered, and waits until the receiver has delivered them too.',
      fr: 'Diffusion causale où chaque message porte le vecteur des messages livrés par son émetteur, et attend que le destinataire les ait livrés à son tour.',
    },
    example: example('held-back'),
  },
  {
    id: 'isis-algorithm',
    name: { en: 'ISIS algorithm', fr: 'algorithme ISIS' },
    forms: ['ABCAST'],
    definition: {
      en: 'A total order broadcast in which each receiver proposes a sequence number for a message, and its sender chooses the largest.',
      fr: 'Diffusion totalement ordonnée où chaque destinataire propose un numéro de séquence pour un message, et où l’émetteur retient le plus grand.',
    },
    example: example('same-order'),
  },
  {
    id: 'virtual-synchrony',
    name: { en: 'virtual synchrony', fr: 'synchronie virtuelle' },
    forms: ['view synchrony', 'synchronisme virtuel'],
    definition: {
      en: 'The guarantee that nodes that move together from one list of group members to the next have delivered the same messages in between.',
      fr: 'Garantie que les nœuds qui passent ensemble d’une composition du groupe à la suivante ont livré les mêmes messages entre-temps.',
    },
    example: example('crashed-member'),
  },
]
