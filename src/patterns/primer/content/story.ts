// The primer's story. A ticket shop outgrows its only server, and each machine that it adds brings a new way to fail.
import type { Instant, Walkthrough, WalkthroughRun } from '../../../pattern-api/walkthrough.ts'
import { serverFields } from '../../../pattern-parts/roles/server.ts'
import type { PrimerSettings } from '../parameters.ts'
import { balancerFields } from '../protocol/balancer.ts'
import { databaseFields } from '../protocol/database.ts'
import type { PrimerTrace } from '../protocol/trace.ts'
import { PURCHASES, RUSH } from './situations.ts'

type Now = Instant<PrimerTrace>
type Run = WalkthroughRun<PrimerSettings>

const ONE_REQUEST: Partial<Run> = { parameters: { requestRate: 0 }, interventions: ['ask client browse at 10ms'] }

const THREE_SERVERS: Partial<Run> = { variant: 'balanced', interventions: ['crash s2 at 900ms'] }

const FIRST_SALES = [
  'ask client buy at 10ms',
  'ask client buy at 520ms',
  'drop 100% on balancer->client from 900ms to 1s',
]

const WITH_DATABASE: Partial<Run> = { variant: 'database', parameters: PURCHASES, interventions: FIRST_SALES }

/** It repeats the first sales, so that the same two tickets are left when the replica appears. */
const WITH_REPLICA: Partial<Run> = {
  variant: 'replicated',
  parameters: PURCHASES,
  interventions: [
    ...FIRST_SALES,
    'ask client buy at 1810ms',
    'ask client browse at 2300ms',
    'partition db | replica at 2820ms',
    'ask client buy at 2860ms',
    'ask client browse at 3350ms',
  ],
}

const completionsOf = ({ trace }: Now) => [...trace].filter((event) => event.type === 'operation.completed')
const failures = (now: Now) => completionsOf(now).filter(({ outcome }) => outcome !== 'ok').length
const lastStock = (now: Now) => completionsOf(now).at(-1)?.value
const queueAt = ({ nodes }: Now, server: string) => serverFields.of(nodes[server]).queue ?? Number.NaN
const ticketsAt = ({ nodes }: Now, store: string) => databaseFields.of(nodes[store]).left

/** True if the latest `count` requests all succeeded, or else all failed. */
function endsWith(now: Now, count: number, result: 'successes' | 'failures'): boolean {
  const latest = completionsOf(now).slice(-count)
  return latest.length === count && latest.every(({ outcome }) => (outcome === 'ok') === (result === 'successes'))
}

