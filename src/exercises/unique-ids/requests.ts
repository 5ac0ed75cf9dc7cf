import type { WorkloadRequests } from '../common/workloadRequests.ts'

export const requests: WorkloadRequests = {
  generate: {
    help: {
      en: 'The client asks for a new id. Reply with a string.',
      fr: 'Le client demande un nouvel identifiant. Répondez par une chaîne de caractères.',
    },
    result: 'string',
  },
}
