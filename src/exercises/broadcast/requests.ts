import type { WorkloadRequests } from '../common/workloadRequests.ts'

export const requests: WorkloadRequests = {
  broadcast: {
    help: {
      en: 'The client broadcasts a value. Acknowledge it with `node.reply(request)`.',
      fr: 'Le client diffuse une valeur. Acquittez-la avec `node.reply(request)`.',
    },
    fields: { value: { type: 'integer', help: { en: 'The value to spread.', fr: 'Valeur à propager.' } } },
  },
  read: {
    help: {
      en: 'The client asks for all the values. Reply with an array of integers, in any order.',
      fr: 'Le client demande toutes les valeurs. Répondez par un tableau d’entiers, dans n’importe quel ordre.',
    },
    result: { listOf: 'integer' },
  },
}
