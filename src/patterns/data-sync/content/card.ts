import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'data-sync',
  family: 'replication',
  title: { en: 'Data synchronization', fr: 'Synchronisation des données' },
  summary: {
    en: 'Lets each device edit its own copy of the data while offline, then merges the copies. Conflicts and deletions are the hard part.',
    fr: 'Permet à chaque appareil de modifier sa copie des données hors ligne, puis fusionne les copies. Toute la difficulté vient des conflits et des suppressions.',
  },
  synonyms: [
    'sync',
    'offline',
    'offline first',
    'local first',
    'bidirectional',
    'incremental',
    'change log',
    'sync token',
    'synchronisation bidirectionnelle',
    'synchronisation incrémentale',
    'tombstone',
    'gc_grace_seconds',
    'ScyllaDB',
    'CouchDB',
    'PouchDB',
    'Dropbox',
    'zombie',
    'version vector',
    'vector clock',
    'last write wins',
    'replication',
    'synchronisation',
    'hors ligne',
    'hors connexion',
    'journal des changements',
    'pierre tombale',
    'vecteur de versions',
    'conflit',
  ],
  symptoms: [
    {
      says: { en: 'Deleted items come back', fr: 'Des éléments supprimés réapparaissent' },
      situation: 'back-on-day-11',
    },
    {
      says: {
        en: 'My edit disappeared without any error',
        fr: 'Ma modification a disparu sans message d’erreur',
      },
      situation: 'swallowed',
    },
    {
      says: {
        en: 'My phone shows an item that no other device has',
        fr: 'Mon téléphone affiche un élément qu’aucun autre appareil n’a',
      },
      situation: 'only-on-the-phone',
    },
  ],
}
