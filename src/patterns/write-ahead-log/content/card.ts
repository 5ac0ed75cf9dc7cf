import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'write-ahead-log',
  family: 'data',
  title: { en: 'Write-ahead log', fr: 'Write-ahead log (WAL)' },
  summary: {
    en: 'Appends every write to a log on disk before acknowledging it. After a crash, the database replays the log to rebuild its data.',
    fr: 'Ajoute chaque écriture à un journal sur disque avant de l’acquitter. Après un crash, la base rejoue ce journal pour reconstruire ses données.',
  },
  synonyms: [
    'WAL',
    'redo log',
    'commit log',
    'transaction log',
    'journaling',
    'fsync',
    'group commit',
    'durability',
    'crash recovery',
    'checkpoint',
    'segmented log',
    'low-water mark',
    'ARIES',
    'LevelDB',
    'RocksDB',
    'PostgreSQL',
    'Redis AOF',
    'journal de transactions',
    'journal des modifications',
    'journalisation',
    'journal anticipé',
    'durabilité',
    'reprise après panne',
    'point de reprise',
    'somme de contrôle',
    'data corruption',
    'journalisation anticipée',
    'corruption des données',
    'entrées en double',
    'journal segmenté',
    'marque de bas niveau',
  ],
  symptoms: [
    {
      says: {
        en: 'Acknowledged writes are missing after a power failure',
        fr: 'Des écritures acquittées ont disparu après une coupure de courant',
      },
      situation: 'saved-and-gone',
    },
    {
      says: {
        en: 'A value that nobody wrote appears after a restart',
        fr: 'Une valeur que personne n’a écrite apparaît après un redémarrage',
      },
      situation: 'silently-wrong',
    },
    {
      says: { en: 'A balance is too high after a crash', fr: 'Un solde est trop élevé après un crash' },
      situation: 'counted-twice',
    },
  ],
}
