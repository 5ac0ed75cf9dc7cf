import type { Challenge } from '../../../pattern-api/challenge.ts'
import { ends, once, times, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { SidecarSettings } from '../parameters.ts'
import type { SidecarTrace } from '../protocol/trace.ts'

const { sends } = typedConditions<SidecarTrace>()

export const challenges: readonly Challenge<SidecarSettings>[] = [
  {
    id: 'logs-stop-the-shop',
    title: { en: 'Block the app with its own logs', fr: 'Bloquez l’application avec ses propres logs' },
    task: {
      en: 'This pod keeps every log line. Make an order fail without touching the app or the volume.',
      fr: 'Ce pod conserve tous ses logs. Faites échouer une commande sans toucher à l’application ni au volume.',
    },
    hint: {
      en: 'Log lines stay on the shared volume until they have been shipped.',
      fr: 'Les lignes de log restent sur le volume partagé tant qu’elles n’ont pas été envoyées.',
    },
    setup: { variant: 'logShipper', parameters: { diskSize: 50, requestRate: 10 }, untilMs: 9000 },
    limits: { most: 1, kinds: ['crash', 'pause'], spared: ['app', 'volume', 'pod', 'client'] },
    goal: once(ends('fail'), { en: 'an order fails', fr: 'une commande échoue' }),
  },
  {
    id: 'lose-a-line',
    title: { en: 'Lose logs without an outage', fr: 'Perdez des logs sans aucune panne' },
    task: {
      en: 'The volume holds 50 lines, and drops the oldest when it is full. Cause a line to be lost while the sidecar and the collector are both healthy.',
      fr: 'Le volume peut contenir 50 lignes. Quand il est plein, les plus anciennes sont supprimées. Provoquez la perte d’une ligne alors que le sidecar et le collecteur fonctionnent normalement.',
    },
    hint: {
      en: 'The sidecar ships logs only once per second.',
      fr: 'Le sidecar n’envoie les logs qu’une fois par seconde.',
    },
    setup: { variant: 'logShipper', parameters: { keepEveryLine: false, diskSize: 50, requestRate: 5 }, untilMs: 5000 },
    limits: { most: 1, kinds: ['traffic'] },
    goal: violates('no-log-lost'),
  },
  {
    id: 'nine-for-one',
    title: { en: 'Turn one request into nine', fr: 'Transformez une requête en neuf appels' },
    task: {
      en: 'The client sends a single request, at 4 s. Make the service return nine errors.',
      fr: 'Le client envoie une seule requête, à 4 s. Faites en sorte que le service renvoie neuf erreurs.',
    },
    hint: {
      en: 'The app and its proxy both retry, and neither knows that the other does.',
      fr: 'L’application et son proxy réessaient chacun de leur côté, sans se concerter.',
    },
    setup: {
      variant: 'proxy',
      parameters: { appRetries: 2, breaker: false, requestRate: 0 },
      untilMs: 10_000,
      interventions: ['ask client request at 4s'],
    },
    limits: { most: 1, kinds: ['fail', 'crash', 'pause'] },
    goal: times(9, sends('error', 'service'), {
      en: 'the service returns nine errors',
      fr: 'le service renvoie neuf erreurs',
    }),
  },
]
