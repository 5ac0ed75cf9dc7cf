import type { InterviewTemplate } from '../template.ts'

/** When the database slows down, the autoscaler adds callers, until every query waits longer than its timeout. */
export const ticketSales: InterviewTemplate = {
  id: 'ticket-sales',
  title: { en: 'Ticket sales', fr: 'Billetterie' },
  summary: { en: 'Autoscaling in front of one database', fr: 'De l’autoscaling devant une seule base' },
  note: {
    choices: {
      en: 'One database decides who gets each seat. The booking service scales up for the rush. Its queues are short, so a request that it cannot serve soon is rejected immediately.',
      fr: 'Une seule base décide qui obtient chaque place. L’autoscaling ajoute des réplicas au service de réservation en cas d’affluence. Ses files d’attente sont courtes : une requête qu’il ne peut pas traiter rapidement est rejetée tout de suite.',
    },
    question: {
      en: 'When Seats slows down, the autoscaler adds replicas of Booking. Does that help? Compare with autoscaling off.',
      fr: 'Quand la base Places ralentit, l’autoscaling ajoute des réplicas au service Réservation. Est-ce utile ? Comparez en le désactivant.',
    },
    limits: {
      en: 'The simulation has no locks or transactions, so it cannot show a seat being held, or sold twice. Payment is left out. A new replica starts in 3 s here, and often in minutes in production.',
      fr: 'La simulation n’a ni verrous ni transactions : elle ne montre donc pas une place bloquée, ou vendue deux fois. Le paiement est omis. Un réplica démarre ici en 3 s, contre souvent plusieurs minutes en production.',
    },
  },
  describe: (text) => ({
    components: [
      { id: 'fans', kind: 'client', name: 'Fans', rate: 25, routes: { book: 100 }, writes: ['book'] },
      { id: 'balancer', kind: 'load-balancer', name: 'Load balancer', algorithm: 'least-connections' },
      {
        id: 'booking',
        kind: 'service',
        name: text({ en: 'Booking', fr: 'Réservation' }),
        replicas: 2,
        workers: 4,
        queue: 2,
        timeMs: 20,
        autoscale: { max: 6, targetPercent: 50, startMs: 3000, periodMs: 2000 },
        routes: { book: [{ call: 'seats' }] },
      },
      {
        id: 'seats',
        kind: 'database',
        name: text({ en: 'Seats', fr: 'Places' }),
        workers: 4,
        timeMs: 25,
        shape: 'fixed',
      },
    ],
    connections: [
      { from: 'fans', to: 'balancer', timeoutMs: 2000 },
      { from: 'balancer', to: 'booking', timeoutMs: 1500 },
      { from: 'booking', to: 'seats', timeoutMs: 600 },
    ],
    objectives: [{ kind: 'success', percent: 95 }],
    mustSurvive: { faults: ['slow'], components: ['booking', 'seats'] },
  }),
}
