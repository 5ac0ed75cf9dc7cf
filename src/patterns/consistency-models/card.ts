// Consistency models as the catalogue shows them before they are loaded.
import type { Card } from '../definePattern.ts'

export const card: Card = {
  id: 'consistency-models',
  family: 'replication',
  title: { en: 'Consistency models', fr: 'Modèles de cohérence' },
  summary: {
    en: 'One history, five judges: whether an old value is a fault depends on what was promised.',
    fr: 'Un historique, cinq juges : une ancienne valeur est-elle une faute ? Tout dépend de la promesse.',
  },
  synonyms: [
    ...['strong consistency', 'causal consistency', 'eventual consistency', 'linearizability', 'Jepsen'],
    ...['isolation levels', 'snapshot isolation', 'serializability', 'write skew', 'lost update', 'long fork'],
    ...['cohérence forte', 'cohérence causale', 'cohérence à terme', 'cohérence éventuelle', 'sérialisabilité'],
  ],
  symptoms: [
    {
      says: { en: 'The reply shows up before the question', fr: 'La réponse s’affiche avant la question' },
      situation: 'answer-before-question',
    },
    {
      says: {
        en: 'Both transactions checked the rule, and it is broken',
        fr: 'Les deux transactions ont vérifié la règle, et elle est violée',
      },
      situation: 'write-skew',
    },
  ],
}
