// How a registry detects a crashed instance, and why it sometimes suspends evictions.

import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { RegistrySettings } from '../../parameters.ts'
import type { RegistryTrace } from '../../protocol/trace.ts'
import { QUIET } from '../situations.ts'
import { cached, failedRequests, listed, requestTimes } from './measurements.ts'

/** Early enough for the registry to count its first window of heartbeats before a lease expires. */
const FAULT_MS = 2700
/** The last heartbeat arrives at 2.3 s, and Eureka doubles the lease of 2 s. */
const EXPIRY_MS = 6300
const PARTITION = { interventions: ['s2', 's3'].map((id) => `cut registry--${id} from ${FAULT_MS}ms`) }
/** Two instances can serve this traffic, but one cannot. */
const UNPROTECTED = {
  ...QUIET,
  servers: 3,
  lease: 2000,
  sweepInterval: 1000,
  serviceTime: 600,
  queue: 1,
  callTimeout: 2000,
}
const PROTECTED = { ...UNPROTECTED, selfPreservation: true }

const isEvicted = (now: RunInstant, node: string) => !listed(now).includes(node)
const lastCallMs = (now: RunInstant<RegistryTrace>) => (requestTimes(now, 's3').at(-1) ?? 0) / US_PER_MS
const countFailures = (now: RunInstant) => ({ failed: failedRequests(now) })

