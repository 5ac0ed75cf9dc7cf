import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'pipeline',
  family: 'messaging',
  title: { en: 'Stateless pipeline', fr: 'Pipeline sans état' },
  summary: {
    en: 'Splits a task into stages connected by queues. Each message carries all its data, so any worker can process it.',
    fr: 'Découpe un traitement en étapes reliées par des files. Chaque message transporte toutes ses données : n’importe quel worker peut le traiter.',
  },
  synonyms: [
    'pipeline',
    'pipes and filters',
    'chain of queues',
    'stateless',
    'stateful',
    'stages',
    'bottleneck',
    'lag',
    'scaling out',
    'horizontal scaling',
    'workers',
    'competing consumers',
    'backlog',
    'visibility timeout',
    'SQS',
    'RabbitMQ',
    'Celery',
    'Step Functions',
    'Spring Cloud Data Flow',
    'Apache NiFi',
    'SEDA',
    'chaîne de queues',
    'chaîne de files',
    'sans état',
    'avec état',
    'étapes',
    'goulot d’étranglement',
    'retard',
    'mise à l’échelle horizontale',
    'chaîne de queues sans état',
    'tubes et filtres',
  ],
  symptoms: [
    {
      says: {
        en: 'We added workers, but throughput didn’t improve',
        fr: 'Nous avons ajouté des workers, mais le débit n’augmente pas',
      },
      situation: 'hands-in-the-wrong-place',
    },
    {
      says: {
        en: 'One worker crashed, and the whole queue is stuck',
        fr: 'Un worker a planté, et toute la file est bloquée',
      },
      situation: 'state-that-never-comes',
    },
    {
      says: { en: 'An order was lost in a crash', fr: 'Une commande s’est perdue lors d’un crash' },
      situation: 'forgotten-too-early',
    },
  ],
}
