import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'database-per-service'

export const terms: readonly Term[] = [
  {
    id: 'database-per-service',
    name: { en: 'database per service', fr: 'base de données par service' },
    forms: ['base par service'],
    definition: {
      en: 'A design in which each service has its own database, which no other service may query.',
      fr: 'Architecture dans laquelle chaque service a sa propre base, qu’aucun autre service ne peut interroger.',
    },
    example: { pattern, situation: 'a-database-each' },
  },
  {
    id: 'shared-database',
    name: { en: 'shared database', fr: 'base de données partagée' },
    forms: ['base partagée'],
    definition: {
      en: 'One database that several services query directly.',
      fr: 'Base de données unique, que plusieurs services interrogent directement.',
    },
    example: { pattern, situation: 'one-slow-report' },
  },
  {
    id: 'connection-pool',
    name: { en: 'connection pool', fr: 'pool de connexions' },
    definition: {
      en: 'A fixed set of database connections, each held by one query until that query finishes.',
      fr: 'Ensemble fixe de connexions à une base, dont chacune est occupée par une requête jusqu’à la fin de celle-ci.',
    },
    example: { pattern, situation: 'one-slow-report' },
  },
  {
    id: 'noisy-neighbour',
    name: { en: 'noisy neighbour', fr: 'voisin bruyant (noisy neighbour)' },
    forms: ['noisy neighbor'],
    definition: {
      en: 'A workload that uses so much of a shared resource that other workloads suffer.',
      fr: 'Application qui accapare une ressource partagée, au détriment des autres.',
    },
    example: { pattern, situation: 'one-slow-report' },
  },
  {
    id: 'data-ownership',
    name: { en: 'data ownership', fr: 'propriété des données' },
    definition: {
      en: 'The rule that each piece of data belongs to one service, and that other services must go through its API.',
      fr: 'Règle selon laquelle chaque donnée appartient à un seul service, les autres devant passer par son API.',
    },
    example: { pattern, situation: 'a-database-each' },
  },
  {
    id: 'schema-migration',
    name: { en: 'schema migration', fr: 'migration de schéma' },
    definition: {
      en: 'A change to the structure of a database’s tables, such as adding or renaming a column.',
      fr: 'Modification de la structure des tables d’une base, comme l’ajout ou le renommage d’une colonne.',
    },
    example: { pattern, situation: 'a-column-renamed' },
  },
  {
    id: 'read-replica',
    name: { en: 'read replica', fr: 'réplica en lecture (read replica)' },
    definition: {
      en: 'A copy of a database that only serves reads, to take load off the main database.',
      fr: 'Copie d’une base qui ne sert qu’aux lectures, afin de soulager la base principale.',
    },
    example: { pattern, situation: 'a-copy-for-reports' },
  },
]
