import type { ChallengeContent } from '../challenge.ts'

export const tooManyRequests: ChallengeContent = {
  task: {
    en: 'Your SMS provider accepts 20 calls per second. From 2 s to 6 s, a sale brings eight times the traffic. The order confirmations use up the quota, and customers no longer get their sign-in codes. Send every code immediately, and every confirmation within 30 s.',
    fr: 'Votre fournisseur de SMS accepte 20 appels par seconde. De 2 s à 6 s, une promotion multiplie le trafic par huit. Les confirmations de commande épuisent le quota, et les clients ne reçoivent plus leur code de connexion. Envoyez chaque code immédiatement, et chaque confirmation dans les 30 s.',
  },
  hints: [
    {
      en: 'Codes and confirmations share one quota. How fast does Sender empty the queue?',
      fr: 'Les codes et les confirmations se partagent un même quota. À quelle vitesse Sender vide-t-il la file ?',
    },
    {
      en: 'During the sale, the codes need about 7 calls per second. Sender must keep to the rest, counting both of its replicas.',
      fr: 'Pendant la promotion, les codes demandent environ 7 appels par seconde. Sender doit se contenter du reste, pour ses deux réplicas réunis.',
    },
    {
      en: 'A confirmation takes about 170 ms, so one worker sends 6 per second. Leave Sender with two workers in all.',
      fr: 'Une confirmation prend environ 170 ms : un worker en envoie donc 6 par seconde. Ne laissez à Sender que deux workers en tout.',
    },
  ],
  debrief: {
    en: 'You cannot add capacity to a third party, so you must decide how its quota is shared. A queue does not slow anything down unless its consumers are limited, by their number or by a rate limit. A limit set on each replica is multiplied by the number of replicas. Retrying after a rejection (HTTP 429) creates no capacity: it only competes for the same quota.',
    fr: 'On ne peut pas ajouter de capacité à un service tiers : il faut décider comment partager son quota. Une file ne ralentit rien tant que ses consommateurs ne sont pas bridés, par leur nombre ou par une limite de débit. Une limite fixée par réplica se multiplie par le nombre de réplicas. Réessayer après un rejet (HTTP 429) ne crée aucune capacité : les tentatives se disputent le même quota.',
  },
  start: {
    components: [
      {
        id: 'clients',
        name: 'Clients',
        kind: 'client',
        rate: 6,
        routes: { login: 15, order: 85 },
        writes: ['login', 'order'],
      },
      {
        id: 'api',
        name: 'API',
        kind: 'service',
        workers: 8,
        routes: { login: [{ call: 'sms' }], order: [{ publish: 'outbox' }] },
      },
      { id: 'outbox', name: 'Outbox', kind: 'queue' },
      { id: 'sender', name: 'Sender', kind: 'worker', replicas: 2, timeMs: 15, steps: [{ call: 'sms' }] },
      { id: 'sms', name: 'SMS', kind: 'third-party', timeMs: 150, shape: 'fixed', rateLimit: 20 },
    ],
    connections: [
      { from: 'clients', to: 'api', timeoutMs: 2000 },
      { from: 'api', to: 'sms', timeoutMs: 500 },
      { from: 'api', to: 'outbox', timeoutMs: 200 },
      { from: 'outbox', to: 'sender' },
      { from: 'sender', to: 'sms', timeoutMs: 500 },
    ],
    objectives: [
      { kind: 'success', percent: 100, withinMs: 500 },
      { kind: 'backlog', withinMs: 30_000 },
    ],
  },
  faults: ['traffic x8 from 2s to 6s'],
  untilMs: 40_000,
  budget: 32,
  fixedSize: [],
}
