// The remedies that both Raft patterns offer.
import type { Remedy } from '../../pattern-api/remedy.ts'

export const RAFT_REMEDIES = [
  {
    id: 'pre-vote',
    title: { en: 'Hold a pre-vote before each election', fr: 'Faire précéder chaque élection d’un pré-vote' },
    cost: { en: 'Each election takes one more round trip.', fr: 'Chaque élection demande un aller-retour de plus.' },
    parameters: { preVote: true },
  },
  {
    id: 'check-quorum',
    title: { en: 'Make a leader without a majority step down', fr: 'Faire céder sa place au leader privé de majorité' },
    cost: {
      en: 'A healthy leader also steps down if the replies are slow.',
      fr: 'Un leader sain cède lui aussi sa place si les réponses tardent.',
    },
    parameters: { checkQuorum: true },
  },
  {
    id: 'faster-network',
    title: { en: 'Put the servers closer together', fr: 'Rapprocher les serveurs' },
    cost: {
      en: 'Servers on the same site can fail together.',
      fr: 'Les serveurs d’un même site peuvent tomber en panne ensemble.',
    },
    parameters: { latency: 10 },
  },
] satisfies readonly Remedy[]
