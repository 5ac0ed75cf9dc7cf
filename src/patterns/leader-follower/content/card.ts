import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'leader-follower',
  family: 'replication',
  title: { en: 'Leader-follower replication', fr: 'Réplication leader-follower (maître-esclave)' },
  summary: {
    en: 'One server accepts all writes, and the others copy its log. Copies that lag behind cause stale reads, and can lose writes in a failover.',
    fr: 'Un serveur reçoit toutes les écritures, et les autres copient son journal. Une copie en retard peut renvoyer une valeur obsolète, ou faire perdre des écritures lors d’un failover.',
  },
  synonyms: [
    'master-slave',
    'primary-replica',
    'primary-backup',
    'passive replication',
    'réplication passive',
    'primary-secondary',
    'source-replica',
    'hot standby',
    'read replica',
    'replication lag',
    'failover',
    'semi-synchronous',
    'synchronous_commit',
    'binlog',
    'WAL shipping',
    'GTID',
    'MySQL',
    'PostgreSQL',
    'MariaDB',
    'Redis',
    'MongoDB',
    'Patroni',
    'orchestrator',
    'pg_rewind',
    'read your writes',
    'monotonic reads',
    'maître-esclave',
    'primaire-secondaire',
    'leader-suiveur',
    'réplica',
    'retard de réplication',
    'bascule',
    'semi-synchrone',
  ],
  symptoms: [
    {
      says: {
        en: 'Saved data disappears after a failover',
        fr: 'Des données enregistrées disparaissent après un failover',
      },
      situation: 'saved-and-gone',
    },
    {
      says: {
        en: 'I can’t see the comment I just posted',
        fr: 'Je ne vois pas le commentaire que je viens de publier',
      },
      situation: 'where-is-my-comment',
    },
    {
      says: {
        en: 'Reloading the page shows older data',
        fr: 'En rechargeant la page, je vois des données plus anciennes',
      },
      situation: 'back-in-time',
    },
  ],
}
