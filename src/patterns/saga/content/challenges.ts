import type { Challenge } from '../../../pattern-api/challenge.ts'
import { enters, LOSS, NETWORK, once, violates } from '../../../pattern-parts/goals.ts'
import type { SagaSettings } from '../parameters.ts'

export const challenges: readonly Challenge<SagaSettings>[] = [
  {
    id: 'step-done-twice',
    title: { en: 'Make a step run twice', fr: 'Faites exécuter une étape deux fois' },
    task: {
      en: 'Deduplication is off, and the client places an order at 1 s. Use one network fault to make a step of that order take effect twice.',
      fr: 'La déduplication est désactivée, et le client passe une commande à 1 s. Avec une seule panne réseau, faites en sorte qu’une étape de cette commande prenne effet deux fois.',
    },
    hint: {
      en: 'How does the orchestrator know that a step has been done?',
      fr: 'Comment l’orchestrateur sait-il qu’une étape a été exécutée ?',
    },
    secondHint: {
      en: 'The orchestrator retries when it gets no reply. Let a service commit its step, and then drop or delay its reply.',
      fr: 'L’orchestrateur réessaie quand il ne reçoit pas de réponse. Laissez un service valider son étape, puis supprimez ou retardez sa réponse.',
    },
    setup: {
      variant: 'orchestration',
      parameters: { deduplication: false, requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client order at 1s'],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('no-double-effect'),
  },
  {
    id: 'call-a-human',
    title: { en: 'Get a saga stuck', fr: 'Bloquez une saga' },
    task: {
      en: 'Every safeguard is on, and the client places an order at 1 s. Make the saga get stuck, so that it needs an operator.',
      fr: 'Toutes les protections sont actives, et le client passe une commande à 1 s. Bloquez la saga, de sorte qu’un opérateur doive intervenir.',
    },
    hint: {
      en: 'A saga recovers from a failed step by compensating. What does that rely on?',
      fr: 'Quand une étape échoue, la saga compense les précédentes. Que faut-il pour qu’elle y parvienne ?',
    },
    secondHint: {
      en: 'A saga gets stuck when a compensation keeps failing. Make one service reject its step, and make an earlier service return errors once its own step has committed.',
      fr: 'Une saga se bloque quand une compensation échoue à répétition. Faites refuser une étape, puis injectez des erreurs dans un service qui a déjà validé la sienne.',
    },
    setup: {
      variant: 'orchestration',
      parameters: { requestRate: 0 },
      untilMs: 8000,
      interventions: ['ask client order at 1s'],
    },
    limits: { most: 2, kinds: ['do', 'fail'] },
    goal: once(enters('waitingForHuman', 'orchestrator'), {
      en: 'the saga is stuck and needs an operator',
      fr: 'la saga est bloquée et attend une intervention manuelle',
    }),
  },
  {
    id: 'committed-never-told',
    title: { en: 'Lose an event', fr: 'Faites perdre un événement' },
    task: {
      en: 'The outbox is off, and the client adds a product at 1 s. Leave this saga unfinished forever, even though every node and link recovers quickly.',
      fr: 'L’outbox est désactivée, et le client ajoute un produit à 1 s. Faites en sorte que cette saga ne se termine jamais, même si les nœuds et les liens sont vite rétablis.',
    },
    hint: {
      en: 'Each service does two things to move the saga on. Are they atomic?',
      fr: 'Chaque service effectue deux opérations pour faire avancer la saga. Forment-elles un tout atomique ?',
    },
    secondHint: {
      en: 'A service publishes its event 20 ms after it commits. Crash the service during that interval, and then restart it.',
      fr: 'Un service publie son événement 20 ms après son commit. Faites-le planter pendant cet intervalle, puis redémarrez-le.',
    },
    setup: {
      variant: 'choreography',
      parameters: { outbox: false, requestRate: 0 },
      untilMs: 10_000,
      interventions: ['ask client product at 1s'],
    },
    limits: { most: 2, kinds: ['crash', ...LOSS] },
    goal: violates('saga-ends'),
  },
]