export const eviction: Walkthrough<RegistrySettings, RegistryTrace> = {
  id: 'silent-is-not-dead',
  title: { en: 'When should a registry evict an instance?', fr: 'Quand un registre doit-il évincer une instance ?' },
  minutes: 5,
  run: {
    variant: 'clientSide',
    parameters: UNPROTECTED,
    untilMs: 16_000,
    interventions: [`crash s3 at ${FAULT_MS}ms`],
  },
  shows: 'picture',
  steps: [
    {
      id: 'heartbeats',
      until: 2500,
      speed: 0.4,
      leadIn: {
        en: 'Three copies of a service, or instances, are listed in a registry. Watch the bar beside each entry.',
        fr: 'Un registre recense trois exemplaires d’un service, ou instances. Regardez la barre de chaque entrée.',
      },
      says: {
        en: 'The registry lists the running instances of a service. Each entry is valid for a limited time, its **lease**, shown by the bar. Every second, the instance sends a short message, a **heartbeat**, which renews the lease for 4 seconds.',
        fr: 'Le registre tient la liste des instances en marche. Chaque entrée a une durée de validité, son **bail** : c’est la barre qui se vide. Toutes les secondes, l’instance envoie un court message, le **heartbeat**, qui renouvelle le bail pour 4 secondes.',
      },
      short: {
        en: 'Each instance sends a **heartbeat** every second to renew its **lease**.',
        fr: 'Chaque seconde, chaque instance envoie un **heartbeat** pour renouveler son **bail**.',
      },
      hides: ['client', 'requests', 'failures', 's4'],
      holds: [(now) => listed(now).length === 3],
      advice: {
        en: 'The registry is modelled on Eureka. The lease is set to 2 s, but Eureka counts that duration twice, so it lasts 4 s. Real registries can be slower than their settings suggest.',
        fr: 'Le registre s’inspire d’Eureka. Le bail est réglé sur 2 s, mais Eureka compte cette durée deux fois, soit 4 s. Un vrai registre peut être plus lent que ses réglages ne le laissent croire.',
      },
    },
    {
      id: 'discovery',
      fromMs: 0,
      until: FAULT_MS - 50,
      speed: 0.35,
      leadIn: {
        en: 'A client wants to call the service. Watch what the registry sends it.',
        fr: 'Un client veut appeler le service. Regardez ce que le registre lui envoie.',
      },
      says: {
        en: 'The client fetches a copy of the list, and sends its requests to each listed instance in turn. Finding instances in this way, while the system is running, is **service discovery**.',
        fr: 'Le client récupère une copie de la liste, puis envoie ses requêtes à chaque instance à tour de rôle. Trouver ainsi les instances pendant l’exécution, c’est la **découverte de services**.',
      },
      short: {
        en: 'The client fetches the list, and calls each instance in turn.',
        fr: 'Le client récupère la liste et appelle chaque instance à tour de rôle.',
      },
      hides: ['failures', 's4'],
      question: {
        premise: {
          en: 'Three instances of a service renew their leases in a registry by sending heartbeats. A client fetches the list of instances every 2 s, and sends its requests to each one in turn. It relies on that list alone.',
          fr: 'Trois instances d’un service renouvellent leur bail auprès d’un registre en envoyant des heartbeats. Un client récupère la liste des instances toutes les 2 s, et envoie ses requêtes à chacune à tour de rôle. Il ne se fie qu’à cette liste.',
        },
        asks: {
          en: '@s3 is about to crash. When will the client stop sending it requests?',
          fr: '@s3 va planter. Quand le client cessera-t-il de lui envoyer des requêtes ?',
        },
        answers: [
          {
            says: { en: 'When a request to it fails', fr: 'Quand une requête vers elle échouera' },
            why: {
              en: 'This client does not keep track of failures. It trusts its list.',
              fr: 'Ce client ne tient pas compte des échecs. Il se fie à sa liste.',
            },
            right: (now) => lastCallMs(now) < EXPIRY_MS - 1000,
          },
          {
            says: { en: 'When its lease expires', fr: 'Quand son bail expirera' },
            why: {
              en: 'The lease is in the registry. The client only has a copy of the list, without the leases.',
              fr: 'Le bail se trouve dans le registre. Le client n’a qu’une copie de la liste, sans les baux.',
            },
            right: (now) => Math.abs(lastCallMs(now) - EXPIRY_MS) <= 1000,
          },
          {
            says: { en: 'Some time after its lease expires', fr: 'Quelque temps après l’expiration de son bail' },
            why: {
              en: 'The registry has to remove the entry, and then the client has to fetch the list again.',
              fr: 'Il faut que le registre retire l’entrée, puis que le client recharge la liste.',
            },
            right: (now) => lastCallMs(now) > EXPIRY_MS + 1000,
          },
        ],
      },
    },
    {
      id: 'eviction',
      until: 9950,
      speed: 0.8,
      leadIn: {
        en: 'Follow entry 3, first in the registry and then in the client’s cache.',
        fr: 'Suivez l’entrée 3, d’abord dans le registre, puis dans le cache du client.',
      },
      says: {
        en: 'The lease of @s3 expired, and the registry removed its entry. This is **eviction**. The client found out only when it next fetched the list. Until then, it sent one request in three to the dead instance, and {lost} were lost.',
        fr: 'Le bail de @s3 a expiré, et le registre a retiré son entrée : c’est l’**éviction**. Le client ne l’a appris qu’en rechargeant la liste. Jusque-là, il envoyait une requête sur trois à l’instance en panne, et {lost} ont été perdues.',
      },
      short: {
        en: 'The client calls the dead instance until it receives a list without it.',
        fr: 'Le client appelle l’instance en panne jusqu’à ce qu’il reçoive une liste où elle ne figure plus.',
      },
      numbers: (now) => ({ lost: failedRequests(now) }),
      hides: ['s4'],
      holds: [(now) => isEvicted(now, 's3') && !cached(now).includes('s3')],
      question: {
        premise: {
          en: 'A service registry lists three instances, which a client calls directly. Each instance renews its 4-second lease with a heartbeat every second. Self-preservation is off. In a first run, an instance crashed and was evicted.',
          fr: 'Un registre de services liste trois instances, qu’un client appelle directement. Chacune renouvelle son bail de 4 secondes par un heartbeat, chaque seconde. L’autopréservation est désactivée. Dans une première exécution, une instance a planté et a été évincée.',
        },
        asks: {
          en: 'Let’s start again. This time all three instances are healthy and keep serving the client, but two lose their link to the registry. What will it do?',
          fr: 'Recommençons. Cette fois, les trois instances sont saines et continuent de servir le client, mais deux perdent leur lien avec le registre. Que va-t-il faire ?',
        },
        answers: [
          {
            says: { en: 'Evict them', fr: 'Les évincer' },
            why: {
              en: 'To the registry, a cut link looks exactly like a crash.',
              fr: 'Pour le registre, rien ne distingue un lien coupé d’un crash.',
            },
            right: (now) => listed(now).length < 3,
          },
          {
            says: { en: 'Keep them', fr: 'Les garder' },
            why: {
              en: 'It cannot know that they are healthy. It only sees that their heartbeats have stopped.',
              fr: 'Il ne peut pas savoir qu’elles sont saines. Il voit seulement que leurs heartbeats ont cessé.',
            },
            right: (now) => listed(now).length === 3,
          },
        ],
      },
    },
    {
      id: 'cut-link',
      run: PARTITION,
      fromMs: FAULT_MS - 50,
      until: 8200,
      speed: 0.7,
      leadIn: {
        en: 'Two links to the registry are about to be cut. Watch the leases behind them.',
        fr: 'Deux liens vers le registre vont être coupés. Regardez les baux correspondants.',
      },
      says: {
        en: 'A **network partition** blocks the heartbeats of @s2 and @s3, so their leases expire. The registry evicts both, although they are healthy and are still serving requests.',
        fr: 'Une **partition réseau** bloque les heartbeats de @s2 et de @s3, dont les baux expirent. Le registre les évince toutes les deux, alors qu’elles sont saines et répondent toujours aux requêtes.',
      },
      short: {
        en: 'The registry cannot tell a cut link from a crash, so it evicts healthy instances.',
        fr: 'Le registre ne distingue pas un lien coupé d’un crash : il évince des instances saines.',
      },
      hides: ['s4'],
      holds: [(now) => listed(now).length === 1 && failedRequests(now) === 0],
    },
    {
      id: 'self-preservation',
      run: PARTITION,
      twin: { parameters: { selfPreservation: true } },
      until: 15_900,
      speed: 0.8,
      leadIn: {
        en: 'The same partition continues with two different registries. Compare where the requests go.',
        fr: 'La même partition se poursuit avec deux registres différents. Comparez la destination des requêtes.',
      },
      says: {
        en: 'After the evictions, the last instance is overloaded, and {failed} requests have failed. **Self-preservation** prevents this: when 15% or more of the heartbeats are missing, the registry suspects the network and keeps the expired entries. In that mode, no request fails.',
        fr: 'Après les évictions, la dernière instance est surchargée, et {failed} requêtes ont échoué. L’**autopréservation** évite cela : s’il manque au moins 15 % des heartbeats, le registre soupçonne le réseau et garde les entrées expirées. Avec ce mode, aucune requête n’échoue.',
      },
      short: {
        en: 'When many heartbeats stop together, it is safer to suspend evictions.',
        fr: 'Quand beaucoup de heartbeats cessent en même temps, mieux vaut suspendre les évictions.',
      },
      numbers: countFailures,
      hides: ['s4'],
      holds: [
        (now) => listed(now).length === 1 && failedRequests(now) > 1,
        ({ twin }) => twin !== undefined && listed(twin).length === 3 && failedRequests(twin) === 0,
      ],
      question: {
        premise: {
          en: 'A registry lists three instances, which renew their leases with heartbeats. It normally evicts an instance whose lease expires. With self-preservation, it evicts none while 15% or more of the expected heartbeats are missing. That has just protected two instances during a network partition.',
          fr: 'Un registre liste trois instances, qui renouvellent leur bail par des heartbeats. Il évince normalement celle dont le bail expire. Avec l’autopréservation, il n’en évince aucune tant qu’il manque au moins 15 % des heartbeats attendus. Cela vient de protéger deux instances pendant une partition réseau.',
        },
        asks: {
          en: 'We keep self-preservation on and repair the network. This time, @s3 really does crash. When will it be evicted?',
          fr: 'Gardons l’autopréservation et réparons le réseau. Cette fois, @s3 plante vraiment. Quand sera-t-elle évincée ?',
        },
        answers: [
          {
            says: { en: 'When its lease expires', fr: 'À l’expiration de son bail' },
            why: {
              en: 'That would be true with seven instances or more, where one is less than 15% of the total.',
              fr: 'Ce serait vrai à partir de sept instances, car une seule représente alors moins de 15 % du total.',
            },
            right: (now) => isEvicted(now, 's3'),
          },
          {
            says: { en: 'Never', fr: 'Jamais' },
            why: {
              en: 'Each instance sends a third of the heartbeats, so losing one is enough to trigger self-preservation.',
              fr: 'Chaque instance envoie un tiers des heartbeats : il suffit d’en perdre une pour déclencher l’autopréservation.',
            },
            right: (now) => !isEvicted(now, 's3'),
          },
        ],
      },
    },
    {
      id: 'dead-instance-kept',
      run: { parameters: PROTECTED },
      fromMs: FAULT_MS - 50,
      until: 12_000,
      speed: 1,
      leadIn: {
        en: '@s3 is about to crash, with self-preservation on. Watch its entry in the registry.',
        fr: '@s3 va planter, et l’autopréservation est activée. Regardez son entrée dans le registre.',
      },
      says: {
        en: 'With three instances, one crash is enough to trigger self-preservation. @s3 stays on the list although its lease has expired, so {failed} requests have already failed. The registry would rather keep **stale data** than evict healthy instances.',
        fr: 'Avec trois instances, un seul crash suffit à déclencher l’autopréservation. @s3 reste dans la liste bien que son bail ait expiré, ce qui a déjà fait échouer {failed} requêtes. Le registre préfère garder une **donnée obsolète** plutôt que d’évincer des instances saines.',
      },
      short: {
        en: 'Self-preservation has a price: a dead instance stays on the list.',
        fr: 'L’autopréservation a un prix : une instance en panne reste dans la liste.',
      },
      numbers: countFailures,
      hides: ['s4'],
      holds: [(now) => !isEvicted(now, 's3')],
      question: {
        premise: {
          en: 'A registry lists three instances of a service. A client uses client-side discovery: it asks the registry for that list every 2 s, and sends its requests to the instances of the latest list that it has received.',
          fr: 'Un registre liste trois instances d’un service. Un client pratique la découverte côté client : il demande cette liste au registre toutes les 2 s, et envoie ses requêtes aux instances de la dernière liste reçue.',
        },
        asks: {
          en: 'Finally, suppose every instance is healthy but the registry itself crashes. How many requests will fail?',
          fr: 'Supposons enfin que toutes les instances soient saines, mais que le registre lui-même plante. Combien de requêtes vont échouer ?',
        },
        answers: [
          {
            says: { en: 'None', fr: 'Aucune' },
            why: {
              en: 'The client has cached the list, and its requests go straight to the instances.',
              fr: 'Le client a la liste en cache, et ses requêtes vont directement aux instances.',
            },
            right: (now) => failedRequests(now) === 0,
          },
          {
            says: { en: 'All of them', fr: 'Toutes' },
            why: {
              en: 'That would happen if the client queried the registry before every request.',
              fr: 'Ce serait le cas si le client interrogeait le registre avant chaque requête.',
            },
            right: (now) => failedRequests(now) > 15,
          },
          {
            says: {
              en: 'All those after the next refresh of the list',
              fr: 'Toutes, à partir du prochain rechargement de la liste',
            },
            why: {
              en: 'When a refresh gets no response, the client keeps the list that it has.',
              fr: 'Quand un rechargement reste sans réponse, le client garde la liste qu’il a déjà.',
            },
            right: (now) => failedRequests(now) > 0 && failedRequests(now) <= 15,
          },
        ],
      },
    },
    {
      id: 'client-cache',
      run: {
        parameters: PROTECTED,
        interventions: [`crash registry at ${FAULT_MS}ms`, `do s4 join at ${FAULT_MS + 2000}ms`],
      },
      fromMs: FAULT_MS - 50,
      until: FAULT_MS + 6500,
      speed: 0.7,
      leadIn: {
        en: 'The registry is about to crash, and then a fourth instance will start. Watch the requests.',
        fr: 'Le registre va planter, puis une quatrième instance va démarrer. Suivez les requêtes.',
      },
      says: {
        en: 'The registry is down, but no request fails, thanks to the **client-side cache**. However, the cache can no longer be refreshed. @s4 has just started, and it receives no requests because the client cannot discover it.',
        fr: 'Le registre est en panne, mais grâce au **cache côté client**, aucune requête n’échoue. En revanche, ce cache ne peut plus être rafraîchi. @s4 vient de démarrer et ne reçoit aucune requête, car le client ne peut pas la découvrir.',
      },
      short: {
        en: 'The cache keeps requests flowing, but new instances are not discovered.',
        fr: 'Grâce au cache, les requêtes aboutissent, mais les nouvelles instances restent inconnues.',
      },
      holds: [(now) => now.nodes.s4?.state === 'idle' && !cached(now).includes('s4')],
    },
  ],
  limits: {
    en: 'A registry should evict an instance when its lease expires, unless so many instances are silent that the network is the likelier cause. Either way, the list can be out of date, so callers need a **timeout** and a **retry** on another instance.',
    fr: 'Un registre doit évincer une instance quand son bail expire, sauf s’il manque tellement de heartbeats qu’une panne du réseau est plus probable. Dans tous les cas, la liste peut être obsolète : les appelants doivent prévoir un **timeout** et un **retry** sur une autre instance.',
  },
}
