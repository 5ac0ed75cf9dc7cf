import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'leader-election',
    name: { en: 'leader election', fr: 'élection de leader' },
    definition: {
      en: 'The procedure by which a group of nodes chooses one of them as the leader, and replaces it when it fails.',
      fr: 'Procédure par laquelle un groupe de nœuds choisit l’un d’eux comme leader, et le remplace s’il tombe en panne.',
    },
    example: { pattern: 'leader-election', situation: 'first-election' },
  },
  {
    id: 'follower',
    name: { en: 'follower', fr: 'follower (suiveur)' },
    definition: {
      en: 'A node that accepts the decisions of a leader and copies its writes.',
      fr: 'Nœud qui applique les décisions d’un leader et recopie ses écritures.',
    },
    example: { pattern: 'leader-election', situation: 'first-election' },
  },
  {
    id: 'candidate',
    name: { en: 'candidate (Raft)', fr: 'candidat (Raft)' },
    definition: {
      en: 'A node that has started an election and is requesting the votes of the other nodes.',
      fr: 'Nœud qui a lancé une élection et sollicite les voix des autres nœuds.',
    },
    example: { pattern: 'leader-election', situation: 'first-election' },
  },
  {
    id: 'election-timeout',
    name: { en: 'election timeout', fr: 'timeout d’élection' },
    definition: {
      en: 'How long a follower waits for a message from the leader before it starts an election.',
      fr: 'Durée pendant laquelle un follower attend un message du leader avant de lancer une élection.',
    },
    example: { pattern: 'leader-election', situation: 'first-election' },
  },
  {
    id: 'split-vote',
    name: { en: 'split vote', fr: 'partage des voix (split vote)' },
    definition: {
      en: 'An election in which several candidates share the votes, so that none of them gets a majority.',
      fr: 'Élection dans laquelle plusieurs candidats se partagent les voix, si bien qu’aucun n’obtient la majorité.',
    },
    example: { pattern: 'leader-election', situation: 'split-votes' },
  },
  {
    id: 'check-quorum',
    name: { en: 'CheckQuorum', fr: 'CheckQuorum' },
    definition: {
      en: 'An extension of Raft in which a leader steps down when it no longer hears from a majority.',
      fr: 'Extension de Raft dans laquelle un leader cède sa place quand il n’a plus de nouvelles d’une majorité.',
    },
    example: { pattern: 'leader-election', situation: 'leader-steps-down' },
  },
  {
    id: 'bully-algorithm',
    name: { en: 'bully algorithm', fr: 'algorithme Bully (algorithme du plus fort)' },
    definition: {
      en: 'An election in which a node declares itself the leader if no higher-ranked node answers it.',
      fr: 'Élection dans laquelle un nœud se proclame leader si aucun nœud de rang supérieur ne lui répond.',
    },
    example: { pattern: 'leader-election', situation: 'bully-returns' },
  },
  {
    id: 'ring-algorithm',
    name: { en: 'ring algorithm (Chang–Roberts)', fr: 'élection sur anneau (Chang-Roberts)' },
    definition: {
      en: 'An election in which ranks are passed around a ring of nodes, and only the highest rank completes the circuit.',
      fr: 'Élection dans laquelle les rangs circulent sur un anneau de nœuds, et où seul le plus élevé fait un tour complet.',
    },
    example: { pattern: 'leader-election', situation: 'ring-alone' },
  },
]
