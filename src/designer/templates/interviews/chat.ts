import type { InterviewTemplate } from '../template.ts'

/** After any pause, the notifier catches up faster than the push provider allows, and the rejected messages die. */
export const chat: InterviewTemplate = {
  id: 'chat',
  title: { en: 'Chat', fr: 'Messagerie' },
  summary: { en: 'Stored messages and push notifications', fr: 'Des messages stockés et des notifications push' },
  note: {
    choices: {
      en: 'A message is stored before it is acknowledged. Its notification goes through a queue, so the sender never waits for the push provider, which accepts 25 calls per second. A notification is tried twice. Servers are drained before a restart, so that a deployment fails no request.',
      fr: 'Un message est stocké avant d’être acquitté. Sa notification passe par une file : l’expéditeur n’attend donc jamais le service de push, qui accepte 25 appels par seconde. Chaque notification a droit à deux essais. Les serveurs sont drainés avant de redémarrer, pour qu’un déploiement ne fasse échouer aucune requête.',
    },
    question: {
      en: 'The queue keeps the notifications while Notifier is down. What happens to them when it comes back?',
      fr: 'La file conserve les notifications tant que le Notificateur est en panne. Que deviennent-elles à son retour ?',
    },
    limits: {
      en: 'The simulation has no long-lived connections (WebSockets), presence or message order, so it cannot show clients reconnecting all at once. A restart takes 3 s here, much less than in production.',
      fr: 'La simulation ignore les connexions persistantes (WebSocket), la présence et l’ordre des messages : elle ne montre donc pas les reconnexions en masse. Un redémarrage prend ici 3 s, bien moins qu’en production.',
    },
  },
  describe: (text) => ({
    rollout: { drainMs: 1000, startMs: 2000 },
    components: [
      {
        id: 'users',
        kind: 'client',
        name: text({ en: 'Users', fr: 'Utilisateurs' }),
        rate: 20,
        routes: { send: 70, history: 30 },
        writes: ['send'],
      },
      {
        id: 'chat',
        kind: 'service',
        name: 'API',
        replicas: 2,
        timeMs: 5,
        routes: { send: [{ call: 'messages' }, { publish: 'notifications' }], history: [{ call: 'messages' }] },
      },
      { id: 'messages', kind: 'database', name: 'Messages' },
      { id: 'notifications', kind: 'queue', name: 'Notifications', leaseMs: 2000, maxDeliveries: 2 },
      {
        id: 'notifier',
        kind: 'worker',
        name: text({ en: 'Notifier', fr: 'Notificateur' }),
        workers: 16,
        timeMs: 5,
        steps: [{ call: 'push' }],
      },
      { id: 'push', kind: 'third-party', name: 'Push', timeMs: 50, rateLimit: 25 },
    ],
    connections: [
      { from: 'users', to: 'chat', timeoutMs: 1000 },
      { from: 'chat', to: 'messages', timeoutMs: 300 },
      { from: 'chat', to: 'notifications', timeoutMs: 200 },
      { from: 'notifications', to: 'notifier' },
      { from: 'notifier', to: 'push', timeoutMs: 1500 },
    ],
    objectives: [{ kind: 'success' }, { kind: 'backlog', withinMs: 15_000 }],
    mustSurvive: { faults: ['kill', 'crash', 'rolling-restart'], components: ['notifier'] },
  }),
}
