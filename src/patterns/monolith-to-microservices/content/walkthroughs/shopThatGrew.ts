// A story about what each step from a monolith to microservices gains, and what it costs.

import type { Instant, Question, Step, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { serverFields } from '../../../../pattern-parts/roles/server.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import type { ShopSettings } from '../../parameters.ts'

const served = ({ metrics }: Instant): number => Number(metrics.servedLastSecond)
const latencyMs = ({ metrics }: Instant): number => Number(metrics.lastLatencyMs)
const queueLength = ({ nodes }: Instant, node: string): number => Number(serverFields.of(nodes[node]).queue)

const numbers: NonNullable<Step['numbers']> = ({ metrics }) => ({
  requested: Number(metrics.askedLastSecond),
  served: Number(metrics.servedLastSecond),
  processes: Number(metrics.programs),
  ms: Math.round(Number(metrics.lastLatencyMs)),
  seconds: Math.round(Number(metrics.lastLatencyMs) / 100) / 10,
})

/** How long a step takes to play, in wall-clock seconds. */
const STEP_S = 8

/** A step that plays one architecture under steady traffic. */
function playVariant(
  variant: string,
  requestRate: number,
  untilMs: number,
  fromMs = 0,
): Omit<Step<ShopSettings>, 'id' | 'leadIn' | 'says' | 'short'> {
  const run = { variant, parameters: { requestRate, arrivals: 'regular' }, untilMs } as const
  return { run, fromMs, until: untilMs, speed: (untilMs - fromMs) / 1000 / STEP_S, shows: 'picture', numbers }
}

function throughputAnswer(count: number, why: LocalizedText): Question['answers'][number] {
  return {
    says: { en: `${count} pages per second`, fr: `${count} pages par seconde` },
    why,
    right: (now) => served(now) === count,
  }
}

export const shopThatGrew: Walkthrough<ShopSettings> = {
  id: 'shop-that-grew',
  title: { en: 'The shop that grew', fr: 'La boutique qui a grandi' },
  minutes: 6,
  run: { variant: 'monolith', untilMs: 2000, interventions: [] },
  steps: [
    {
      id: 'monolith',
      ...playVariant('monolith', 20, 2020, 1840),
      leadIn: {
        en: 'Each blue dot is a request for a page of an online shop. Follow one, in slow motion.',
        fr: 'Chaque point bleu est une requête pour une page d’une boutique en ligne. Suivez-en une, au ralenti.',
      },
      says: {
        en: 'This shop is a **monolith**: one process does everything. Each page spends 10 ms in the user module, the short bar, and 40 ms in the product module. The shop can thus serve {served} pages per second: its **throughput**. With the network, a user waits {ms} ms: the **latency**.',
        fr: 'Cette boutique est un **monolithe** : un seul processus fait tout. Chaque page passe 10 ms dans le module utilisateurs, la barre courte, puis 40 ms dans le module produits. La boutique sert donc au plus {served} pages par seconde : c’est son **débit**. Réseau compris, on attend une page {ms} ms : c’est la **latence**.',
      },
      short: {
        en: 'The **monolith** serves {served} pages per second, with a **latency** of {ms} ms.',
        fr: 'Le **monolithe** sert {served} pages par seconde, avec une **latence** de {ms} ms.',
      },
      holds: [(now) => served(now) === 20],
    },
    {
      id: 'overload',
      ...playVariant('monolith', 24, 10_000),
      leadIn: {
        en: 'The shop becomes more popular. Watch the queue in front of the monolith.',
        fr: 'La boutique a de plus en plus de succès. Regardez la file devant le monolithe.',
      },
      says: {
        en: 'Traffic grows to {requested} requests per second, but the monolith still serves only {served}. The rest wait in its queue, so the latency has already reached {seconds} s.',
        fr: 'Le trafic monte à {requested} requêtes par seconde, mais le monolithe n’en sert toujours que {served}. Les autres attendent dans sa file, si bien que la latence atteint déjà {seconds} s.',
      },
      short: {
        en: 'Requests arrive faster than the monolith can serve them, so its queue keeps growing.',
        fr: 'Les requêtes arrivent plus vite que le monolithe ne les traite, et sa file s’allonge.',
      },
      holds: [(now) => queueLength(now, 'shop') > 35],
      advice: {
        en: 'Most people answer 40, because there are twice as many machines. Afterwards, ask what the user service is doing most of the time.',
        fr: 'La plupart répondent 40, puisqu’il y a deux fois plus de machines. Demandez ensuite ce que fait le service utilisateurs la plupart du temps.',
      },
      question: {
        premise: {
          en: 'A shop runs as a monolith. Each page needs 10 ms in the user module and 40 ms in the product module. A machine works on one page at a time, so the shop can serve 20 pages per second.',
          fr: 'Une boutique est un monolithe. Chaque page passe 10 ms dans le module utilisateurs et 40 ms dans le module produits. Une machine traite une page à la fois : la boutique peut donc servir 20 pages par seconde.',
        },
        asks: {
          en: 'Suppose we split the monolith into a user service and a product service, each on its own machine. What is the maximum throughput?',
          fr: 'Découpons le monolithe en un service utilisateurs et un service produits, chacun sur sa machine. Quel est le débit maximal ?',
        },
        answers: [
          throughputAnswer(40, {
            en: 'That would require the work to be split into two equal halves.',
            fr: 'Il faudrait pour cela que le travail se partage en deux moitiés égales.',
          }),
          throughputAnswer(30, {
            en: 'The user service has spare capacity, but it cannot do the product service’s work.',
            fr: 'Le service utilisateurs a de la marge, mais il ne peut pas faire le travail du service produits.',
          }),
          throughputAnswer(25, {
            en: 'The product service still spends 40 ms on each page, and 1,000 ÷ 40 = 25.',
            fr: 'Le service produits consacre toujours 40 ms à chaque page, et 1000 ÷ 40 = 25.',
          }),
        ],
      },
    },
    {
      id: 'bottleneck',
      ...playVariant('services', 40, 3000),
      leadIn: {
        en: 'Each module now has its own machine, and 40 requests arrive per second. Compare the two queues.',
        fr: 'Chaque module a désormais sa machine, et 40 requêtes arrivent par seconde. Comparez les deux files.',
      },
      says: {
        en: 'The shop now consists of two **microservices** behind a gateway, yet it serves only {served} pages per second. Every page still needs 40 ms from the product service, so requests queue up there. That service is the **bottleneck**.',
        fr: 'La boutique se compose maintenant de deux **microservices** derrière une passerelle, mais ne sert que {served} pages par seconde. Chaque page occupe toujours le service produits pendant 40 ms, et les requêtes s’y accumulent : c’est le **goulot d’étranglement**.',
      },
      short: {
        en: 'Two **microservices** serve only {served} pages per second: one of them is the **bottleneck**.',
        fr: 'Deux **microservices** ne servent que {served} pages par seconde : l’un d’eux est le **goulot d’étranglement**.',
      },
      holds: [(now) => queueLength(now, 'products') > 30 && queueLength(now, 'users') === 0],
      question: {
        premise: {
          en: 'Each page of a shop needs 10 ms from a user service and 40 ms from a product service. Each service has one instance, which handles one request at a time. The shop serves at most {served} pages per second.',
          fr: 'Chaque page d’une boutique occupe un service utilisateurs pendant 10 ms, et un service produits pendant 40 ms. Chaque service a une seule instance, qui traite une requête à la fois. La boutique sert au plus {served} pages par seconde.',
        },
        asks: {
          en: 'Suppose we run five copies, or replicas, of the product service, and share the requests among them. What is the maximum throughput now?',
          fr: 'Lançons cinq copies, ou réplicas, du service produits, qui se partagent les requêtes. Quel est maintenant le débit maximal ?',
        },
        answers: [
          throughputAnswer(100, {
            en: 'Every page also needs 10 ms from the user service, which has only one instance.',
            fr: 'Chaque page occupe aussi pendant 10 ms le service utilisateurs, qui n’a qu’une instance.',
          }),
          throughputAnswer(125, {
            en: 'The replicas could handle that, but the user service cannot keep up.',
            fr: 'Les réplicas en seraient capables, mais le service utilisateurs ne suit pas.',
          }),
        ],
      },
    },
    {
      id: 'horizontal-scaling',
      ...playVariant('copies', 125, 1800),
      hides: ['latency'],
      leadIn: {
        en: 'Five replicas share the product module’s work, and traffic grows again. See whether a queue forms.',
        fr: 'Cinq réplicas se partagent le travail du module produits, et le trafic augmente encore. Une file se forme-t-elle ?',
      },
      says: {
        en: 'Adding replicas is called **horizontal scaling**. It raises the throughput to {served} pages per second, but we now have {processes} processes to operate. The replicas have spare capacity, because the bottleneck has moved to the user service.',
        fr: 'Quand on ajoute ainsi des réplicas, on parle de **scalabilité horizontale**. Le débit monte à {served} pages par seconde, mais il y a désormais {processes} processus à exploiter. Les réplicas ont de la marge, car le goulot s’est déplacé vers le service utilisateurs.',
      },
      short: {
        en: 'With **horizontal scaling**, we reach {served} pages per second and the bottleneck moves.',
        fr: 'La **scalabilité horizontale** porte le débit à {served} pages par seconde et déplace le goulot.',
      },
      holds: [(now) => queueLength(now, 'users') > 30 && queueLength(now, 'p1') === 0],
      question: {
        premise: {
          en: 'A shop’s monolith has been split into a user service and a product service, on separate machines behind a gateway. Each page calls one and then the other, and needs the same 50 ms of work as in the monolith.',
          fr: 'Le monolithe d’une boutique a été découpé en un service utilisateurs et un service produits, sur des machines distinctes, derrière une passerelle. Chaque page appelle l’un puis l’autre, et demande toujours 50 ms de travail.',
        },
        asks: {
          en: 'On a quiet day, no request waits in a queue. The monolith then served a page in 60 ms. How long do two microservices take?',
          fr: 'Un jour calme, aucune requête n’attend dans une file. Le monolithe servait alors une page en 60 ms. Combien de temps mettent deux microservices ?',
        },
        answers: [
          {
            says: { en: 'Less than 60 ms', fr: 'Moins de 60 ms' },
            why: {
              en: 'There are two machines, but the gateway calls one after the other, so they never work on the same page together.',
              fr: 'Il y a deux machines, mais la passerelle les appelle l’une après l’autre : elles ne travaillent jamais ensemble sur une page.',
            },
            right: (now) => latencyMs(now) < 60,
          },
          {
            says: { en: 'More than 60 ms', fr: 'Plus de 60 ms' },
            why: {
              en: 'The work is the same, and each extra message adds 5 ms.',
              fr: 'Le travail est le même, et chaque message supplémentaire ajoute 5 ms.',
            },
            right: (now) => latencyMs(now) > 60,
          },
          {
            says: { en: 'Still 60 ms', fr: 'Toujours 60 ms' },
            why: {
              en: 'The work is the same, but the modules can no longer call each other without the network.',
              fr: 'Le travail est le même, mais on ne passe plus d’un module à l’autre sans traverser le réseau.',
            },
            right: (now) => latencyMs(now) === 60,
          },
        ],
      },
    },
    {
      id: 'network-latency',
      ...playVariant('services', 10, 1990, 1890),
      twin: { variant: 'monolith' },
      hides: ['throughput'],
      leadIn: {
        en: 'The same request goes to both shops, in slow motion. Count its trips over the network.',
        fr: 'La même requête part vers les deux boutiques, au ralenti. Comptez ses trajets sur le réseau.',
      },
      says: {
        en: 'The latency is {ms} ms, compared with 60 ms for the monolith. What used to be function calls are now requests over the network, so each page needs six messages instead of two.',
        fr: 'La latence est de {ms} ms, contre 60 ms pour le monolithe. Les simples appels de fonction sont devenus des requêtes sur le réseau : chaque page demande six messages au lieu de deux.',
      },
      short: {
        en: 'Network calls make each page slower: {ms} ms instead of the monolith’s 60 ms.',
        fr: 'Les appels réseau ralentissent chaque page : {ms} ms, contre 60 ms pour le monolithe.',
      },
      holds: [(now) => latencyMs(now) === 80 && now.twin?.metrics.lastLatencyMs === 60],
    },
    {
      id: 'cache',
      ...playVariant('cache', 500, 1600),
      hides: ['worstLatency'],
      leadIn: {
        en: 'Back to the replicas, with a cache in front. Compare the traffic before and after the cache.',
        fr: 'Revenons aux réplicas, précédés d’un cache. Comparez le trafic avant et après le cache.',
      },
      says: {
        en: 'Four requests out of five are for the same public page, so a cache can answer them. Each answer from the cache is called a hit. Only the remaining requests reach the services, so the shop now serves {served} pages per second. The drawback is that a cached page may be up to a minute old.',
        fr: 'Quatre requêtes sur cinq visent la même page publique : un cache peut donc y répondre. Chaque réponse du cache s’appelle un « hit ». Seules les autres requêtes atteignent les services, si bien que la boutique sert maintenant {served} pages par seconde. En contrepartie, une page en cache peut avoir jusqu’à une minute de retard.',
      },
      short: {
        en: 'A cache answers 80% of requests, so the shop serves {served} pages per second.',
        fr: 'Un cache répond à 80 % des requêtes : la boutique sert {served} pages par seconde.',
      },
      holds: [(now) => served(now) === 500 && now.metrics.failed === 0],
      question: {
        premise: {
          en: 'A shop’s monolith could serve 20 pages per second. It was split into microservices, and a cache was then put in front of them. Four requests out of five are for the same public page, which the cache serves almost instantly.',
          fr: 'Le monolithe d’une boutique pouvait servir 20 pages par seconde. On l’a découpé en microservices, puis on a placé un cache devant eux. Quatre requêtes sur cinq visent la même page publique, que le cache sert presque instantanément.',
        },
        asks: {
          en: 'Suppose we had kept the monolith and added only this cache. What would the maximum throughput be?',
          fr: 'Et si nous avions gardé le monolithe en lui ajoutant seulement ce cache ? Quel serait le débit maximal ?',
        },
        answers: [
          throughputAnswer(36, {
            en: 'The cache does not add 80% to the capacity. It removes 80% of the work.',
            fr: 'Le cache n’augmente pas la capacité de 80 % : il supprime 80 % du travail.',
          }),
          throughputAnswer(50, {
            en: 'At that rate, the monolith would be idle half the time.',
            fr: 'À ce rythme, le monolithe serait inactif la moitié du temps.',
          }),
          throughputAnswer(100, {
            en: 'Only one request in five reaches the monolith, which can serve 20 per second.',
            fr: 'Une requête sur cinq seulement atteint le monolithe, qui peut en servir 20 par seconde.',
          }),
        ],
      },
    },
    {
      id: 'monolith-with-cache',
      ...playVariant('cachedMonolith', 100, 2000),
      hides: ['worstLatency'],
      leadIn: {
        en: 'Here is the original monolith, behind the same cache. Watch the number of pages per second.',
        fr: 'Voici le monolithe d’origine, derrière le même cache. Regardez le nombre de pages par seconde.',
      },
      says: {
        en: 'With a cache, the monolith serves {served} pages per second using only {processes} processes. The replicated microservices needed 8 processes to reach the same throughput. Throughput comes from relieving the bottleneck, not from splitting the application.',
        fr: 'Avec un cache, le monolithe sert {served} pages par seconde avec {processes} processus seulement. C’est autant que les microservices répliqués, qui nécessitaient 8 processus. On gagne du débit en soulageant le goulot, pas en découpant l’application.',
      },
      short: {
        en: 'A monolith with a cache also serves {served} pages per second, using only {processes} processes.',
        fr: 'Un monolithe avec cache sert lui aussi {served} pages par seconde, avec {processes} processus seulement.',
      },
      holds: [({ nodes, metrics }) => nodes.shop?.state === 'saturated' && metrics.failed === 0],
    },
  ],
  limits: {
    en: 'Microservices are not faster than a monolith. Their advantage is that each team can deploy its service independently. If the services share one database, it soon becomes the bottleneck. Migrate gradually, with a **canary release**: the gateway sends a small, fixed group of users to the new services first.',
    fr: 'Les microservices ne sont pas plus rapides qu’un monolithe. Leur intérêt est que chaque équipe déploie son service sans attendre les autres. Si les services partagent une base de données, elle devient vite le goulot. Migrez progressivement, par un **déploiement canari** : la passerelle n’envoie d’abord aux nouveaux services qu’un petit groupe d’utilisateurs, toujours le même.',
  },
}
