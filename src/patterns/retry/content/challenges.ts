import type { Challenge } from '../../../pattern-api/challenge.ts'
import { LOSS, violates } from '../../../pattern-parts/goals.ts'
import type { RetrySettings } from '../parameters.ts'

export const challenges: readonly Challenge<RetrySettings>[] = [
  {
    id: 'done-twice',
    title: { en: 'Cause a duplicate order', fr: 'Provoquez une commande en double' },
    task: {
      en: 'Requests carry no idempotency key. Without touching the network, make the service place the same order twice.',
      fr: 'Les requêtes n’ont pas de clé d’idempotence. Sans toucher au réseau, amenez le service à créer deux fois la même commande.',
    },
    hint: {
      en: 'An attempt that times out may still be processed.',
      fr: 'Une tentative qui a expiré peut quand même être traitée.',
    },
    setup: { variant: 'fixed', parameters: { idempotencyKey: false, requestRate: 2 }, untilMs: 5000 },
    limits: { most: 1, kinds: ['slow', 'slowCall', 'fail'] },
    goal: violates('no-double-effect'),
  },
  {
    id: 'twice-despite-the-key',
    title: { en: 'Defeat the idempotency key', fr: 'Déjouez la clé d’idempotence' },
    task: {
      en: 'The request sent at 1 s carries an idempotency key. Make the service place its order twice anyway.',
      fr: 'La requête envoyée à 1 s porte une clé d’idempotence. Amenez quand même le service à créer la commande deux fois.',
    },
    hint: {
      en: 'How does the service recognize a retry? Does it always?',
      fr: 'Comment le service reconnaît-il une nouvelle tentative ? Y parvient-il toujours ?',
    },
    secondHint: {
      en: 'You need a retry, and a service that has forgotten the key. The keys are only kept in memory.',
      fr: 'Il vous faut un retry, et un service qui a oublié la clé. Les clés ne sont conservées qu’en mémoire.',
    },
    setup: {
      variant: 'fixed',
      parameters: { requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client request at 200ms', 'ask client request at 1s'],
    },
    limits: { most: 2, kinds: ['crash', ...LOSS] },
    goal: violates('no-double-effect'),
  },
  {
    id: 'metastable',
    title: { en: 'Start a retry storm', fr: 'Déclenchez une tempête de retries' },
    task: {
      en: 'The client has no retry budget. Inject one short fault early in the run, so that requests keep failing long after it has ended.',
      fr: 'Le client n’a pas de budget de retries. Injectez une courte panne en début d’exécution, de sorte que les requêtes échouent encore longtemps après.',
    },
    hint: {
      en: 'Once attempts wait in the queue for longer than the timeout, every request is sent three times.',
      fr: 'Dès que l’attente dans la file dépasse le timeout, chaque requête est envoyée trois fois.',
    },
    setup: { variant: 'immediate', parameters: { retryBudget: false }, untilMs: 50_000 },
    limits: { most: 1, kinds: ['pause', 'slow', 'traffic'] },
    goal: violates('recovers'),
  },
]
