import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'consistency-models',
  family: 'replication',
  title: { en: 'Consistency models', fr: 'Modèles de cohérence' },
  summary: {
    en: 'A consistency model defines what a read may return. An out-of-date value is a bug under one model, but acceptable under another.',
    fr: 'Un modèle de cohérence définit ce qu’une lecture peut renvoyer. Une valeur obsolète est un bug dans un modèle, mais reste permise dans un autre.',
  },
  synonyms: [
    'strong consistency',
    'causal consistency',
    'eventual consistency',
    'linearizability',
    'Jepsen',
    'isolation levels',
    'snapshot isolation',
    'serializability',
    'write skew',
    'lost update',
    'long fork',
    'cohérence forte',
    'cohérence causale',
    'cohérence à terme',
    'cohérence éventuelle',
    'sérialisabilité',
  ],
  symptoms: [
    {
      says: { en: 'The reply shows up before the question', fr: 'La réponse s’affiche avant la question' },
      situation: 'answer-before-question',
    },
    {
      says: {
        en: 'Both transactions checked the rule, but together they broke it',
        fr: 'Les deux transactions ont vérifié la règle, mais elles l’ont violée ensemble',
      },
      situation: 'write-skew',
    },
  ],
}
