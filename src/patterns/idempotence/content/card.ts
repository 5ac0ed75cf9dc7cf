import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'idempotence',
  family: 'messaging',
  title: { en: 'Idempotence', fr: 'Idempotence' },
  summary: {
    en: 'Makes a request safe to retry. An idempotency key lets the service recognize a duplicate and apply it only once.',
    fr: 'Permet de renvoyer une requête sans risque. Grâce à une clé d’idempotence, le service reconnaît les doublons et ne les applique pas.',
  },
  synonyms: [
    'idempotent',
    'idempotency',
    'idempotency key',
    'Idempotency-Key',
    'deduplication',
    'exactly once',
    'at-most-once semantics',
    'at-least-once semantics',
    'POST',
    'PUT',
    'Stripe',
    'PayPal',
    'Adyen',
    'double charge',
    'duplicate request',
    '409',
    '422',
    'request id',
    'clé d’idempotence',
    'idempotente',
    'dédoublonnage',
    'doublon',
    'double paiement',
    'exactement une fois',
  ],
  symptoms: [
    {
      says: { en: 'One click, two payments', fr: 'Un clic, deux paiements' },
      situation: 'added-twice',
    },
    {
      says: {
        en: 'A payment is duplicated despite its idempotency key',
        fr: 'Un paiement est dupliqué malgré sa clé d’idempotence',
      },
      situation: 'two-at-once',
    },
    {
      says: { en: 'Every retry gets 409 Conflict', fr: 'Chaque retry reçoit l’erreur 409 Conflict' },
      situation: 'in-work-for-ever',
    },
  ],
}
