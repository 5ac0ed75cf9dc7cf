import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'offline-first',
    name: { en: 'offline-first', fr: 'offline-first (hors ligne d’abord)' },
    definition: {
      en: 'A design in which an application reads and writes a local copy of its data, and synchronizes it whenever a network is available.',
      fr: 'Conception dans laquelle une application lit et écrit une copie locale de ses données, et la synchronise dès que le réseau est disponible.',
    },
    example: { pattern: 'data-sync', situation: 'one-list' },
  },
  {
    id: 'grace-period',
    name: { en: 'grace period (tombstones)', fr: 'délai de grâce (tombstones)' },
    forms: ['gc_grace_seconds'],
    definition: {
      en: 'How long a tombstone is kept before it is purged, and therefore how long a replica has to learn of a deletion.',
      fr: 'Durée de conservation d’un tombstone avant sa purge, et donc temps dont dispose un réplica pour apprendre une suppression.',
    },
    example: { pattern: 'data-sync', situation: 'back-on-day-9' },
  },
  {
    id: 'data-resurrection',
    name: { en: 'data resurrection', fr: 'résurrection de données' },
    forms: ['zombie'],
    definition: {
      en: 'The return of deleted data, called a zombie, usually from a replica that missed the deletion.',
      fr: 'Réapparition d’une donnée supprimée, appelée zombie, le plus souvent depuis un réplica qui a manqué la suppression.',
    },
    example: { pattern: 'data-sync', situation: 'back-on-day-11' },
  },
  {
    id: 'incremental-sync',
    name: { en: 'incremental sync', fr: 'synchronisation incrémentale' },
    definition: {
      en: 'Synchronization that transfers only the changes made since the previous sync.',
      fr: 'Synchronisation qui ne transfère que les modifications faites depuis la synchronisation précédente.',
    },
    example: { pattern: 'data-sync', situation: 'only-on-the-phone' },
  },
  {
    id: 'sync-token',
    name: { en: 'sync token', fr: 'jeton de synchronisation' },
    definition: {
      en: 'A value that identifies the last change that a client has received, so that the server can send only later ones.',
      fr: 'Valeur qui identifie la dernière modification reçue par un client, pour que le serveur n’envoie que les suivantes.',
    },
    example: { pattern: 'data-sync', situation: 'fresh-copy' },
  },
]
