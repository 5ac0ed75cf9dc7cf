import type { ChallengeContent } from '../challenge.ts'

export const loseAZone: ChallengeContent = {
  task: {
    en: 'The shop has three availability zones. At 4 s, zone A goes down with everything in it. Keep serving pages. They may go without their reviews, but only during the outage.',
    fr: 'La boutique dispose de trois zones de disponibilité. À 4 s, la zone A tombe, avec tout ce qu’elle héberge. Continuez à servir les pages. Elles peuvent se passer des avis (Reviews), mais seulement pendant la panne.',
  },
  hints: [
    {
      en: 'Every service has two replicas. Which zones are they in, and how many workers are left without zone A?',
      fr: 'Chaque service a deux réplicas. Dans quelles zones sont-ils, et combien de workers reste-t-il sans la zone A ?',
    },
    {
      en: 'Reviews is entirely in zone A, and the API needs more than 8 workers. Over two zones, an outage takes half of the workers. Over three, it takes only a third.',
      fr: 'Reviews est entièrement dans la zone A, et l’API a besoin de plus de 8 workers. Sur deux zones, une panne emporte la moitié des workers. Sur trois, elle n’en emporte qu’un tiers.',
    },
    {
      en: 'Spread three replicas of each service over the zones. On the connection to Reviews, add a retry and a circuit breaker per replica.',
      fr: 'Répartissez trois réplicas de chaque service entre les zones. Sur la connexion vers Reviews, ajoutez une nouvelle tentative et un disjoncteur par réplica.',
    },
  ],
  debrief: {
    en: 'Replicas in the same zone fail together, so every essential service must span several zones. The survivors must also carry the whole load with the capacity that they already have, which is known as static stability. With two zones, that takes twice the capacity that the load needs. With three, 50% extra is enough.',
    fr: 'Les réplicas d’une même zone tombent ensemble : tout service indispensable doit donc couvrir plusieurs zones. Les survivants doivent aussi absorber toute la charge avec la capacité déjà en place. On parle de stabilité statique (static stability). Avec deux zones, il faut prévoir le double de la capacité nécessaire. Avec trois, 50 % de plus suffisent.',
  },
  start: {
    zones: 3,
    components: [
      { id: 'clients', name: 'Clients', kind: 'client', rate: 40 },
      {
        id: 'balancer',
        name: 'Load balancer',
        kind: 'load-balancer',
        healthCheck: { intervalMs: 250, timeoutMs: 500 },
      },
      {
        id: 'api',
        name: 'API',
        kind: 'service',
        replicas: 2,
        workers: 6,
        timeMs: 165,
        shape: 'fixed',
        routes: { read: [{ call: 'reviews' }] },
      },
      {
        id: 'reviews',
        name: 'Reviews',
        kind: 'service',
        replicas: 2,
        workers: 2,
        timeMs: 45,
        shape: 'fixed',
        zone: 'a',
      },
    ],
    connections: [
      { from: 'clients', to: 'balancer', timeoutMs: 3000 },
      { from: 'balancer', to: 'api', timeoutMs: 1000, retry: { attempts: 2, backoffMs: 0 } },
      { from: 'api', to: 'reviews', timeoutMs: 200 },
    ],
    objectives: [{ kind: 'success', percent: 95, withinMs: 2000 }],
  },
  faults: ['crash zone-a at 4s'],
  untilMs: 17_000,
  budget: 24,
  fixedSize: [],
  dispensable: 'reviews',
}
