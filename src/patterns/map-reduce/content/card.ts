import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'map-reduce',
  family: 'messaging',
  title: { en: 'MapReduce', fr: 'MapReduce' },
  summary: {
    en: 'Cuts a batch job into small tasks that can safely run twice. Workers may crash or lag, and the result stays the same.',
    fr: 'Découpe un traitement par lots en petites tâches que l’on peut exécuter deux fois sans risque. Les workers peuvent planter ou traîner, le résultat ne change pas.',
  },
  synonyms: [
    'map reduce',
    'Hadoop',
    'Spark',
    'word count',
    'speculative execution',
    'exécution spéculative',
    'comptage de mots',
  ],
  symptoms: [
    {
      says: { en: 'A batch job hangs on its last task', fr: 'Un job batch reste bloqué sur sa dernière tâche' },
      situation: 'no-backup',
    },
    {
      says: { en: 'A job’s output has duplicate lines', fr: 'La sortie d’un job contient des lignes en double' },
      situation: 'duplicate-lines',
    },
  ],
}
