import type { ChallengeContent } from '../challenge.ts'

export const failover: ChallengeContent = {
  task: {
    en: 'At 3 s, the responses of the primary database stop reaching the API, and half a second later it crashes. Its standby takes about 4 s to take over. Accept every order, and record each one exactly once.',
    fr: 'À 3 s, les réponses de la base primaire ne parviennent plus à l’API. Une demi-seconde plus tard, la base plante, et son réplica de secours met environ 4 s à prendre le relais. Acceptez toutes les commandes, et enregistrez chacune exactement une fois.',
  },
  hints: [
    {
      en: 'Look at three groups of orders: those confirmed just before the fault, those whose response was lost, and those placed while there is no primary.',
      fr: 'Distinguez trois groupes de commandes : celles confirmées juste avant la panne, celles dont la réponse s’est perdue, et celles passées en l’absence de primaire.',
    },
    {
      en: 'The standby is a second behind, so it lacks the last confirmed orders. New orders must wait somewhere until it takes over, and some will be sent twice.',
      fr: 'Le réplica de secours a une seconde de retard : il lui manque les dernières commandes confirmées. Les suivantes doivent attendre quelque part qu’il prenne le relais, et certaines seront envoyées deux fois.',
    },
    {
      en: 'Make the database’s replication synchronous. Then let the clients retry with an idempotency key, for longer than the failover lasts.',
      fr: 'Passez la base en réplication synchrone. Faites ensuite réessayer les clients, avec une clé d’idempotence, jusqu’après la fin du basculement.',
    },
  ],
  debrief: {
    en: 'A failover restores the database, but not the writes that the standby never received. Synchronous replication keeps them, at a price: each write waits for the standby, and stalls if it goes silent. Nothing can be written during the failover, so orders must wait, in retries or in a queue. An idempotency key makes it safe to send them again. Real failovers often take 30 s or more.',
    fr: 'Un basculement (failover) rétablit la base, mais pas les écritures que le réplica de secours n’a jamais reçues. La réplication synchrone les préserve, mais chaque écriture attend alors ce réplica, et se bloque s’il devient muet. Pendant le basculement, aucune écriture n’aboutit : les commandes doivent patienter, grâce à de nouvelles tentatives ou à une file. Une clé d’idempotence permet de les renvoyer sans risque. En production, un basculement prend souvent 30 s ou plus.',
  },
  start: {
    components: [
      { id: 'clients', name: 'Clients', kind: 'client', rate: 15, routes: { order: 100 }, writes: ['order'] },
      { id: 'api', name: 'API', kind: 'service', routes: { order: [{ call: 'db' }] } },
      {
        id: 'db',
        name: 'DB',
        kind: 'database',
        replicas: 2,
        workers: 4,
        lagMs: 1000,
        failover: { detectMs: 2000, promoteMs: 2000 },
      },
    ],
    connections: [
      { from: 'clients', to: 'api', timeoutMs: 8000 },
      { from: 'api', to: 'db', timeoutMs: 300 },
    ],
    objectives: [
      { kind: 'success', percent: 100, withinMs: 8000 },
      { kind: 'no-lost-write' },
      { kind: 'no-duplicate-write' },
    ],
  },
  faults: ['cut db->api from 3s', 'crash db at 3.5s'],
  untilMs: 24_000,
  budget: 40,
  fixedSize: ['db'],
  queueObjectives: [{ kind: 'backlog', withinMs: 15_000 }],
}
