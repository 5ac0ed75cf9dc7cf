import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'paxos',
  family: 'coordination',
  title: { en: 'Paxos', fr: 'Paxos' },
  summary: {
    en: 'Lets several nodes agree on one value despite crashes and lost messages. A majority chooses the value, and no later vote can change it.',
    fr: 'Permet à plusieurs nœuds de s’accorder sur une valeur malgré les pannes et les messages perdus. Cette valeur est choisie à la majorité, et aucun vote ultérieur ne peut la changer.',
  },
  synonyms: [
    'single-decree Paxos',
    'Basic Paxos',
    'Multi-Paxos',
    'Synod',
    'proposer',
    'acceptor',
    'learner',
    'ballot',
    'dueling proposers',
    'livelock',
    'Chubby',
    'lightweight transactions',
    'LWT',
    'proposant',
    'accepteur',
    'apprenant',
    'scrutin',
    'duel de proposants',
  ],
  symptoms: [
    {
      says: {
        en: 'Two nodes keep retrying, and neither succeeds',
        fr: 'Deux nœuds réessaient sans fin, et aucun n’aboutit',
      },
      situation: 'dueling-proposers',
    },
    {
      says: {
        en: 'A decision changed after a node restarted',
        fr: 'Une décision a changé après le redémarrage d’un nœud',
      },
      situation: 'forgetful-acceptor',
    },
  ],
}
