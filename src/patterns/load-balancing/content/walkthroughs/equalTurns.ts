// A story about how round robin and least connections treat a slow server, and how health checks detect a crash.
import type { Instant, Walkthrough, WalkthroughRun } from '../../../../pattern-api/walkthrough.ts'
import type { LoadBalancingSettings } from '../../parameters.ts'
import { balancerFields } from '../../protocol/routing.ts'
import { HEAVY_TRAFFIC, isUnhealthy, secondsToLastHealthChange, shareOf } from './measurements.ts'

const SLOW_MS = 2000
const CRASH_MS = 2100
const RESTART_MS = 7300

const activeRequests = ({ nodes }: Instant, server: number) => balancerFields.of(nodes.balancer).open?.[server - 1] ?? 0

const CRASH: Partial<WalkthroughRun<LoadBalancingSettings>> = {
  interventions: [`crash s2 at ${CRASH_MS}ms`, `restart s2 at ${RESTART_MS}ms`],
}

export const equalTurns: Walkthrough<LoadBalancingSettings> = {
  id: 'equal-turns',
  title: { en: 'Does round robin balance the load?', fr: 'Le round robin équilibre-t-il vraiment la charge ?' },
  minutes: 4,
  run: {
    variant: 'roundRobin',
    parameters: HEAVY_TRAFFIC,
    untilMs: 12_000,
    interventions: [`slow s3 x4 from ${SLOW_MS}ms`],
  },
  steps: [
    {
      id: 'round-robin',
      fromMs: 5,
      until: 1900,
      leadIn: {
        en: 'Each dot is a request. Watch which server it goes to.',
        fr: 'Chaque point est une requête. Regardez vers quel serveur elle part.',
      },
      says: {
        en: 'One server could not handle this traffic, so there are four. A **load balancer** forwards each request to the next server in turn. This algorithm is called **round robin**, and it gives each server a quarter of the requests.',
        fr: 'Un seul serveur ne suffirait pas pour ce trafic : il y en a donc quatre. Un **load balancer** (répartiteur de charge) leur transmet les requêtes à tour de rôle. Cet algorithme, le **round robin**, donne à chaque serveur un quart des requêtes.',
      },
      short: {
        en: 'With **round robin**, the **load balancer** gives each server a quarter of the requests.',
        fr: 'En **round robin**, le **load balancer** donne à chaque serveur un quart des requêtes.',
      },
      hides: ['checks', 'failures'],
      shows: 'picture',
      nodes: ['balancer'],
      holds: [(now) => [1, 2, 3, 4].every((server) => Math.abs(shareOf(now, `s${server}`) - 25) <= 1)],
      question: {
        premise: {
          en: 'A load balancer spreads requests over four identical servers by round robin. Each server has its own queue, and uses about a quarter of its capacity.',
          fr: 'Un load balancer répartit les requêtes entre quatre serveurs identiques, en round robin. Chaque serveur a sa propre file, et utilise environ un quart de sa capacité.',
        },
        asks: {
          en: '@s3 becomes four times slower. Where will requests be waiting a few seconds later?',
          fr: '@s3 devient quatre fois plus lent. Où y aura-t-il des requêtes en attente quelques secondes plus tard ?',
        },
        answers: [
          {
            says: { en: 'Only at @s3', fr: 'Seulement sur @s3' },
            why: {
              en: 'Round robin counts requests and ignores how long they take, so @s3 receives more than it can handle.',
              fr: 'Le round robin compte les requêtes sans tenir compte de leur durée : @s3 en reçoit plus qu’il ne peut en traiter.',
            },
            right: (now) => activeRequests(now, 3) > 2 * activeRequests(now, 1),
          },
          {
            says: { en: 'Nowhere, because @s3 will receive fewer', fr: 'Nulle part, car @s3 en recevra moins' },
            why: {
              en: 'The load balancer would have to notice the slowdown, and round robin measures nothing.',
              fr: 'Il faudrait que le load balancer remarque ce ralentissement, or le round robin ne mesure rien.',
            },
            right: (now) => shareOf(now, 's3') < 15,
          },
          {
            says: { en: 'Everywhere, because @s3 holds up the rotation', fr: 'Partout, car @s3 retarde la rotation' },
            why: {
              en: 'The load balancer does not wait for a response before it moves on to the next server.',
              fr: 'Le load balancer passe au serveur suivant sans attendre la réponse.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'slow-server',
      until: 6000,
      leadIn: {
        en: '@s3 is about to slow down. Keep an eye on the queue in front of each server.',
        fr: '@s3 va ralentir. Surveillez la file d’attente devant chaque serveur.',
      },
      says: {
        en: '@s3 still receives {percent}% of the requests, so they pile up. It now has {slow} active requests, while @s1 has {fast}. Round robin balances the number of requests, but not the load.',
        fr: '@s3 reçoit toujours {percent} % des requêtes, qui s’y accumulent. Il a maintenant {slow} requêtes actives, contre {fast} pour @s1. Le round robin équilibre le nombre de requêtes, mais pas la charge.',
      },
      short: {
        en: '@s3 is slow but still gets its turn, so requests pile up there.',
        fr: 'Bien que lent, @s3 est choisi aussi souvent : les requêtes s’y accumulent.',
      },
      numbers: (now) => ({ percent: shareOf(now, 's3'), slow: activeRequests(now, 3), fast: activeRequests(now, 1) }),
      hides: ['checks', 'failures'],
      parts: ['waiting'],
      shows: 'picture',
      nodes: ['s3', 's1'],
      holds: [(now) => activeRequests(now, 3) > 2 * activeRequests(now, 1)],
      question: {
        premise: {
          en: 'A load balancer spreads 150 requests per second over four servers, each of which can process eight at a time. @s3 takes 200 ms per request, and the others 50 ms. With round robin, it still receives {percent}% of the requests.',
          fr: 'Un load balancer répartit 150 requêtes par seconde entre quatre serveurs, qui peuvent chacun en traiter huit à la fois. @s3 met 200 ms par requête, et les autres 50 ms. En round robin, il reçoit quand même {percent} % des requêtes.',
        },
        asks: {
          en: 'Suppose each request went to the server with the fewest active requests. What share would @s3 receive?',
          fr: 'Supposons que chaque requête aille au serveur qui a le moins de requêtes actives. Quelle part @s3 recevrait-il ?',
        },
        answers: [
          {
            says: { en: 'None at all', fr: 'Aucune' },
            why: {
              en: 'Once it has finished its requests, it is the least loaded server and is picked again.',
              fr: 'Dès qu’il a terminé ses requêtes, il devient le serveur le moins chargé et il est de nouveau choisi.',
            },
            right: (now) => shareOf(now, 's3') === 0,
          },
          {
            says: { en: 'About a tenth', fr: 'Environ un dixième' },
            why: {
              en: 'It is skipped while it is busy, and it stays busy for longer than the others.',
              fr: 'Le load balancer l’évite tant qu’il est occupé, or ses requêtes durent plus longtemps que celles des autres.',
            },
            right: (now) => shareOf(now, 's3') > 5 && shareOf(now, 's3') < 15,
          },
          {
            says: { en: 'Still a quarter', fr: 'Toujours un quart' },
            why: {
              en: 'That would be true only if all four servers were equally fast.',
              fr: 'Ce ne serait vrai que si les quatre serveurs avaient la même vitesse.',
            },
            right: (now) => shareOf(now, 's3') >= 20,
          },
        ],
      },
    },
    {
      id: 'least-connections',
      run: { variant: 'leastConnections' },
      fromMs: SLOW_MS - 50,
      until: 6000,
      leadIn: {
        en: 'Here is the same slowdown with the new rule. Watch the share of @s3.',
        fr: 'Voici le même ralentissement avec la nouvelle règle. Surveillez la part de @s3.',
      },
      says: {
        en: 'This algorithm is called **least connections**. @s3 is still busy when the others have finished, so it receives only {percent}% of the requests. The load balancer adapts without being told that the server is slow.',
        fr: 'Cet algorithme s’appelle **least connections**. @s3 est encore occupé quand les autres ont terminé : il ne reçoit donc que {percent} % des requêtes. Le load balancer s’adapte sans qu’on lui ait signalé ce ralentissement.',
      },
      short: {
        en: '**Least connections** skips busy servers, so the slow one receives fewer requests.',
        fr: '**Least connections** évite les serveurs occupés : le plus lent reçoit moins de requêtes.',
      },
      numbers: (now) => ({ percent: shareOf(now, 's3') }),
      hides: ['checks', 'failures'],
      parts: ['share-s3', 'waiting'],
      shows: 'picture',
      nodes: ['s3'],
      advice: {
        en: 'Many people answer “the other three”. Ask them how the load balancer would learn of the crash.',
        fr: 'Beaucoup répondent « les trois autres ». Demandez-leur comment le load balancer saurait que le serveur a planté.',
      },
      question: {
        premise: {
          en: 'A load balancer has tried round robin, and then least connections, on four servers of which one was slow. It sends each server a health check every second, and removes a server after three consecutive failures.',
          fr: 'Un load balancer a essayé le round robin, puis least connections, sur quatre serveurs dont l’un était lent. Il envoie chaque seconde un health check à chaque serveur, et retire un serveur après trois échecs consécutifs.',
        },
        asks: {
          en: 'Let’s go back to round robin, with four fast servers. If @s2 crashes, where do its requests go for the next two seconds?',
          fr: 'Revenons au round robin, avec quatre serveurs rapides. Si @s2 plante, où vont ses requêtes pendant les deux secondes suivantes ?',
        },
        answers: [
          {
            says: { en: 'To the other three servers', fr: 'Aux trois autres serveurs' },
            why: {
              en: 'A server that has crashed cannot warn the load balancer.',
              fr: 'Un serveur qui a planté ne peut pas prévenir le load balancer.',
            },
            right: (now) => shareOf(now, 's2') < 5,
          },
          {
            says: { en: 'To a queue in the load balancer', fr: 'Dans une file d’attente du load balancer' },
            why: {
              en: 'The load balancer does not know that anything is wrong, so it has no reason to hold them back.',
              fr: 'Le load balancer ne sait rien de la panne : il n’a aucune raison de les retenir.',
            },
            right: false,
          },
          {
            says: { en: 'Still to @s2', fr: 'Toujours à @s2' },
            why: {
              en: 'At first, a crashed server looks just like a slow one.',
              fr: 'Au début, rien ne distingue un serveur en panne d’un serveur lent.',
            },
            right: (now) => shareOf(now, 's2') >= 5,
          },
        ],
      },
    },
    {
      id: 'undetected-crash',
      run: CRASH,
      fromMs: CRASH_MS - 50,
      until: CRASH_MS + 2000,
      leadIn: {
        en: '@s2 is about to crash. Follow the requests as they leave the load balancer.',
        fr: '@s2 va planter. Suivez les requêtes à la sortie du load balancer.',
      },
      says: {
        en: 'The load balancer has not detected the crash, so it still sends @s2 a quarter of the requests. It is waiting for {open} responses that will never come, and each of these requests fails after a one-second **timeout**.',
        fr: 'Le load balancer n’a pas détecté le crash et envoie toujours un quart des requêtes à @s2. Il attend {open} réponses qui ne viendront jamais : chacune de ces requêtes échoue après un **timeout** d’une seconde.',
      },
      short: {
        en: 'The load balancer has not detected the crash, so it keeps using @s2.',
        fr: 'Le load balancer n’a pas détecté le crash et continue d’utiliser @s2.',
      },
      numbers: (now) => ({ open: activeRequests(now, 2) }),
      hides: ['checks'],
      parts: ['share-s2', 'failures'],
      shows: 'picture',
      nodes: ['s2'],
      holds: [(now) => activeRequests(now, 2) > 20],
    },
    {
      id: 'server-removed',
      run: CRASH,
      until: 6600,
      holds: [(now) => isUnhealthy(now, 's2') && shareOf(now, 's2') === 0],
      leadIn: {
        en: 'The load balancer also tests its servers. Watch the results of @s2.',
        fr: 'Le load balancer teste aussi ses serveurs. Regardez les résultats de @s2.',
      },
      says: {
        en: 'To detect failures, the load balancer sends each server a small test request every second, called a **health check**. @s2 missed three in a row, so it was removed {seconds} seconds after the crash. The other three now share the traffic.',
        fr: 'Pour détecter les pannes, le load balancer envoie chaque seconde une requête de test à chaque serveur : c’est le **health check**. @s2 en a manqué trois d’affilée, et a donc été retiré {seconds} secondes après son crash. Les trois autres se partagent le trafic.',
      },
      short: {
        en: 'After three failed **health checks** in a row, @s2 is removed.',
        fr: 'Après trois échecs consécutifs au **health check**, @s2 est retiré.',
      },
      numbers: (now) => ({ seconds: secondsToLastHealthChange(CRASH_MS, now) }),
      shows: 'picture',
      nodes: ['s2'],
      parts: ['checks-s2'],
    },
    {
      id: 'back-in-rotation',
      run: CRASH,
      fromMs: RESTART_MS - 50,
      until: 9900,
      holds: [(now) => shareOf(now, 's2') === 25],
      leadIn: {
        en: '@s2 is about to restart. Watch its health checks, and then its share.',
        fr: '@s2 va redémarrer. Surveillez ses health checks, puis sa part du trafic.',
      },
      says: {
        en: '@s2 has restarted. It passed two health checks in a row, so the load balancer put it back in rotation {seconds} seconds later. It receives a quarter of the requests again.',
        fr: '@s2 a redémarré. Il a réussi deux health checks d’affilée, et le load balancer l’a réintégré au bout de {seconds} seconde. Il reçoit de nouveau un quart des requêtes.',
      },
      short: {
        en: 'After two successful health checks, @s2 is back in rotation.',
        fr: 'Après deux health checks réussis, @s2 est réintégré.',
      },
      numbers: (now) => ({ seconds: secondsToLastHealthChange(RESTART_MS, now) }),
      shows: 'picture',
      nodes: ['s2'],
      parts: ['share-s2'],
    },
  ],
  limits: {
    en: 'Round robin balances the load only if the servers are equally fast and the requests equally costly. Health checks take time to detect a crash, and some requests fail in the meantime. And the load balancer is itself a **single point of failure**, unless a standby can take over.',
    fr: 'Le round robin n’équilibre la charge que si les serveurs sont aussi rapides les uns que les autres et les requêtes de coût comparable. Les health checks mettent du temps à détecter un crash, et des requêtes échouent entre-temps. Enfin, sans instance de secours, le load balancer est lui-même un **point de défaillance unique**.',
  },
}
