import type { ChallengeContent } from '../challenge.ts'

export const lateAutoscaling: ChallengeContent = {
  task: {
    en: 'At 10 s, an advert triples the traffic. The API scales up, but a new replica takes 6 s to start. Keep serving the buyers in the meantime, and at least a quarter of the visitors.',
    fr: 'À 10 s, une publicité fait tripler le trafic. L’autoscaling ajoute des réplicas à l’API, mais chacun met 6 s à démarrer. En attendant, continuez à servir les acheteurs (Buyers), et au moins un quart des visiteurs.',
  },
  hints: [
    {
      en: 'Watch the API’s queue between the surge and the arrival of new replicas. Would a higher maximum change anything?',
      fr: 'Observez la file d’attente de l’API entre le pic et l’arrivée des nouveaux réplicas. Un maximum plus élevé y changerait-il quelque chose ?',
    },
    {
      en: 'Only the replicas that are already running can take the surge. Either have more of them, or turn some requests away before the queue makes them all late.',
      fr: 'Seuls les réplicas déjà démarrés peuvent absorber le pic. Il faut soit en avoir davantage, soit refuser des requêtes avant que la file ne les mette toutes en retard.',
    },
    {
      en: 'Lower the autoscaler’s target to about 20%, so that it starts the replicas before the surge.',
      fr: 'Abaissez la cible de l’autoscaling à environ 20 %, pour qu’il démarre les réplicas avant le pic.',
    },
  ],
  debrief: {
    en: 'An autoscaler reacts to load that has already arrived, and its replicas come later still: here after seconds, in production often after minutes. Until then, you only have the capacity that was running. A low target keeps headroom, which you pay for all day. Load shedding costs nothing on a quiet day, but turns users away during the surge.',
    fr: 'L’autoscaling réagit à une charge déjà présente, et ses réplicas arrivent plus tard encore : ici en quelques secondes, en production souvent en quelques minutes. D’ici là, seule compte la capacité déjà en service. Une cible basse garde de la marge, que l’on paie toute la journée. Le délestage ne coûte rien en temps normal, mais refuse des utilisateurs pendant le pic.',
  },
  start: {
    components: [
      { id: 'visitors', name: 'Visitors', kind: 'client', rate: 18, routes: { browse: 100 } },
      { id: 'buyers', name: 'Buyers', kind: 'client', rate: 6, routes: { checkout: 100 }, writes: ['checkout'] },
      { id: 'balancer', name: 'Load balancer', kind: 'load-balancer' },
      {
        id: 'api',
        name: 'API',
        kind: 'service',
        replicas: 2,
        workers: 4,
        timeMs: 200,
        shape: 'fixed',
        autoscale: { max: 6, targetPercent: 80, startMs: 6000, periodMs: 3000 },
      },
    ],
    connections: [
      { from: 'visitors', to: 'balancer', timeoutMs: 3000 },
      { from: 'buyers', to: 'balancer', timeoutMs: 3000 },
      { from: 'balancer', to: 'api', timeoutMs: 2000 },
    ],
    objectives: [
      { kind: 'success', client: 'buyers', percent: 95, withinMs: 1000 },
      { kind: 'success', client: 'visitors', percent: 25, withinMs: 1000 },
    ],
  },
  faults: ['traffic x3 from 10s'],
  untilMs: 26_000,
  budget: 32,
  fixedSize: ['api'],
}
