import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'byzantine-agreement',
  family: 'coordination',
  title: { en: 'Byzantine agreement', fr: 'Accord byzantin' },
  summary: {
    en: 'Lets nodes agree although some of them lie. They compare what they were told, which works if fewer than a third are traitors.',
    fr: 'Permet à des nœuds de s’accorder alors que certains mentent. Ils comparent ce qu’on leur a dit, ce qui suffit si moins d’un tiers trahissent.',
  },
  synonyms: [
    'Byzantine generals',
    'Byzantine fault tolerance',
    'BFT',
    'PBFT',
    'oral messages',
    '3f+1',
    'traitor',
    'généraux byzantins',
    'tolérance aux pannes byzantines',
    'messages oraux',
    'traître',
  ],
  symptoms: [
    {
      says: {
        en: 'A node tells different peers different things',
        fr: 'Un nœud ne dit pas la même chose à tous ses pairs',
      },
      situation: 'no-relay',
    },
    {
      says: { en: 'A compromised node sends false votes', fr: 'Un nœud compromis envoie de faux votes' },
      situation: 'three-generals',
    },
  ],
}
