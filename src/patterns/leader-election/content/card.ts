import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'leader-election',
  family: 'coordination',
  title: { en: 'Leader election', fr: 'Élection de leader' },
  summary: {
    en: 'The nodes of a cluster choose one leader to make decisions, and replace it when it fails. They can choose by majority vote or by rank.',
    fr: 'Les nœuds d’un cluster désignent un leader qui prend les décisions, et le remplacent s’il tombe en panne. Le choix se fait par un vote majoritaire ou selon le rang.',
  },
  synonyms: [
    'bully algorithm',
    'ring algorithm',
    'ring-based election',
    'Chang and Roberts',
    'Garcia-Molina',
    'Raft',
    'coordinator',
    'consensus',
    'quorum',
    'term',
    'split brain',
    'split vote',
    'failover',
    'algorithme du plus fort',
    'anneau',
    'coordinateur',
    'chef',
    'maître',
    'mandat',
    'scission cérébrale',
    'bascule',
    'élire un leader',
    'sélectionner un leader',
  ],
  symptoms: [
    {
      says: {
        en: 'Two nodes act as the leader at the same time',
        fr: 'Deux nœuds se comportent en leader en même temps',
      },
      situation: 'split-brain',
    },
    {
      says: {
        en: 'Confirmed writes disappear after an election',
        fr: 'Des écritures confirmées disparaissent après une élection',
      },
      situation: 'stale-log-wins',
    },
  ],
}
