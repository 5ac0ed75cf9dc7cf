// The changes that prevent a violation, best first, and what each one costs.

import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { IdempotenceSettings } from '../parameters.ts'

export const remedies: readonly Remedy<IdempotenceSettings>[] = [
  {
    id: 'key',
    title: { en: 'Send an idempotency key with each deposit', fr: 'Joindre une clé d’idempotence à chaque dépôt' },
    cost: {
      en: 'The service must store every key with its response, and look it up on each request.',
      fr: 'Le service doit stocker chaque clé avec sa réponse, et la rechercher à chaque requête.',
    },
    parameters: { key: true },
  },
  {
    id: 'oneKey',
    title: { en: 'Reuse the same key for every attempt', fr: 'Réutiliser la même clé à chaque tentative' },
    cost: {
      en: 'The client must remember the key until it knows the outcome.',
      fr: 'Le client doit conserver la clé jusqu’à ce qu’il connaisse le résultat.',
    },
    parameters: { oneKey: true },
  },
  {
    id: 'together',
    title: {
      en: 'Store the key and the deposit in one transaction',
      fr: 'Enregistrer la clé et le dépôt dans une même transaction',
    },
    cost: {
      en: 'The keys must live in the same database as the accounts.',
      fr: 'Les clés doivent résider dans la même base que les comptes.',
    },
    variant: 'together',
  },
  {
    id: 'keyFirst',
    title: { en: 'Store the key before making the deposit', fr: 'Enregistrer la clé avant d’effectuer le dépôt' },
    cost: {
      en: 'A crash between the two writes leaves the key in progress, and the deposit is then never made.',
      fr: 'Un crash entre les deux écritures laisse la clé « en cours », et le dépôt n’est alors jamais effectué.',
    },
    variant: 'keyFirst',
  },
]
