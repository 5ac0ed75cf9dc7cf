import type { WorkloadRequests } from '../common/workloadRequests.ts'

export const requests: WorkloadRequests = {
  write: {
    help: {
      en: 'The client replaces the register’s value. Acknowledge the write with `node.reply(request)`.',
      fr: 'Le client remplace la valeur du registre. Acquittez l’écriture avec `node.reply(request)`.',
    },
    fields: { value: { type: 'integer', help: { en: 'The new value.', fr: 'Nouvelle valeur.' } } },
  },
  read: {
    help: {
      en: 'The client asks for the register’s value. Reply with an integer, or `null` before the first write.',
      fr: 'Le client demande la valeur du registre. Répondez par un entier, ou par `null` avant la première écriture.',
    },
    result: { orNull: 'integer' },
  },
}
