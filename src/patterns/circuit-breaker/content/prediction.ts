// What students predict before the task `close-sooner`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { BreakerSettings } from '../parameters.ts'

const UNTIL_MS = 14_000
const isClosed = ({ nodes }: Instant) => nodes.breaker?.state === 'closed'
const closedAtS = (instant: Instant) =>
  isClosed(instant) ? (instant.nodes.breaker?.since ?? 0) / US_PER_S : Number.POSITIVE_INFINITY

export const recoveryPrediction: readonly Step<BreakerSettings>[] = [
  {
    id: 'opens',
    run: { untilMs: UNTIL_MS },
    until: 2000,
    speed: 0.4,
    leadIn: {
      en: 'The service starts to fail at 1 s. Watch the breaker.',
      fr: 'Le service tombe en panne à 1 s. Observez le disjoncteur.',
    },
    says: {
      en: 'The breaker opened at about 1.4 s. Each time it opens, it waits 5 s and then sends 5 probes to the service.',
      fr: 'Le disjoncteur s’est ouvert vers 1,4 s. À chaque ouverture, il attend 5 s, puis envoie 5 appels de test au service.',
    },
    short: {
      en: 'The breaker opened at 1.4 s. It waits 5 s before each round of 5 probes.',
      fr: 'Le disjoncteur s’est ouvert à 1,4 s. Il attend 5 s avant chaque série de 5 appels de test.',
    },
    question: {
      premise: {
        en: 'A circuit breaker protects a service that has been failing since 1 s, and it opened at about 1.4 s. Each time it opens, it waits 5 s and then sends 5 probes to the service.',
        fr: 'Un disjoncteur protège un service qui est en panne depuis 1 s, et il s’est ouvert vers 1,4 s. À chaque ouverture, il attend 5 s, puis envoie 5 appels de test au service.',
      },
      asks: {
        en: 'The service will recover at 7 s. When will the breaker close?',
        fr: 'Le service va se rétablir à 7 s. Quand le disjoncteur se refermera-t-il ?',
      },
      answers: [
        {
          says: { en: 'At about 7 s', fr: 'Vers 7 s' },
          why: {
            en: 'An open breaker sends nothing, so it cannot see that the service has recovered.',
            fr: 'Un disjoncteur ouvert n’envoie rien : il ne peut pas voir que le service est rétabli.',
          },
          right: (instant) => closedAtS(instant) < 8,
        },
        {
          says: { en: 'At about 9 s', fr: 'Vers 9 s' },
          why: {
            en: 'The probes fail just before 7 s, and the breaker then waits the full 5 s again.',
            fr: 'Les appels de test échouent juste avant 7 s, et le disjoncteur attend de nouveau 5 s.',
          },
          right: (instant) => closedAtS(instant) >= 8 && closedAtS(instant) < 11,
        },
        {
          says: { en: 'At about 12 s', fr: 'Vers 12 s' },
          why: {
            en: 'The first probes come just too early, and the next ones 5 s later.',
            fr: 'Les premiers appels de test arrivent juste trop tôt, et les suivants 5 s plus tard.',
          },
          right: (instant) => closedAtS(instant) >= 11 && closedAtS(instant) < 13,
        },
      ],
    },
  },
  {
    id: 'closes-late',
    run: { untilMs: UNTIL_MS },
    until: 12_500,
    speed: 1.6,
    numbers: (instant) => ({ at: Math.round(10 * closedAtS(instant)) / 10 }),
    leadIn: {
      en: 'Watch when the probes leave, and when the service recovers.',
      fr: 'Observez quand partent les appels de test, et quand le service se rétablit.',
    },
    says: {
      en: 'The breaker closes at {at} s. Since 7 s, it has been rejecting calls to a healthy service.',
      fr: 'Le disjoncteur se referme à {at} s. Depuis 7 s, il rejetait les appels vers un service sain.',
    },
    short: {
      en: 'The service recovered at 7 s, but the breaker only closes at {at} s.',
      fr: 'Le service s’est rétabli à 7 s, mais le disjoncteur ne se referme qu’à {at} s.',
    },
  },
]
