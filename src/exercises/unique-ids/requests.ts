import type { WorkloadRequests } from '../common/workloadRequests.ts'

export const requests: WorkloadRequests = {
  generate: {
    help: {
      en: 'The client asks for a new id. Reply with a string.',
      fr: 'Le client demande un nouvel identifiant. Répondez par une chaîne de caractères.',
    },
    fields: {
      id: {
        type: 'integer',
        help: {
          en: 'Matches the reply to the request. Clients reuse these numbers.',
          fr: 'Associe la réponse à la requête. Les clients réutilisent ces numéros.',
        },
      },
    },
    result: 'string',
  },
}
