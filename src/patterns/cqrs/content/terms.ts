import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'cqrs',
    name: {
      en: 'Command Query Responsibility Segregation (CQRS)',
      fr: 'Command Query Responsibility Segregation (CQRS, séparation des commandes et des requêtes)',
    },
    forms: ['CQRS'],
    definition: {
      en: 'A design in which commands, which change data, and queries, which read it, are handled by separate models.',
      fr: 'Architecture dans laquelle les commandes, qui modifient les données, et les requêtes, qui les lisent, sont traitées par des modèles distincts.',
    },
    example: { pattern: 'cqrs', situation: 'where-is-my-order' },
  },
  {
    id: 'write-model',
    name: { en: 'write model', fr: 'modèle d’écriture' },
    forms: ['command side'],
    definition: {
      en: 'The part of a system that validates commands against the business rules and stores the resulting changes.',
      fr: 'Partie d’un système qui valide les commandes d’après les règles métier et enregistre les changements qui en résultent.',
    },
    example: { pattern: 'cqrs', situation: 'second-decides-anew' },
  },
  {
    id: 'read-model',
    name: { en: 'read model', fr: 'modèle de lecture' },
    forms: ['query side'],
    definition: {
      en: 'A copy of the data, organized to answer certain queries quickly, and updated after each write.',
      fr: 'Copie des données, organisée pour répondre vite à certaines requêtes, et mise à jour après chaque écriture.',
    },
    example: { pattern: 'cqrs', situation: 'where-is-my-order' },
  },
  {
    id: 'event-sourcing',
    name: { en: 'event sourcing', fr: 'event sourcing' },
    definition: {
      en: 'Storing every change as an immutable event, and computing the current state from those events.',
      fr: 'Technique qui enregistre chaque changement sous forme d’événement immuable, et calcule l’état courant à partir de ces événements.',
    },
    example: { pattern: 'cqrs', situation: 'as-it-was' },
  },
  {
    id: 'event-store',
    name: { en: 'event store', fr: 'event store (journal d’événements)' },
    definition: {
      en: 'A database that keeps events in order, in streams to which events can only be appended.',
      fr: 'Base de données qui conserve les événements dans l’ordre, dans des flux où seul l’ajout à la fin est permis.',
    },
    example: { pattern: 'cqrs', situation: 'corrected' },
  },
  {
    id: 'projection',
    name: { en: 'projection', fr: 'projection (d’événements)' },
    definition: {
      en: 'A view of the data that is derived from a stream of events by applying them one after another.',
      fr: 'Vue des données obtenue en appliquant l’un après l’autre les événements d’un flux.',
    },
    example: { pattern: 'cqrs', situation: 'counted-once' },
  },
  {
    id: 'event-snapshot',
    name: { en: 'snapshot (event sourcing)', fr: 'snapshot (instantané, event sourcing)' },
    definition: {
      en: 'A saved copy of the state at a given version, which avoids replaying the events before it.',
      fr: 'Copie de l’état à une version donnée, qui évite de rejouer les événements antérieurs.',
    },
    example: { pattern: 'cqrs', situation: 'without-snapshots' },
  },
  {
    id: 'optimistic-concurrency-control',
    name: { en: 'optimistic concurrency control', fr: 'verrouillage optimiste' },
    forms: ['optimistic locking', 'contrôle de concurrence optimiste'],
    definition: {
      en: 'Accepting a write only if the data still has the version that the writer read, instead of locking the data beforehand.',
      fr: 'Technique qui n’accepte une écriture que si les données sont encore dans la version lue par son auteur, au lieu de les verrouiller à l’avance.',
    },
    example: { pattern: 'cqrs', situation: 'second-decides-anew' },
  },
]
