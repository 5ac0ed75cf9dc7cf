import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'write-ahead-log',
    name: { en: 'write-ahead log (WAL)', fr: 'write-ahead log (WAL, journal d’écriture anticipée)' },
    forms: ['WAL', 'journal d’écriture anticipée'],
    definition: {
      en: 'An append-only file in which a database records each write before applying it, so that it can redo the write after a crash.',
      fr: 'Fichier à la fin duquel une base consigne chaque écriture avant de l’appliquer, afin de pouvoir la refaire après un crash.',
    },
    example: { pattern: 'write-ahead-log', situation: 'half-a-record' },
  },
  {
    id: 'fsync',
    name: { en: 'fsync', fr: 'fsync (écriture forcée sur disque)' },
    definition: {
      en: 'The system call that waits until the data written to a file has physically reached the disk.',
      fr: 'Appel système qui attend que les données écrites dans un fichier soient physiquement sur le disque.',
    },
    example: { pattern: 'write-ahead-log', situation: 'one-write-each' },
  },
  {
    id: 'page-cache',
    name: { en: 'page cache', fr: 'page cache (cache de pages du système)' },
    forms: ['cache de pages'],
    definition: {
      en: 'The memory in which the operating system keeps file data before writing it to disk, and which a power failure erases.',
      fr: 'Mémoire où le système d’exploitation garde les données des fichiers avant de les écrire sur le disque, et qu’une coupure de courant efface.',
    },
    example: { pattern: 'write-ahead-log', situation: 'saved-and-gone' },
  },
  {
    id: 'group-commit',
    name: { en: 'group commit', fr: 'group commit (validation groupée)' },
    forms: ['validation groupée'],
    definition: {
      en: 'Making several writes durable with a single fsync, so that they share its cost.',
      fr: 'Technique qui rend plusieurs écritures durables par un seul fsync, afin d’en partager le coût.',
    },
    example: { pattern: 'write-ahead-log', situation: 'one-write-each' },
  },
  {
    id: 'asynchronous-commit',
    name: { en: 'asynchronous commit', fr: 'commit asynchrone' },
    definition: {
      en: 'Acknowledging a write before it is on disk, which is faster but lets a crash lose the latest writes.',
      fr: 'Acquittement d’une écriture avant qu’elle soit sur le disque, ce qui est plus rapide mais expose les dernières écritures à un crash.',
    },
    example: { pattern: 'write-ahead-log', situation: 'saved-and-gone' },
  },
  {
    id: 'crash-recovery',
    name: { en: 'crash recovery', fr: 'reprise après panne (crash recovery)' },
    definition: {
      en: 'The procedure by which a restarted database rebuilds its state from its last checkpoint and its log.',
      fr: 'Procédure par laquelle une base qui redémarre reconstruit son état à partir de son dernier checkpoint et de son journal.',
    },
    example: { pattern: 'write-ahead-log', situation: 'half-a-record' },
  },
  {
    id: 'torn-write',
    name: { en: 'torn write', fr: 'écriture partielle (torn write)' },
    definition: {
      en: 'A write that a crash interrupted, so that only some of its bytes reached the disk.',
      fr: 'Écriture interrompue par un crash, dont une partie seulement des octets a atteint le disque.',
    },
    example: { pattern: 'write-ahead-log', situation: 'half-a-record' },
  },
  {
    id: 'checksum',
    name: { en: 'checksum', fr: 'somme de contrôle' },
    forms: ['CRC'],
    definition: {
      en: 'A short value computed from a record and stored with it, so that a reader can detect a damaged or incomplete record.',
      fr: 'Courte valeur calculée à partir d’un enregistrement et stockée avec lui, qui permet de détecter à la lecture qu’il est corrompu ou incomplet.',
    },
    example: { pattern: 'write-ahead-log', situation: 'half-a-record' },
  },
  {
    id: 'data-corruption',
    name: { en: 'corruption', fr: 'corruption (des données)' },
    forms: ['data corruption'],
    definition: {
      en: 'An unintended change to data that had been stored correctly, such as a bit that flips on a disk.',
      fr: 'Altération accidentelle de données correctement enregistrées, par exemple un bit qui s’inverse sur un disque.',
    },
    example: { pattern: 'write-ahead-log', situation: 'damage-reported' },
  },
  {
    id: 'log-sequence-number',
    name: { en: 'log sequence number (LSN)', fr: 'LSN (numéro de séquence du journal)' },
    forms: ['LSN'],
    definition: {
      en: 'The position of a record in the log, which increases with each new record.',
      fr: 'Position d’un enregistrement dans le journal, qui augmente à chaque nouvel enregistrement.',
    },
    example: { pattern: 'write-ahead-log', situation: 'counted-twice' },
  },
]
