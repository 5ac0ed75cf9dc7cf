// An introduction to the breaker's three states.
import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { FieldsOf } from '../../../../pattern-parts/node/shownFields.ts'
import type { BreakerSettings } from '../../parameters.ts'
import { breakerFields } from '../../protocol/breaker.ts'

const breakerOf = ({ nodes }: Instant) => nodes.breaker
const breakerField = (now: Instant, field: keyof FieldsOf<typeof breakerFields>) =>
  breakerFields.of(breakerOf(now))[field] ?? 0
const failedCalls = (now: Instant) => Math.round((breakerField(now, 'failureRate') * breakerField(now, 'calls')) / 100)

export const failingService: Walkthrough<BreakerSettings> = {
  id: 'when-a-service-fails',
  title: { en: 'How does a circuit breaker work?', fr: 'Comment fonctionne un circuit breaker ?' },
  minutes: 3,
  run: {
    variant: 'rate',
    untilMs: 30_000,
    interventions: ['fail 100% at service from 1s to 8s'],
  },
  steps: [
    {
      id: 'closed',
      fromMs: 80,
      until: 840,
      leadIn: {
        en: 'Follow a call from the client to the service and back.',
        fr: 'Suivez un appel, du client au service, puis sa réponse.',
      },
      says: {
        en: 'Each call goes through a **circuit breaker**, which records whether it succeeds. Like an electrical switch, the breaker lets traffic through while it is closed. So far, all {calls} calls have succeeded.',
        fr: 'Chaque appel passe par un **circuit breaker** (disjoncteur), qui enregistre son résultat. Comme un interrupteur, il laisse passer le trafic tant qu’il est fermé. Pour l’instant, les {calls} appels ont réussi.',
      },
      short: {
        en: 'The circuit breaker is closed, so calls go through to the service.',
        fr: 'Le disjoncteur est fermé : il transmet les appels au service.',
      },
      numbers: (now) => ({ calls: breakerField(now, 'calls') }),
      nodes: ['breaker'],
      parts: ['results'],
      hides: ['states', 'failed', 'rejected', 'poolFull'],
      shows: 'picture',
    },
    {
      id: 'counting-errors',
      until: 1420,
      leadIn: {
        en: 'The service is about to fail. Watch the row of recent results.',
        fr: 'Le service va tomber en panne. Surveillez la rangée des derniers résultats.',
      },
      says: {
        en: 'The service now returns an error for every call. The breaker is still closed, and has recorded {failed} failures in the last {calls} calls.',
        fr: 'Le service renvoie maintenant une erreur à chaque appel. Le disjoncteur, toujours fermé, a enregistré {failed} échecs sur les {calls} derniers appels.',
      },
      short: {
        en: 'The service starts returning errors, and the breaker counts them.',
        fr: 'Le service se met à renvoyer des erreurs, et le disjoncteur les compte.',
      },
      numbers: (now) => ({ failed: failedCalls(now), calls: breakerField(now, 'calls') }),
      nodes: ['service'],
      parts: ['results'],
      hides: ['states', 'rejected', 'failed', 'poolFull'],
      shows: 'picture',
      advice: {
        en: 'Many students confuse a breaker with retries or with a queue. Before the vote, ask what each option would cost the client and the service.',
        fr: 'Beaucoup d’étudiants confondent le disjoncteur avec un retry ou une file d’attente. Avant le vote, demandez ce que chaque option coûterait au client et au service.',
      },
      question: {
        asks: {
          en: 'The errors continue, and the breaker is about to step in. What will it do with new calls?',
          fr: 'Les erreurs continuent, et le disjoncteur va intervenir. Que fera-t-il des nouveaux appels ?',
        },
        answers: [
          {
            says: { en: 'Fail them without calling the service', fr: 'Les faire échouer sans appeler le service' },
            why: {
              en: 'The client doesn’t wait for a call that would fail, and the service gets time to recover.',
              fr: 'Le client n’attend pas un appel voué à l’échec, et le service a le temps de se rétablir.',
            },
            right: (now) => breakerOf(now)?.state === 'open',
          },
          {
            says: { en: 'Hold them until the service recovers', fr: 'Les retenir jusqu’au retour du service' },
            why: {
              en: 'The client would wait indefinitely, and all those calls would then reach the service together.',
              fr: 'Le client attendrait indéfiniment, puis tous ces appels arriveraient en même temps au service.',
            },
            right: false,
          },
          {
            says: { en: 'Retry each one until it succeeds', fr: 'Les réessayer jusqu’à ce qu’ils réussissent' },
            why: {
              en: 'Retries would add load to a service that is already struggling.',
              fr: 'Ces nouvelles tentatives chargeraient un service déjà en difficulté.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'open',
      until: (now) => breakerOf(now)?.state === 'open' && breakerField(now, 'rejected') === 3,
      leadIn: {
        en: 'More errors are coming. Keep an eye on the switch in the middle.',
        fr: 'D’autres erreurs arrivent. Surveillez l’interrupteur, au centre.',
      },
      says: {
        en: 'With {failed} failures in {calls} calls, the breaker has reached its **failure rate threshold** of 50%, so it opens. It now rejects every call, and the client uses a **fallback** instead, such as a cached value.',
        fr: 'Avec {failed} échecs sur {calls} appels, le **seuil de taux d’échec** de 50 % est atteint et le disjoncteur s’ouvre. Il rejette désormais tous les appels, et le client se rabat sur un **fallback** (solution de repli), par exemple une valeur en cache.',
      },
      short: {
        en: 'Half of the calls have failed, so the breaker opens and rejects new ones.',
        fr: 'La moitié des appels ont échoué : le disjoncteur s’ouvre et rejette les suivants.',
      },
      numbers: (now) => ({ failed: failedCalls(now), calls: breakerField(now, 'calls') }),
      nodes: ['breaker'],
      parts: ['results', 'open', 'rejected'],
      hides: ['halfOpen', 'failed', 'poolFull'],
      shows: 'picture',
    },
    {
      id: 'fail-fast',
      until: 6700,
      leadIn: {
        en: 'The client keeps calling. Watch how far its calls get.',
        fr: 'Le client continue ses appels. Regardez jusqu’où ils vont.',
      },
      says: {
        en: 'In almost 5 seconds, the open breaker has rejected {rejected} calls and let none through. These calls **fail fast**: the client doesn’t wait, and the service has time to recover.',
        fr: 'En près de 5 secondes, le disjoncteur ouvert a rejeté {rejected} appels et n’en a transmis aucun. C’est le principe du **fail fast** (échec immédiat) : le client n’attend pas, et le service a le temps de se rétablir.',
      },
      short: {
        en: 'Calls fail fast, and the service has time to recover.',
        fr: 'Les appels échouent immédiatement, et le service a le temps de se rétablir.',
      },
      numbers: (now) => ({ rejected: breakerField(now, 'rejected') }),
      nodes: ['breaker'],
      parts: ['open', 'rejected'],
      hides: ['halfOpen', 'failed', 'poolFull'],
      shows: 'picture',
      advice: {
        en: 'Someone may suggest that the service announce its recovery. Ask how a service that has just crashed would know which clients to notify.',
        fr: 'Quelqu’un proposera peut-être que le service annonce son retour. Demandez comment un service qui vient de planter saurait quels clients prévenir.',
      },
      question: {
        asks: {
          en: 'The breaker’s 5-second wait is about to end, and the service is still failing. What will the breaker do?',
          fr: 'Le délai de 5 secondes du disjoncteur va expirer, et le service est toujours en panne. Que va faire le disjoncteur ?',
        },
        answers: [
          {
            says: {
              en: 'Stay open, because the service is still failing',
              fr: 'Rester ouvert, puisque le service est toujours en panne',
            },
            why: {
              en: 'The breaker cannot know that. It only learns about the service from the calls that it lets through.',
              fr: 'Le disjoncteur ne peut pas le savoir. Seuls les appels qu’il transmet le renseignent sur le service.',
            },
            right: false,
          },
          {
            says: {
              en: 'Let three calls through, and reject the rest',
              fr: 'Transmettre trois appels, et rejeter les autres',
            },
            why: {
              en: 'A few calls are enough to test the service, and do little harm if it is still failing.',
              fr: 'Quelques appels suffisent pour tester le service, et font peu de dégâts s’il est toujours en panne.',
            },
            right: true,
          },
          {
            says: {
              en: 'Close, and start counting errors from zero',
              fr: 'Se refermer, et recompter les erreurs à partir de zéro',
            },
            why: {
              en: 'The full load could overwhelm a service that is only just recovering.',
              fr: 'Tout ce trafic pourrait faire retomber un service à peine rétabli.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'half-open',
      // By 7.1 s, the last probe's error has reached the client.
      until: (now) => now.t > 7_100_000 && breakerOf(now)?.state === 'open' && (breakerOf(now)?.since ?? 0) > 6_700_000,
      leadIn: {
        en: 'The wait is almost over. Watch the link between the breaker and the service.',
        fr: 'Le délai va expirer. Surveillez le lien entre le disjoncteur et le service.',
      },
      says: {
        en: 'After 5 seconds, the breaker became **half-open** and let 3 trial calls through, known as **probes**. All 3 failed, so it has reopened for another 5 seconds.',
        fr: 'Au bout de 5 secondes, le disjoncteur est passé à l’état **semi-ouvert** (half-open) et a transmis 3 **appels de test**. Tous ont échoué : il s’est donc rouvert pour 5 secondes.',
      },
      short: {
        en: 'The half-open breaker sends 3 probes. They fail, so it reopens.',
        fr: 'Semi-ouvert, le disjoncteur transmet 3 appels de test. Ils échouent, donc il se rouvre.',
      },
      nodes: ['breaker'],
      parts: ['states', 'results'],
      hides: ['failed', 'poolFull'],
      shows: 'picture',
    },
    {
      id: 'closed-again',
      fromMs: 11_900,
      // Closing empties the window, so wait until it holds a few calls.
      until: (now) => breakerOf(now)?.state === 'closed' && breakerField(now, 'calls') === 6,
      leadIn: {
        en: 'Five seconds later, the service has recovered. Watch the breaker’s state.',
        fr: 'Cinq secondes plus tard, le service est rétabli. Surveillez l’état du disjoncteur.',
      },
      says: {
        en: 'This time all 3 probes succeeded, so the breaker closed, and {calls} more calls have succeeded since. The protection had a cost: the breaker rejected {rejected} calls, some of them after the service had recovered.',
        fr: 'Cette fois, les 3 appels de test ont réussi : le disjoncteur s’est refermé, et {calls} autres appels ont abouti depuis. Cette protection a un coût : {rejected} appels ont été rejetés, dont certains alors que le service était déjà rétabli.',
      },
      short: {
        en: 'The next 3 probes succeed, so the breaker closes.',
        fr: 'Les 3 appels de test suivants réussissent : le disjoncteur se referme.',
      },
      numbers: (now) => ({
        calls: breakerField(now, 'calls'),
        rejected: Number(now.metrics.rejected),
      }),
      nodes: ['breaker'],
      parts: ['states', 'results', 'rejected'],
      hides: ['failed', 'poolFull'],
      shows: 'picture',
    },
  ],
  limits: {
    en: 'A circuit breaker spares the client from waiting and gives the service time to recover. It doesn’t make any call succeed, so the client still needs a fallback. And when the service recovers, the breaker doesn’t find out until it next sends probes.',
    fr: 'Un disjoncteur évite au client d’attendre et laisse au service le temps de se rétablir. Il ne fait réussir aucun appel : le client a donc toujours besoin d’un fallback. Et quand le service se rétablit, le disjoncteur ne l’apprend qu’aux appels de test suivants.',
  },
}