export const story: Walkthrough<PrimerSettings, PrimerTrace> = {
  id: 'one-server-or-many',
  title: { en: 'Why use more than one server?', fr: 'Pourquoi utiliser plusieurs serveurs ?' },
  minutes: 5,
  run: { variant: 'single', parameters: RUSH, untilMs: 5000, interventions: ['crash s1 at 1100ms'] },
  shows: 'picture',
  steps: [
    {
      id: 'client-server',
      run: ONE_REQUEST,
      until: 280,
      speed: 0.06,
      leadIn: {
        en: 'You sell concert tickets online, and your first customer opens the site. Follow the blue dot.',
        fr: 'Vous vendez des billets de concert en ligne, et votre premier visiteur ouvre le site. Suivez le point bleu.',
      },
      says: {
        en: 'The customer’s browser, the client, sends a request. Your server works on it, then sends back a response, the green square. Most of the web follows this **client–server** model.',
        fr: 'Le navigateur du visiteur, appelé client, envoie une requête. Votre serveur la traite, puis renvoie une réponse : le carré vert. L’essentiel du web suit ce modèle **client-serveur**.',
      },
      short: {
        en: 'A client sends a request, and the server sends back a response.',
        fr: 'Un client envoie une requête, et le serveur renvoie une réponse.',
      },
      hides: ['queue'],
      holds: [(now) => endsWith(now, 1, 'successes')],
    },
    {
      id: 'overload',
      fromMs: 0,
      until: 1050,
      speed: 0.125,
      leadIn: {
        en: 'A famous band announces a concert, and the crowd arrives. Watch the space in front of the server.',
        fr: 'Un groupe célèbre annonce un concert, et la foule arrive. Regardez ce qui se passe devant le serveur.',
      },
      says: {
        en: 'The server can handle 10 requests per second, but it receives 18. The extra requests wait in a queue, which keeps growing. Each client waits longer than the one before: the **latency** is rising.',
        fr: 'Le serveur peut traiter 10 requêtes par seconde, mais il en reçoit 18. Celles en trop patientent dans une file qui ne cesse de s’allonger. Chaque client attend plus que le précédent : la **latence** augmente.',
      },
      short: {
        en: 'Requests arrive faster than the server can handle them, so they queue up.',
        fr: 'Les requêtes arrivent plus vite que le serveur ne les traite : elles s’accumulent.',
      },
      holds: [(now) => queueAt(now, 's1') >= 6, (now) => failures(now) === 0],
    },
    {
      id: 'single-point-of-failure',
      until: 2150,
      speed: 0.16,
      readerCrash: {
        node: 's1',
        label: { en: 'Crash the server', fr: 'Faire planter le serveur' },
        prompt: {
          en: 'It can get worse. Click or tap the server to crash it.',
          fr: 'Il y a pire. Cliquez ou appuyez sur le serveur pour le faire planter.',
        },
      },
      leadIn: {
        en: 'Sooner or later, every machine breaks down. Watch what the clients get.',
        fr: 'Tôt ou tard, toute machine tombe en panne. Regardez ce que reçoivent les clients.',
      },
      says: {
        en: 'The server has crashed, and its queue is lost. Each red cross is a request that got no response. When one machine can take the whole service down, it is a **single point of failure**.',
        fr: 'Le serveur a planté, et sa file est perdue. Chaque croix rouge est une requête restée sans réponse. Une machine dont la panne arrête tout le service est un **point de défaillance unique**.',
      },
      short: {
        en: 'The only server crashes. It was a **single point of failure**.',
        fr: 'L’unique serveur plante : c’était un **point de défaillance unique**.',
      },
      holds: [({ nodes }) => nodes.s1?.status === 'crashed', (now) => endsWith(now, 8, 'failures')],
    },
    {
      id: 'horizontal-scaling',
      run: THREE_SERVERS,
      fromMs: 0,
      until: 850,
      speed: 0.125,
      leadIn: {
        en: 'Let’s try again with the same crowd and three servers. Watch where each request goes.',
        fr: 'Recommençons avec la même foule et trois serveurs. Regardez où va chaque requête.',
      },
      says: {
        en: 'A **load balancer** hands the requests to each server in turn, and the queues stay empty. Adding machines to handle more load is **horizontal scaling**. Machines that work together by exchanging messages form a **distributed system**.',
        fr: 'Un **load balancer** (répartiteur de charge) confie les requêtes aux serveurs à tour de rôle, et les files restent vides. Ajouter des machines pour absorber la charge, c’est la **scalabilité horizontale**. Des machines qui coopèrent par messages forment un **système distribué**.',
      },
      short: {
        en: 'Three servers share the load. They are now a **distributed system**.',
        fr: 'Trois serveurs se partagent la charge : ils forment un **système distribué**.',
      },
      holds: [(now) => ['s1', 's2', 's3'].every((id) => queueAt(now, id) === 0), (now) => failures(now) === 0],
      advice: {
        en: 'Many students expect the clients to notice nothing. Ask them how the load balancer finds out about the crash.',
        fr: 'Beaucoup d’étudiants pensent que les clients ne remarqueront rien. Demandez-leur comment le load balancer apprend la panne.',
      },
      question: {
        premise: {
          en: 'A load balancer hands a crowd’s requests to three servers in turn. It waits 0.4 s for each response. No request is ever sent a second time.',
          fr: 'Un load balancer confie les requêtes d’une foule à trois serveurs, à tour de rôle. Il attend chaque réponse pendant 0,4 s. Aucune requête n’est jamais renvoyée.',
        },
        asks: {
          en: 'Two servers would be enough for this crowd, and the load balancer gives up on a server that leaves a request unanswered. If one of the three crashes, what do the clients notice?',
          fr: 'Deux serveurs suffiraient pour cette foule, et le load balancer écarte un serveur qui laisse une requête sans réponse. Si l’un des trois plante, que remarquent les clients ?',
        },
        answers: [
          {
            says: { en: 'Nothing at all', fr: 'Rien du tout' },
            why: {
              en: 'A crashed server cannot warn the load balancer, which keeps sending it requests for a while.',
              fr: 'Un serveur qui plante ne peut pas prévenir le load balancer, qui continue un moment de lui envoyer des requêtes.',
            },
            right: (now) => failures(now) === 0,
          },
          {
            says: { en: 'A few requests fail', fr: 'Quelques requêtes échouent' },
            why: {
              en: 'The crashed server gets its turn until the load balancer notices its silence.',
              fr: 'Le serveur en panne garde son tour jusqu’à ce que le load balancer remarque son silence.',
            },
            right: (now) => failures(now) > 0 && endsWith(now, 3, 'successes'),
          },
          {
            says: { en: 'One request in three fails from then on', fr: 'Une requête sur trois échoue désormais' },
            why: {
              en: 'The load balancer stops using a server that does not respond.',
              fr: 'Le load balancer cesse d’utiliser un serveur qui ne répond pas.',
            },
            right: (now) => !endsWith(now, 3, 'successes'),
          },
        ],
      },
    },
    {
      id: 'partial-failure',
      formerIds: ['false-positive'],
      run: THREE_SERVERS,
      until: 2050,
      speed: 0.13,
      leadIn: {
        en: '@s2 is about to crash. Watch the requests that are sent to it.',
        fr: 'Le @s2 va planter. Regardez les requêtes qui lui sont envoyées.',
      },
      says: {
        en: 'This is a **partial failure**: {lost} requests failed, but the shop stayed open. The load balancer never saw the crash. It only waited for a fixed time, a **timeout**, then gave up on @s2. A server that was merely slow would have looked the same.',
        fr: 'C’est une **panne partielle** : {lost} requêtes ont échoué, mais le site reste ouvert. Le load balancer n’a pas vu le crash. Il a seulement attendu un délai fixé, le **timeout**, avant d’écarter le @s2. Un serveur simplement lent aurait subi le même sort.',
      },
      short: {
        en: 'In this **partial failure**, {lost} requests fail before the other servers take over.',
        fr: 'Lors de cette **panne partielle**, {lost} requêtes échouent, puis les autres serveurs prennent le relais.',
      },
      numbers: (now) => ({ lost: failures(now) }),
      holds: [({ nodes }) => balancerFields.of(nodes.balancer).removed?.join() === 's2', (now) => failures(now) > 1],
    },
    {
      id: 'shared-database',
      run: WITH_DATABASE,
      fromMs: 0,
      until: 510,
      speed: 0.075,
      leadIn: {
        en: 'The server is repaired, and five tickets go on sale. Follow one purchase, there and back.',
        fr: 'Le serveur est réparé, et cinq billets sont mis en vente. Suivez un achat, à l’aller et au retour.',
      },
      says: {
        en: 'If each server had its own list of tickets, two of them could sell the same seat. So they share one database. It hands out ticket 1, which travels back to the client in the response.',
        fr: 'Si chaque serveur avait sa propre liste de billets, deux d’entre eux pourraient vendre la même place. Ils partagent donc une base de données. Elle délivre le billet 1, que la réponse rapporte au client.',
      },
      short: {
        en: 'The servers share one database, so that no seat is sold twice.',
        fr: 'Les serveurs partagent une base de données, pour qu’aucune place ne soit vendue deux fois.',
      },
      hides: ['queue', 'timeout'],
      holds: [(now) => lastStock(now)?.ticket === 1 && ticketsAt(now, 'db') === 4],
      question: {
        premise: {
          en: 'The servers of a ticket shop share one database, which has four tickets left. A purchase request says only “buy a ticket”, and carries no identifier.',
          fr: 'Les serveurs d’une billetterie partagent une base de données, où il reste quatre billets. Une requête d’achat dit seulement « acheter un billet », et ne porte aucun identifiant.',
        },
        asks: {
          en: 'During the next purchase, the network loses the response. The client waits, then sends its request again. How many of the four tickets will be left?',
          fr: 'Lors de l’achat suivant, le réseau perd la réponse. Le client attend, puis renvoie sa requête. Sur les quatre billets, combien en restera-t-il ?',
        },
        answers: [
          {
            says: { en: 'Two', fr: 'Deux' },
            why: {
              en: 'The database receives two requests, and sells a ticket for each.',
              fr: 'La base reçoit deux requêtes, et vend un billet pour chacune.',
            },
            right: (now) => ticketsAt(now, 'db') === 2,
          },
          {
            says: { en: 'Three', fr: 'Trois' },
            why: {
              en: 'The database would have to recognize the repeated request, and this one does not check.',
              fr: 'Il faudrait que la base reconnaisse la requête répétée, or celle-ci ne vérifie rien.',
            },
            right: (now) => ticketsAt(now, 'db') === 3,
          },
          {
            says: { en: 'Still four', fr: 'Toujours quatre' },
            why: {
              en: 'Losing a response does not cancel the sale.',
              fr: 'La perte d’une réponse n’annule pas la vente.',
            },
            right: (now) => ticketsAt(now, 'db') === 4,
          },
        ],
      },
    },
    {
      id: 'lost-response',
      run: WITH_DATABASE,
      until: 1710,
      speed: 0.13,
      leadIn: {
        en: 'Follow ticket 2. The ring shows how much longer the client will wait.',
        fr: 'Suivez le billet 2. L’anneau indique combien de temps le client attendra encore.',
      },
      says: {
        en: 'Ticket 2 was sold, then lost on the way. The client saw only silence, and could not tell a lost message from a slow or crashed server. Its **retry** bought ticket 3 as well, so the customer pays twice.',
        fr: 'Le billet 2 a été vendu, puis perdu en route. Face au silence, le client ne peut pas distinguer un message perdu d’un serveur lent ou en panne. Sa **nouvelle tentative** a acheté le billet 3 : le visiteur paie deux fois.',
      },
      short: {
        en: 'Only the response was lost, so the **retry** buys a second ticket.',
        fr: 'Seule la réponse s’était perdue : la **nouvelle tentative** achète un second billet.',
      },
      hides: ['queue'],
      holds: [(now) => lastStock(now)?.ticket === 3, ({ claims }) => claims['one-ticket']?.verdict === 'violated'],
    },
    {
      id: 'replication',
      run: WITH_REPLICA,
      fromMs: 1800,
      until: 2800,
      speed: 0.11,
      leadIn: {
        en: 'The tickets are on one machine, so let’s keep a copy. One customer buys, then another checks what is left.',
        fr: 'Les billets sont sur une seule machine : gardons-en une copie. Un visiteur achète, puis un autre regarde ce qu’il reste.',
      },
      says: {
        en: 'The database reports each sale to its copy, the **replica**. With this **replication**, the data survives the loss of a machine. The replica also answers customers who are only looking: one ticket is left.',
        fr: 'La base signale chaque vente à sa copie, le **réplica**. Grâce à cette **réplication**, les données survivent à la perte d’une machine. Le réplica répond aussi aux visiteurs qui ne font que regarder : il reste un billet.',
      },
      short: {
        en: 'A **replica** keeps a copy of the data, and answers customers who are only looking.',
        fr: 'Un **réplica** garde une copie des données, et répond aux visiteurs qui ne font que regarder.',
      },
      hides: ['queue', 'timeout'],
      holds: [
        (now) => ticketsAt(now, 'db') === 1 && ticketsAt(now, 'replica') === 1,
        (now) => lastStock(now)?.left === 1,
      ],
      question: {
        premise: {
          en: 'A ticket shop’s database records each sale, and then reports it to a replica in the background. Customers who are only looking are sent to the replica. Both copies say that one ticket is left.',
          fr: 'La base d’une billetterie enregistre chaque vente, puis la signale à un réplica en arrière-plan. Les visiteurs qui ne font que regarder s’adressent au réplica. Les deux copies indiquent qu’il reste un billet.',
        },
        asks: {
          en: 'The link between the database and the replica breaks, and someone buys the last ticket. What does the next customer see?',
          fr: 'La liaison entre la base et le réplica est coupée, et quelqu’un achète le dernier billet. Que voit le visiteur suivant ?',
        },
        answers: [
          {
            says: { en: '“Sold out”', fr: '« Complet »' },
            why: {
              en: 'Only the database knows that, and it cannot reach the replica.',
              fr: 'Seule la base le sait, et elle ne peut pas joindre le réplica.',
            },
            right: (now) => lastStock(now)?.left === 0,
          },
          {
            says: { en: 'An error message', fr: 'Un message d’erreur' },
            why: {
              en: 'The replica sees nothing wrong. To it, a broken link looks like a moment without sales.',
              fr: 'Le réplica ne remarque rien : pour lui, une liaison coupée ressemble à un moment sans vente.',
            },
            right: (now) => endsWith(now, 1, 'failures'),
          },
          {
            says: { en: '“One ticket left”', fr: '« Il reste un billet »' },
            why: {
              en: 'The replica answers from its copy, which has missed the last sale.',
              fr: 'Le réplica répond d’après sa copie, où manque la dernière vente.',
            },
            right: (now) => lastStock(now)?.left === 1,
          },
        ],
      },
    },
    {
      id: 'network-partition',
      run: WITH_REPLICA,
      until: 3850,
      speed: 0.115,
      leadIn: {
        en: 'Keep an eye on ticket 5, in the database and in the replica.',
        fr: 'Gardez un œil sur le billet 5, dans la base et dans le réplica.',
      },
      says: {
        en: 'Every machine is running, but a **network partition** separates the two copies, and they now disagree. The replica offers a ticket that is already sold. To be sure of never being wrong, it would have to stop answering.',
        fr: 'Toutes les machines fonctionnent, mais une **partition réseau** sépare les deux copies, qui divergent. Le réplica propose un billet déjà vendu. Pour être sûr de ne jamais se tromper, il devrait cesser de répondre.',
      },
      short: {
        en: 'During a **network partition**, the replica offers a ticket that is already sold.',
        fr: 'Pendant une **partition réseau**, le réplica propose un billet déjà vendu.',
      },
      hides: ['queue', 'timeout'],
      holds: [
        (now) => ticketsAt(now, 'db') === 0 && ticketsAt(now, 'replica') === 1,
        ({ claims }) => claims['fresh-reads']?.verdict === 'violated',
      ],
    },
  ],
  limits: {
    en: 'Each new machine solved one problem and brought another: a crash that is hard to detect, a request that runs twice, copies that disagree. Engineers have met these problems before, and their proven solutions are called patterns. You can watch each of them work here, then try to break it. And if one server is enough for you, use only one.',
    fr: 'Chaque nouvelle machine a résolu un problème et en a créé un autre : un crash difficile à détecter, une requête exécutée deux fois, des copies qui divergent. Ces problèmes sont bien connus, et leurs solutions éprouvées s’appellent des patterns. Vous pouvez ici voir chacun d’eux à l’œuvre, puis tenter de le mettre en défaut. Et si un seul serveur vous suffit, n’en ajoutez pas.',
  },
}
