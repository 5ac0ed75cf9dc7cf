// The runs that the lesson links to, and the counterexamples of the claims.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { LoadBalancingSettings } from '../parameters.ts'

/** With these settings, a health check is slow only if there is a fault. */
const FAST_NETWORK = { latency: 2, jitter: 0 }

export const situations: readonly SituationSpec<LoadBalancingSettings>[] = [
  {
    id: 'queue-builds-up',
    title: { en: 'A queue builds up', fr: 'Une file d’attente se forme' },
    summary: {
      en: 'Three servers receive requests in turn. @s3 slows down but still gets one request in three, so its queue grows.',
      fr: 'Trois serveurs reçoivent les requêtes à tour de rôle. @s3 ralentit, mais reçoit toujours une requête sur trois : sa file s’allonge.',
    },
    tryThis: {
      en: 'Switch to the “Least connections” variant. Does the queue still grow?',
      fr: 'Passez à la variante « Least connections ». La file s’allonge-t-elle encore ?',
    },
    showMe: {
      variant: 'leastConnections',
      fromMs: 350,
      answeredAtMs: 2500,
      answer: {
        en: 'No. @s3 keeps its connections open for longer, so it gets fewer requests, and its queue stays short.',
        fr: 'Non. @s3 garde ses connexions ouvertes plus longtemps : il reçoit donc moins de requêtes, et sa file reste courte.',
      },
    },
    variant: 'roundRobin',
    parameters: {
      servers: 3,
      workers: 4,
      serviceTime: 150,
      requestRate: 36,
      arrivals: 'regular',
      latency: 40,
      jitter: 0,
      callTimeout: 5000,
    },
    untilMs: 8000,
    interventions: ['slow s3 x6 from 400ms'],
    atMs: 100,
    point: {
      mainEventMs: 1006,
      madeAtMs: 1500,
      says: {
        en: 'Round robin ignores load, so requests wait at @s3 while other workers are idle.',
        fr: 'Le round robin ignore la charge : des requêtes attendent sur le @s3 alors que d’autres workers sont libres.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The load balancer sends requests to three servers in turn, and keeps checking their health.',
      fr: 'Le load balancer envoie les requêtes à trois serveurs à tour de rôle, et vérifie régulièrement leur santé.',
    },
    tryThis: {
      en: 'Crash a server. How many requests fail before the health checks notice?',
      fr: 'Faites planter un serveur. Combien de requêtes échouent avant que les health checks le détectent ?',
    },
    yourTurn: { speed: 0.4 },
    parameters: {
      servers: 3,
      requestRate: 6,
      arrivals: 'regular',
      latency: 120,
      jitter: 0,
      serviceTime: 200,
      callTimeout: 1200,
      checkInterval: 750,
      checkTimeout: 700,
      unhealthyThreshold: 2,
    },
    untilMs: 24_000,
    atMs: 160,
    interventions: [],
  },
  {
    id: 'one-crashes',
    title: { en: 'A server crashes', fr: 'Un serveur plante' },
    summary: {
      en: 'A quarter of the requests fail for 2.5 seconds. Then the health checks detect the crash, and the other three servers take over.',
      fr: 'Un quart des requêtes échouent pendant 2,5 secondes. Puis les health checks détectent le crash, et les trois autres serveurs prennent le relais.',
    },
    variant: 'roundRobin',
    untilMs: 20_000,
    interventions: ['crash s2 at 2s', 'restart s2 at 9s'],
    atMs: 19,
  },
  {
    id: 'without-checks',
    demonstrates: ['healthChecks'],
    title: { en: 'No health checks', fr: 'Sans health checks' },
    summary: {
      en: 'The crashed server stays in rotation, so one request in four keeps failing.',
      fr: 'Le serveur en panne reste en service : une requête sur quatre continue d’échouer.',
    },
    variant: 'roundRobin',
    parameters: { healthChecks: false },
    untilMs: 15_000,
    interventions: ['crash s2 at 2s'],
  },
  {
    id: 'one-is-slow',
    title: { en: 'Round robin with a slow server', fr: 'Round robin et serveur lent' },
    summary: {
      en: '@s3 becomes four times slower but still receives a quarter of the requests, so they pile up there.',
      fr: '@s3 devient quatre fois plus lent, mais reçoit toujours un quart des requêtes, qui s’y accumulent.',
    },
    variant: 'roundRobin',
    parameters: { requestRate: 130 },
    untilMs: 15_000,
    interventions: ['slow s3 x4 from 1s'],
  },
  {
    id: 'one-is-slow-and-gets-less',
    title: { en: 'Least connections with a slow server', fr: 'Least connections et serveur lent' },
    summary: {
      en: '@s3 becomes four times slower. Its requests stay active for longer, so it receives fewer new ones.',
      fr: '@s3 devient quatre fois plus lent. Comme ses requêtes restent actives plus longtemps, il en reçoit moins.',
    },
    variant: 'leastConnections',
    parameters: { requestRate: 130 },
    untilMs: 15_000,
    interventions: ['slow s3 x4 from 1s'],
  },
  {
    id: 'the-strongest-falls',
    title: { en: 'The largest server crashes', fr: 'Le plus gros serveur plante' },
    summary: {
      en: '@s1 handles five requests in seven. When it crashes, the two small servers receive all the traffic and are overloaded.',
      fr: '@s1 traite cinq requêtes sur sept. Quand il plante, les deux petits serveurs reçoivent tout le trafic et saturent.',
    },
    variant: 'weightedRoundRobin',
    parameters: { requestRate: 120 },
    untilMs: 15_000,
    interventions: ['slow s2 x3 from 0s', 'slow s3 x3 from 0s', 'crash s1 at 3s', 'restart s1 at 9s'],
  },
  {
    id: 'nobody-serves',
    title: { en: 'Deep health checks cause an outage', fr: 'Panne totale due aux health checks profonds' },
    summary: {
      en: 'Every health check queries the database. When it slows down, all four servers are removed, although only one request in five needs it.',
      fr: 'Chaque health check interroge la base de données. Quand elle ralentit, les quatre serveurs sont retirés, alors qu’une requête sur cinq seulement en a besoin.',
    },
    variant: 'roundRobin',
    parameters: { deepChecks: true, databaseShare: 20, ...FAST_NETWORK },
    untilMs: 15_000,
    interventions: ['slow db x20 from 3s to 10s'],
  },
  {
    id: 'checks-not-believed',
    title: { en: 'The panic threshold', fr: 'Le seuil de panique' },
    summary: {
      en: 'A slow database makes every health check fail. Since fewer than half of the servers look healthy, the load balancer ignores the checks and uses every server, and most requests succeed.',
      fr: 'Une base de données lente fait échouer tous les health checks. Comme moins de la moitié des serveurs semblent sains, le load balancer ignore les tests et utilise tous les serveurs, et la plupart des requêtes aboutissent.',
    },
    variant: 'roundRobin',
    parameters: { deepChecks: true, databaseShare: 20, panicThreshold: 50, ...FAST_NETWORK },
    untilMs: 15_000,
    interventions: ['slow db x20 from 3s to 10s'],
  },
  {
    id: 'well-but-useless',
    title: { en: 'Shallow health checks miss a failure', fr: 'Une panne invisible aux health checks' },
    summary: {
      en: '@s2 is the only server that cannot reach the database. Its health checks do not test that, so it stays in rotation and half of its requests fail.',
      fr: 'Seul @s2 ne peut plus joindre la base de données. Ses health checks ne le vérifient pas : il reste en service, et la moitié de ses requêtes échouent.',
    },
    variant: 'roundRobin',
    parameters: { databaseShare: 50 },
    untilMs: 15_000,
    interventions: ['cut s2--db from 3s to 12s'],
  },
  {
    id: 'three-ways-to-be-ill',
    title: { en: 'Three kinds of server failure', fr: 'Trois types de défaillance' },
    summary: {
      en: '@s1 is paused, @s2 returns errors and @s3 is slow. An error is detected immediately, but a missing response only after the timeout. The slow server stays in rotation.',
      fr: '@s1 est en pause, @s2 renvoie des erreurs et @s3 ralentit. Une erreur est détectée immédiatement, une absence de réponse seulement après le timeout. Le serveur lent reste en service.',
    },
    variant: 'roundRobin',
    parameters: { errorsAtOnce: true },
    untilMs: 12_000,
    interventions: ['pause s1 from 2500ms to 9s', 'fail 100% at s2 from 2500ms to 9s', 'slow s3 x4 from 2500ms to 9s'],
  },
  {
    id: 'the-herd',
    title: { en: 'Herding on stale load data', fr: 'Effet de troupeau' },
    summary: {
      en: 'The load balancer only knows the load at the last health check. The servers that were least loaded at that check, often just one or two, receive every request until the next one.',
      fr: 'Le load balancer ne connaît que la charge relevée au dernier health check. Les serveurs les moins chargés à ce moment-là, souvent un ou deux seulement, reçoivent toutes les requêtes jusqu’au relevé suivant.',
    },
    variant: 'leastConnections',
    parameters: { loadKnown: 'checked', requestRate: 150, serviceTime: 100 },
    untilMs: 12_000,
    interventions: [],
  },
  {
    id: 'the-balancer-falls',
    title: { en: 'Load balancer failover', fr: 'Failover du load balancer' },
    summary: {
      en: 'The primary load balancer crashes. After 3.6 seconds without a message from it, the standby takes over the virtual IP address. Until then, every request fails.',
      fr: 'Le load balancer principal plante. Après 3,6 secondes sans message de sa part, celui de secours reprend l’adresse IP virtuelle. Entre-temps, toutes les requêtes échouent.',
    },
    variant: 'roundRobin',
    parameters: { standby: true },
    untilMs: 25_000,
    interventions: ['crash balancer at 3s', 'restart balancer at 11s'],
  },
]
