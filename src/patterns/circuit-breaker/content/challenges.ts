import type { Challenge } from '../../../pattern-api/challenge.ts'
import { enters, NETWORK, once, times, typedConditions } from '../../../pattern-parts/goals.ts'
import type { BreakerSettings } from '../parameters.ts'
import type { BreakerTrace } from '../protocol/trace.ts'

const { sends } = typedConditions<BreakerTrace>()

export const challenges: readonly Challenge<BreakerSettings>[] = [
  {
    id: 'open-though-well',
    title: {
      en: 'Trip the breaker on a healthy service',
      fr: 'Ouvrez le disjoncteur alors que le service est sain',
    },
    task: {
      en: 'The service responds quickly to every call that it receives. Make the breaker open anyway.',
      fr: 'Le service répond vite à chaque appel qu’il reçoit. Provoquez malgré tout l’ouverture du disjoncteur.',
    },
    hint: {
      en: 'The breaker cannot see the service. It only knows whether a response arrives within one second.',
      fr: 'Le disjoncteur ne voit pas le service. Il sait seulement si une réponse arrive en moins d’une seconde.',
    },
    setup: { variant: 'rate', untilMs: 8000 },
    limits: { most: 1, kinds: NETWORK },
    goal: once(enters('open', 'breaker'), { en: 'the breaker opens', fr: 'le disjoncteur s’ouvre' }),
  },
  {
    id: 'under-the-radar',
    title: { en: 'Cause errors without tripping the breaker', fr: 'Provoquez des erreurs sans ouvrir le disjoncteur' },
    task: {
      en: 'This breaker opens after five consecutive failures. Make the service return 30 errors without opening it.',
      fr: 'Ce disjoncteur s’ouvre après cinq échecs consécutifs. Faites en sorte que le service renvoie 30 erreurs sans que le disjoncteur s’ouvre.',
    },
    hint: { en: 'One success resets the failure count.', fr: 'Un seul succès remet le compteur d’échecs à zéro.' },
    setup: { variant: 'consecutive', untilMs: 12_000 },
    limits: { most: 1, kinds: ['fail'] },
    goal: times(30, sends('error', 'service'), {
      en: 'the service returns 30 errors',
      fr: 'le service renvoie 30 erreurs',
    }),
    avoid: { when: enters('open', 'breaker'), says: { en: 'the breaker opens', fr: 'le disjoncteur s’ouvre' } },
  },
  {
    id: 'unlucky-probes',
    title: { en: 'Keep the breaker open after the outage', fr: 'Gardez le disjoncteur ouvert après la panne' },
    task: {
      en: 'The service recovers at 2 s. Make the breaker open two more times by interfering with individual calls.',
      fr: 'Le service se rétablit à 2 s. En ne perturbant que des appels isolés, provoquez deux nouvelles ouvertures du disjoncteur.',
    },
    hint: {
      en: 'In the half-open state, a single probe decides whether this breaker closes or reopens.',
      fr: 'À l’état semi-ouvert, un seul appel de test décide si ce disjoncteur se ferme ou se rouvre.',
    },
    setup: {
      variant: 'consecutive',
      parameters: { waitDurationInOpenState: 2000, requestRate: 5 },
      untilMs: 12_000,
      interventions: ['fail 100% at service from 0s to 2s'],
    },
    limits: { most: 2, kinds: ['dropMessage', 'delayMessage', 'slowCall'] },
    goal: times(3, enters('open', 'breaker'), {
      en: 'the breaker opens three times',
      fr: 'le disjoncteur s’ouvre trois fois',
    }),
  },
]
