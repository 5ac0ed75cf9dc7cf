import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'load-shedding',
  family: 'resilience',
  title: { en: 'Load shedding', fr: 'Délestage' },
  summary: {
    en: 'Refuses some requests early during an overload, so that the server can still answer the others in time.',
    fr: 'Refuse d’emblée une partie des requêtes en cas de surcharge, pour que le serveur réponde encore aux autres à temps.',
  },
  synonyms: ['load shedding', 'goodput', 'CoDel', 'adaptive LIFO', 'admission control', 'contrôle d’admission'],
  symptoms: [
    {
      says: {
        en: 'Under overload, every response comes too late',
        fr: 'En surcharge, toutes les réponses arrivent trop tard',
      },
      situation: 'collapse',
    },
    {
      says: {
        en: 'Background work crowds out critical requests',
        fr: 'Les tâches de fond évincent les requêtes critiques',
      },
      situation: 'critical-shed',
    },
  ],
}
