import type { WorkloadRequests } from '../common/workloadRequests.ts'

export const requests: WorkloadRequests = {
  add: {
    help: {
      en: 'The client adds to the counter. Acknowledge it with `node.reply(request)`.',
      fr: 'Le client incrémente le compteur. Acquittez l’ajout avec `node.reply(request)`.',
    },
    fields: {
      amount: { type: 'integer', help: { en: 'How much to add: 1 or more.', fr: 'Quantité à ajouter : 1 ou plus.' } },
    },
  },
  read: {
    help: {
      en: 'The client asks for the total. Reply with an integer.',
      fr: 'Le client demande le total. Répondez par un entier.',
    },
    result: 'integer',
  },
}
