// What students predict before the task `calm-the-storm`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { RetrySettings } from '../parameters.ts'

const FIVE_ATTEMPTS = { parameters: { retryBudget: false, maxAttempts: 5 } }
const WINDOW_S = 3

const recentEvents = ({ trace, t }: Instant) => [...trace].filter((event) => event.t > t - WINDOW_S * US_PER_S)

function attemptsPerSecond(instant: Instant): number {
  const attempts = recentEvents(instant).filter((event) => event.type === 'message.sent' && event.to === 'service')
  return Math.round(attempts.length / WINDOW_S)
}

export const attemptsPrediction: readonly Step<RetrySettings>[] = [
  {
    id: 'healthy',
    run: FIVE_ATTEMPTS,
    until: 3990,
    speed: 1,
    leadIn: { en: 'Watch the service’s queue before the fault.', fr: 'Observez la file du service avant la panne.' },
    says: {
      en: 'The service can handle 20 attempts per second, and receives 8 requests per second. To be safe, this client makes up to 5 attempts for each request.',
      fr: 'Le service peut traiter 20 tentatives par seconde, et reçoit 8 requêtes par seconde. Par prudence, ce client fait jusqu’à 5 tentatives par requête.',
    },
    short: {
      en: 'To be safe, this client makes up to 5 attempts for each of its 8 requests per second.',
      fr: 'Par prudence, ce client fait jusqu’à 5 tentatives pour chacune de ses 8 requêtes par seconde.',
    },
    question: {
      premise: {
        en: 'A service can handle 20 attempts per second, and normally receives 8 requests per second. It queues up to 256 attempts, and processes even those that have expired. The client times out after 0.75 s, and makes up to 5 attempts per request, with short backoff and no retry budget.',
        fr: 'Un service peut traiter 20 tentatives par seconde, et reçoit normalement 8 requêtes par seconde. Il met en file jusqu’à 256 tentatives, et traite même celles qui ont expiré. Le client a un timeout de 0,75 s, et fait jusqu’à 5 tentatives par requête, avec un backoff court et sans budget de retries.',
      },
      asks: {
        en: 'The network is about to delay every request for 2 seconds. Ten seconds after this fault, how many attempts per second will the service receive?',
        fr: 'Le réseau va retarder toutes les requêtes pendant 2 secondes. Dix secondes après cette panne, combien de tentatives par seconde le service recevra-t-il ?',
      },
      answers: [
        {
          says: { en: 'About 8 again', fr: 'De nouveau environ 8' },
          why: {
            en: 'The queue left by the fault makes new attempts time out too, so the retries go on.',
            fr: 'La file laissée par la panne fait expirer aussi les nouvelles tentatives : les retries continuent.',
          },
          right: (instant) => attemptsPerSecond(instant) < 14,
        },
        {
          says: { en: 'About 20, its capacity', fr: 'Environ 20, sa capacité' },
          why: {
            en: 'The client does not know that capacity, and nothing slows it down.',
            fr: 'Le client ne connaît pas cette capacité, et rien ne le ralentit.',
          },
          right: (instant) => attemptsPerSecond(instant) >= 14 && attemptsPerSecond(instant) < 30,
        },
        {
          says: { en: 'About 40', fr: 'Environ 40' },
          why: {
            en: 'Every attempt times out in the queue, so each of the 8 requests is sent 5 times.',
            fr: 'Chaque tentative expire dans la file : chacune des 8 requêtes est envoyée 5 fois.',
          },
          right: (instant) => attemptsPerSecond(instant) >= 30,
        },
      ],
    },
  },
  {
    id: 'five-attempts',
    run: FIVE_ATTEMPTS,
    until: 16_000,
    speed: 2,
    holds: [
      (instant) =>
        !recentEvents(instant).some((event) => event.type === 'operation.completed' && event.outcome === 'ok'),
    ],
    leadIn: {
      en: 'The fault starts. Watch the attempts per second.',
      fr: 'La panne commence. Observez les tentatives par seconde.',
    },
    says: {
      en: 'The service receives about twice what it can handle, and no request succeeds. The extra attempts have only made the storm stronger.',
      fr: 'Le service reçoit environ le double de ce qu’il peut traiter, et aucune requête n’aboutit. Les tentatives supplémentaires n’ont fait que renforcer la tempête.',
    },
    short: {
      en: 'The service receives about twice what it can handle, and no request succeeds.',
      fr: 'Le service reçoit environ le double de ce qu’il peut traiter, et aucune requête n’aboutit.',
    },
  },
]
