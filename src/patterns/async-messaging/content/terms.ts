import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'async-messaging'

export const terms: readonly Term[] = [
  {
    id: 'synchronous-communication',
    name: { en: 'synchronous communication', fr: 'communication synchrone' },
    forms: ['synchronous', 'synchrone'],
    definition: {
      en: 'Sending a request and waiting until the work is done.',
      fr: 'Mode d’échange dans lequel l’appelant attend que le travail soit terminé.',
    },
    example: { pattern, situation: 'at-once' },
  },
  {
    id: 'asynchronous-messaging',
    name: { en: 'asynchronous messaging', fr: 'messagerie asynchrone' },
    forms: ['asynchronous', 'asynchrone'],
    definition: {
      en: 'Handing work over in a message, without waiting for it to be done.',
      fr: 'Mode d’échange dans lequel on confie un travail par message, sans attendre qu’il soit terminé.',
    },
    example: { pattern, situation: 'away-queued' },
  },
  {
    id: 'near-real-time',
    name: { en: 'near real time', fr: 'temps quasi réel (near real time)' },
    definition: {
      en: 'Processing that happens shortly after a request has been accepted, usually within seconds.',
      fr: 'Traitement effectué peu après l’acceptation de la requête, en général dans les secondes qui suivent.',
    },
    example: { pattern, situation: 'away-queued' },
  },
  {
    id: 'batch-processing',
    name: { en: 'batch processing', fr: 'traitement batch (traitement par lots)' },
    forms: ['batch job'],
    definition: {
      en: 'Collecting work, then processing all of it at a scheduled time.',
      fr: 'Traitement de tout le travail accumulé, en une seule fois et à heure fixe.',
    },
    example: { pattern, situation: 'by-night' },
  },
  {
    id: 'temporal-decoupling',
    name: { en: 'temporal decoupling', fr: 'découplage temporel' },
    definition: {
      en: 'The property that a sender and a receiver need not be running at the same time.',
      fr: 'Le fait que l’émetteur et le destinataire n’aient pas besoin de fonctionner en même temps.',
    },
    example: { pattern, situation: 'away-queued' },
  },
  {
    id: 'rest',
    name: { en: 'REST', fr: 'REST' },
    forms: ['RESTful', 'representational state transfer'],
    definition: {
      en: 'A style of API in which clients apply standard methods, such as GET and PUT in HTTP, to resources that are named by URLs.',
      fr: 'Style d’API où les clients appliquent des méthodes standard, comme GET et PUT en HTTP, à des ressources désignées par des URL.',
    },
    example: { pattern, section: 'three-ways-to-communicate' },
  },
  {
    id: 'command-message',
    name: { en: 'command (messaging)', fr: 'message de commande' },
    forms: ['command message'],
    definition: {
      en: 'A message that asks one service to do something, which that service may refuse.',
      fr: 'Message qui demande une action à un seul service, lequel peut la refuser.',
    },
    example: { pattern, section: 'three-ways-to-communicate' },
  },
  {
    id: 'reply-queue',
    name: { en: 'reply queue', fr: 'file de réponse (reply queue)' },
    forms: ['reply channel', 'return address'],
    definition: {
      en: 'The queue that a request names as the place to send its reply.',
      fr: 'File qu’une requête désigne pour recevoir sa réponse.',
    },
    example: { pattern, section: 'three-ways-to-communicate' },
  },
  {
    id: 'correlation-id',
    name: { en: 'correlation id', fr: 'identifiant de corrélation (correlation id)' },
    forms: ['correlation identifier'],
    definition: {
      en: 'An identifier that is copied from a request into its reply, so that the sender can match the two.',
      fr: 'Identifiant recopié d’une requête dans sa réponse, pour que l’émetteur puisse les associer.',
    },
    example: { pattern, section: 'three-ways-to-communicate' },
  },
]
