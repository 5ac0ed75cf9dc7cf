// What students predict before the challenge `lose-a-server`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'

import { US_PER_S } from '../../../sim/time.ts'
import { failurePercent } from '../../outages/stories/measurements.ts'

const WINDOW_S = 3

/** The requests per second that one of the surviving replicas has just received. */
function survivorLoad({ trace, t }: Instant): number {
  const received = [...trace].filter(
    (event) => event.type === 'message.sent' && event.to === 'api-2' && event.t > t - WINDOW_S * US_PER_S,
  )
  return Math.round(received.length / WINDOW_S)
}

export const loseAServer: readonly Step[] = [
  {
    id: 'healthy',
    until: 2990,
    speed: 0.8,
    numbers: (instant) => ({ load: survivorLoad(instant) }),
    leadIn: {
      en: 'Watch how the load balancer spreads the requests.',
      fr: 'Observez comment le load balancer répartit les requêtes.',
    },
    says: {
      en: 'The load balancer uses the three API servers in turn, so each gets about {load} requests per second. It has no health checks.',
      fr: 'Le load balancer utilise les trois serveurs de l’API à tour de rôle : chacun reçoit environ {load} requêtes par seconde. Il n’a pas de health check.',
    },
    short: {
      en: 'Each of three servers gets about {load} requests per second. There are no health checks.',
      fr: 'Chacun des trois serveurs reçoit environ {load} requêtes par seconde. Il n’y a pas de health check.',
    },
    question: {
      premise: {
        en: 'A load balancer uses three API servers in turn, so each gets about {load} requests per second. It has no health checks, and failed requests are not retried.',
        fr: 'Un load balancer utilise trois serveurs d’API à tour de rôle : chacun reçoit environ {load} requêtes par seconde. Il n’a pas de health check, et les requêtes qui échouent ne sont pas retentées.',
      },
      asks: {
        en: 'One server is about to crash. How will the load on each of the other two change?',
        fr: 'Un serveur va planter. Comment évoluera la charge de chacun des deux autres ?',
      },
      answers: [
        {
          says: { en: 'It will rise by half', fr: 'Elle augmentera de moitié' },
          why: {
            en: 'That would be true if the load balancer knew about the crash, or retried elsewhere.',
            fr: 'Ce serait vrai si le load balancer avait connaissance du crash, ou réessayait ailleurs.',
          },
          right: (instant) => survivorLoad(instant) > 26,
        },
        {
          says: { en: 'It will stay about the same', fr: 'Elle restera à peu près la même' },
          why: {
            en: 'The crashed server still gets every third request, and nobody sends those again.',
            fr: 'Le serveur planté reçoit toujours une requête sur trois, et personne ne les renvoie.',
          },
          right: (instant) => survivorLoad(instant) >= 15 && survivorLoad(instant) <= 26,
        },
        {
          says: { en: 'It will fall', fr: 'Elle baissera' },
          why: {
            en: 'The requests that wait for the crashed server do not hold up the others.',
            fr: 'Les requêtes qui attendent le serveur planté ne retardent pas les autres.',
          },
          right: (instant) => survivorLoad(instant) < 15,
        },
      ],
    },
  },
  {
    id: 'crash',
    until: 9000,
    speed: 1,
    holds: [(instant) => Math.abs(failurePercent(instant) - 33) <= 3],
    leadIn: {
      en: 'A server crashes. Watch where the requests go.',
      fr: 'Un serveur plante. Observez où vont les requêtes.',
    },
    says: {
      en: 'Each remaining server still gets a third of the requests, and the last third fails. Spare capacity is useless until something sends requests to it.',
      fr: 'Chaque serveur restant reçoit toujours un tiers des requêtes, et le dernier tiers échoue. La capacité en réserve ne sert à rien tant que rien ne lui envoie de requêtes.',
    },
    short: {
      en: 'The others still get a third of the requests each, and the last third fails.',
      fr: 'Les autres reçoivent toujours un tiers des requêtes chacun, et le dernier tiers échoue.',
    },
  },
]
