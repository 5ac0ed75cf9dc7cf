// The changes of settings that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { CqrsSettings } from '../parameters.ts'

export const remedies: readonly Remedy<CqrsSettings>[] = [
  {
    id: 'expected-version',
    title: { en: 'Check the expected version of each write', fr: 'Vérifier la version attendue par chaque écriture' },
    cost: {
      en: 'After a conflict, the write model must reload the state and check the order again.',
      fr: 'Après un conflit, le modèle d’écriture doit recharger l’état et valider de nouveau l’achat.',
    },
    parameters: { expectedVersion: true },
  },
  {
    id: 'append-only',
    title: { en: 'Correct an order by adding an event', fr: 'Corriger un achat en ajoutant un événement' },
    cost: {
      en: 'The wrong event stays in the log, and every projection must understand corrections.',
      fr: 'L’événement erroné reste dans le journal, et chaque projection doit savoir traiter les corrections.',
    },
    parameters: { appendOnly: true },
  },
  {
    id: 'transactional-checkpoint',
    title: {
      en: 'Save the checkpoint in the same transaction as the totals',
      fr: 'Enregistrer le checkpoint dans la même transaction que les totaux',
    },
    cost: {
      en: 'The checkpoint must be stored in the projection’s own database, and written with every change.',
      fr: 'Le checkpoint doit résider dans la base de la projection, et être écrit à chaque changement.',
    },
    parameters: { placeWithCount: true },
  },
  {
    id: 'catch-up',
    title: { en: 'Fetch missed events from the store', fr: 'Récupérer les événements manqués dans l’event store' },
    cost: {
      en: 'Each subscription polls the store, even when there are no new events.',
      fr: 'Chaque abonnement interroge régulièrement l’event store, même sans nouvel événement.',
    },
    parameters: { catchUp: true },
  },
]
