import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'bulkhead',
    name: { en: 'bulkhead', fr: 'bulkhead (cloisonnement)' },
    forms: ['cloisonnement'],
    definition: {
      en: 'A separate pool of resources for each dependency, so that a hung dependency cannot use up the resources that the others need.',
      fr: 'Pool réservé à une seule dépendance, pour qu’un service bloqué ne puisse pas accaparer les ressources dont les autres ont besoin.',
    },
    example: { pattern: 'bulkhead', situation: 'a-wall-between' },
  },
  {
    id: 'semaphore',
    name: { en: 'semaphore', fr: 'sémaphore' },
    definition: {
      en: 'A counter of available permits, which limits how many tasks can use a resource at the same time.',
      fr: 'Compteur de permis disponibles, qui limite le nombre de tâches pouvant utiliser une ressource en même temps.',
    },
    example: { pattern: 'bulkhead', situation: 'a-wall-between' },
  },
  {
    id: 'permit',
    name: { en: 'permit', fr: 'permis (du sémaphore)' },
    definition: {
      en: 'The right to run one call, acquired from a semaphore before the call and released when it ends.',
      fr: 'Droit d’exécuter un appel, obtenu auprès d’un sémaphore avant l’appel et rendu lorsque celui-ci se termine.',
    },
    example: { pattern: 'bulkhead', situation: 'a-wall-between' },
  },
  {
    id: 'concurrency-limit',
    name: { en: 'concurrency limit', fr: 'limite de concurrence' },
    definition: {
      en: 'The maximum number of calls that may be in progress at the same time.',
      fr: 'Nombre maximal d’appels qui peuvent être en cours en même temps.',
    },
    example: { pattern: 'bulkhead', situation: 'room-that-nobody-uses' },
  },
  {
    id: 'thread-pool',
    name: { en: 'thread pool', fr: 'pool de threads' },
    definition: {
      en: 'A limited set of reusable threads that run tasks, usually with a queue for the tasks that must wait.',
      fr: 'Ensemble limité de threads réutilisables qui exécutent des tâches, généralement précédé d’une file d’attente.',
    },
    example: { pattern: 'bulkhead', situation: 'a-pool-that-never-grows' },
  },
  {
    id: 'core-pool-size',
    name: { en: 'core pool size', fr: 'taille de base du pool (core pool size)' },
    definition: {
      en: 'The number of threads that a Java thread pool starts before it begins to queue tasks.',
      fr: 'Nombre de threads qu’un pool Java démarre avant de commencer à mettre les tâches en file.',
    },
    example: { pattern: 'bulkhead', situation: 'a-pool-that-never-grows' },
  },
]
