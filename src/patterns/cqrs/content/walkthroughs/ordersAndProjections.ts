// A story about CQRS with event sourcing: a lagging read model, events applied twice, a rebuild and concurrent orders.
import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { CqrsSettings } from '../../parameters.ts'
import { storeFields } from '../../protocol/store.ts'
import { SLOW_NETWORK } from '../situations.ts'

const ordersStored = ({ metrics }: RunInstant) => Number(metrics.orders)
const ordersShown = ({ metrics }: RunInstant) => Number(metrics.ordersShown)
const pieces = ({ nodes }: RunInstant) => Number(storeFields.of(nodes.store).pieces)

const order = (...timesMs: readonly number[]) => timesMs.map((ms) => `ask client order at ${ms}ms`)

const SEPARATE_CHECKPOINT = { ...SLOW_NETWORK, placeWithCount: false, saveEvery: 7 }

/** The projector saves its checkpoint after the seventh order, and crashes after the ninth. */
const NINE_ORDERS = [
  ...order(100, 2100, 4100, 6100, 8100, 10_100, 12_100, 14_100, 16_100),
  'crash projector at 18s',
  'restart projector at 18.4s',
]

const CRASH = { parameters: SEPARATE_CHECKPOINT, interventions: NINE_ORDERS }

/** Two orders that together exceed a stock of 100. The second arrives before the first is stored. */
const CONCURRENT_ORDERS = ['ask client order pieces=60 at 100ms', 'ask client order pieces=50 at 250ms']

export const ordersAndProjections: Walkthrough<CqrsSettings> = {
  id: 'nine-orders',
  title: { en: 'From events to a read model', fr: 'Des événements au modèle de lecture' },
  minutes: 5,
  run: {
    variant: 'both',
    parameters: { ...SLOW_NETWORK, countTime: 200, seeOwnOrders: false },
    untilMs: 22_000,
    interventions: [...order(100, 2100, 4700), 'ask client get at 4150ms', 'ask client get at 5950ms'],
  },
  shows: 'picture',
  steps: [
    {
      id: 'event-store',
      fromMs: 80,
      until: 1350,
      speed: 0.18,
      leadIn: {
        en: 'A client buys an item from a shop. Follow the order, which is sent as a command.',
        fr: 'Un client achète un article dans une boutique. Suivez son achat, envoyé sous forme de commande.',
      },
      says: {
        en: 'The **write model** is the part of the shop that checks orders. It has added this one to a list of changes, the **event store**, as event 1. Recording every change, instead of overwriting a total, is **event sourcing**.',
        fr: 'Le **modèle d’écriture** est la partie de la boutique qui vérifie les achats. Il a ajouté celui-ci à une liste de changements, l’**event store** : c’est l’événement 1. Enregistrer chaque changement, au lieu d’écraser un total, c’est faire de l’**event sourcing**.',
      },
      short: {
        en: 'With **event sourcing**, each order is appended to a log as an event.',
        fr: 'Avec l’**event sourcing**, chaque achat est ajouté à un journal sous forme d’événement.',
      },
      hides: ['projector', 'queries'],
      holds: [(now) => ordersStored(now) === 1],
    },
    {
      id: 'two-models',
      fromMs: 2080,
      until: 4620,
      speed: 0.27,
      leadIn: {
        en: 'Follow a second order beyond the event store. Then watch where the client sends its query.',
        fr: 'Suivez un deuxième achat au-delà de l’event store. Regardez ensuite où le client envoie sa requête.',
      },
      says: {
        en: 'A process called the projector copies each event to the **read model**, which keeps a running total. Queries go there, and never touch the write model. Separating writes from reads like this is **Command Query Responsibility Segregation** (CQRS).',
        fr: 'Un processus, le projecteur, copie chaque événement vers le **modèle de lecture**, qui tient un total à jour. Les requêtes s’adressent à lui, sans passer par le modèle d’écriture. Cette séparation des écritures et des lectures est l’architecture **CQRS** (Command Query Responsibility Segregation).',
      },
      short: {
        en: 'With **CQRS**, one model handles the writes and another answers the queries.',
        fr: 'Avec **CQRS**, un modèle traite les écritures et un autre répond aux lectures.',
      },
      holds: [(now) => ordersStored(now) === 2, (now) => ordersShown(now) === 2],
      advice: {
        en: 'Ask who has ever placed an order online and not found it in their order history. Then ask whether they placed the order a second time.',
        fr: 'Demandez qui a déjà fait un achat en ligne sans le retrouver dans son historique. Demandez ensuite qui a alors refait cet achat.',
      },
      question: {
        premise: {
          en: 'In a CQRS shop, the write model confirms an order once its event is stored. A projector then copies the event to the read model, which answers all queries. That takes roughly a second. Two orders, of one item each, have been counted.',
          fr: 'Dans une boutique en CQRS, le modèle d’écriture confirme un achat dès que son événement est stocké. Un projecteur copie ensuite l’événement vers le modèle de lecture, qui répond à toutes les requêtes. Cela prend à peu près une seconde. Deux achats, d’un article chacun, ont été comptés.',
        },
        asks: {
          en: 'The client places a third order, and waits for its confirmation. It then immediately asks how many items were sold. What answer does it get?',
          fr: 'Le client fait un troisième achat, et attend sa confirmation. Il demande alors aussitôt combien d’articles ont été vendus. Quelle réponse obtient-il ?',
        },
        answers: [
          {
            says: { en: '3', fr: '3' },
            why: {
              en: 'The confirmation only means that the event is stored. It doesn’t wait for the read model.',
              fr: 'La confirmation signifie seulement que l’événement est enregistré. Elle n’attend pas le modèle de lecture.',
            },
            right: ({ metrics }) => metrics.missedOwn === 0,
          },
          {
            says: { en: '2', fr: '2' },
            why: {
              en: 'The query reaches the read model before the event does.',
              fr: 'La requête parvient au modèle de lecture avant l’événement.',
            },
            right: ({ metrics }) => metrics.missedOwn === 1,
          },
          {
            says: { en: 'An error', fr: 'Une erreur' },
            why: {
              en: 'The read model answers with the total that it has, even if that total is out of date.',
              fr: 'Le modèle de lecture répond avec le total dont il dispose, même s’il est périmé.',
            },
            right: ({ metrics }) => Number(metrics.failed) > 0,
          },
        ],
      },
    },
    {
      id: 'eventual-consistency',
      until: 6420,
      speed: 0.2,
      leadIn: {
        en: 'Watch the race to the read model between event 3 and the client’s query.',
        fr: 'Observez la course vers le modèle de lecture entre l’événement 3 et la requête du client.',
      },
      says: {
        en: 'The event store holds {orders} orders, but the client was told {shown}. Nothing is lost: event 3 has only just reached the read model, which will catch up in a moment. This is called **eventual consistency**.',
        fr: 'L’event store contient {orders} achats, mais la réponse n’en indique que {shown}. Rien n’est perdu : l’événement 3 vient seulement de parvenir au modèle de lecture, qui va rattraper son retard. C’est ce qu’on appelle la **cohérence à terme**.',
      },
      short: {
        en: 'The read model lags behind the event store: this is **eventual consistency**.',
        fr: 'Le modèle de lecture est en retard sur l’event store : c’est la **cohérence à terme**.',
      },
      numbers: (now) => ({ orders: ordersStored(now), shown: ordersShown(now) }),
      holds: [({ metrics }) => metrics.missedOwn === 1],
    },
    {
      id: 'projector-crash',
      run: CRASH,
      fromMs: 16_450,
      until: 18_300,
      speed: 0.28,
      leadIn: {
        en: 'A little later, the ninth order arrives. Watch the line marked “checkpoint”, and the projector.',
        fr: 'Un peu plus tard arrive le neuvième achat. Observez le trait marqué « checkpoint », et le projecteur.',
      },
      says: {
        en: 'Every seven events, the projector saves the number of the last event that it has sent. This **checkpoint** tells it where to resume after a crash. The projector has just crashed. Its checkpoint is at event 7, and the read model has counted 9 orders.',
        fr: 'Tous les sept événements, le projecteur enregistre le numéro du dernier événement envoyé. Ce **checkpoint** lui indique où reprendre après un crash. Le projecteur vient de planter. Son checkpoint est à l’événement 7, et le modèle de lecture a compté 9 achats.',
      },
      short: {
        en: 'The projector crashes after event 9, but its **checkpoint** is still at event 7.',
        fr: 'Le projecteur plante après l’événement 9, mais son **checkpoint** est resté à l’événement 7.',
      },
      nodes: ['queries', 'projector'],
      holds: [(now) => ordersShown(now) === 9, ({ nodes }) => nodes.projector?.status === 'crashed'],
      advice: {
        en: 'Many students answer 7, because they expect a crash to lose data. Point out that the events and the count are both on disk. Only the projector’s position is out of date.',
        fr: 'Beaucoup d’étudiants répondent 7, car ils s’attendent à ce qu’un crash fasse perdre des données. Faites remarquer que les événements et le total sont sur disque. Seule la position du projecteur n’est pas à jour.',
      },
      question: {
        premise: {
          en: 'A projector sends each order’s event to a read model, which adds 1 for every event that it receives. Every seven events, the projector saves a checkpoint, from which it resumes after a crash. It has just crashed, with 9 orders counted and its checkpoint at event 7.',
          fr: 'Un projecteur envoie l’événement de chaque achat à un modèle de lecture, qui ajoute 1 par événement reçu. Tous les sept événements, le projecteur enregistre un checkpoint, d’où il reprend après un crash. Il vient de planter, alors que 9 achats sont comptés et que son checkpoint est à l’événement 7.',
        },
        asks: {
          en: 'The projector restarts, and no new order arrives. How many orders will the read model show?',
          fr: 'Le projecteur redémarre, et aucun nouvel achat n’arrive. Combien d’achats le modèle de lecture affichera-t-il ?',
        },
        answers: [
          {
            says: { en: '11', fr: '11' },
            why: {
              en: 'The projector resumes after event 7, so it sends events 8 and 9 a second time.',
              fr: 'Le projecteur reprend après l’événement 7 : il envoie donc une seconde fois les événements 8 et 9.',
            },
            right: (now) => ordersShown(now) === 11,
          },
          {
            says: { en: '9', fr: '9' },
            why: {
              en: 'That would require the read model to recognize events 8 and 9 when they are resent. It cannot do that yet.',
              fr: 'Il faudrait que le modèle de lecture reconnaisse les événements 8 et 9 quand ils lui sont renvoyés. Il n’en est pas encore capable.',
            },
            right: (now) => ordersShown(now) === 9,
          },
          {
            says: { en: '7', fr: '7' },
            why: {
              en: 'The crash loses no orders, because the events and the count are both on disk.',
              fr: 'Le crash ne fait perdre aucun achat, car les événements et le total sont sur disque.',
            },
            right: (now) => ordersShown(now) === 7,
          },
        ],
      },
    },
    {
      id: 'counted-twice',
      run: CRASH,
      until: 19_300,
      speed: 0.18,
      leadIn: {
        en: 'The projector restarts. Watch what it fetches from the event store.',
        fr: 'Le projecteur redémarre. Regardez ce qu’il va chercher dans l’event store.',
      },
      says: {
        en: 'The projector resumed from its old checkpoint, so it sent events 8 and 9 again. The read model counted them twice, and now shows {shown} orders instead of {orders}.',
        fr: 'Le projecteur est reparti de son ancien checkpoint, et a donc renvoyé les événements 8 et 9. Le modèle de lecture les a comptés deux fois : il affiche {shown} achats au lieu de {orders}.',
      },
      short: {
        en: 'Events 8 and 9 were resent, and the read model counted them twice.',
        fr: 'Les événements 8 et 9 ont été renvoyés, et le modèle de lecture les a comptés deux fois.',
      },
      numbers: (now) => ({ orders: ordersStored(now), shown: ordersShown(now) }),
      nodes: ['queries'],
      holds: [(now) => ordersShown(now) === 11, (now) => now.claims['projection-counts-once']?.verdict === 'violated'],
    },
    {
      id: 'atomic-checkpoint',
      run: CRASH,
      twin: { parameters: { placeWithCount: true } },
      fromMs: 18_300,
      until: 19_300,
      speed: 0.18,
      leadIn: {
        en: 'Here is the same restart twice, with one setting changed. Compare the two totals.',
        fr: 'Voici deux fois le même redémarrage, à un réglage près. Comparez les deux totaux.',
      },
      says: {
        en: 'To prevent this, the read model can save the checkpoint itself, in the same transaction as its count. It then knows exactly which events it has applied, and ignores duplicates. After the same crash, it correctly shows {right} orders.',
        fr: 'Pour éviter cela, le modèle de lecture peut enregistrer lui-même le checkpoint, dans la même transaction que son total. Il sait alors exactement quels événements il a appliqués, et ignore les doublons. Après le même crash, il affiche bien {right} achats.',
      },
      short: {
        en: 'Saving the checkpoint together with the count prevents double counting.',
        fr: 'Enregistrer le checkpoint avec le total empêche de compter deux fois.',
      },
      numbers: (now) => ({ right: ordersShown(now.twin ?? now) }),
      nodes: ['queries'],
      holds: [(now) => ordersShown(now.twin ?? now) === 9],
    },
    {
      id: 'replay',
      run: { ...CRASH, interventions: [...NINE_ORDERS, 'do projector rebuild at 19.4s'] },
      fromMs: 19_350,
      until: 20_350,
      speed: 0.15,
      leadIn: {
        en: 'Back to the wrong total. We ask the projector to start again from the first event.',
        fr: 'Revenons au total faux. Nous demandons au projecteur de repartir du premier événement.',
      },
      says: {
        en: 'The read model was wrong, but the events were still correct. We have therefore rebuilt it by **replaying** them from the start. It now shows {shown} orders.',
        fr: 'Le modèle de lecture était faux, mais les événements restaient corrects. Nous l’avons donc reconstruit par un **rejeu** de tous les événements. Il affiche maintenant {shown} achats.',
      },
      short: {
        en: 'A wrong read model can be rebuilt by replaying the events.',
        fr: 'Un modèle de lecture erroné se reconstruit en rejouant les événements.',
      },
      numbers: (now) => ({ shown: ordersShown(now) }),
      nodes: ['queries'],
      holds: [(now) => ordersShown(now) === 9],
      advice: {
        en: 'Ask a student to explain why checking the stock should be enough. Then write the two checks and the two writes on the board, with both checks first.',
        fr: 'Demandez à un étudiant pourquoi vérifier le stock devrait suffire. Écrivez ensuite au tableau les deux vérifications et les deux écritures, en commençant par les deux vérifications.',
      },
      question: {
        premise: {
          en: 'An event-sourced shop has a read model and a write model. The write model handles orders concurrently. For each one, it reads the events, checks the stock and then appends a new event. An append names no expected version.',
          fr: 'Une boutique en event sourcing a un modèle de lecture et un modèle d’écriture. Ce dernier traite les achats en parallèle. Pour chacun, il lit les événements, vérifie le stock, puis ajoute un événement. Un ajout n’indique pas de version attendue.',
        },
        asks: {
          en: 'The write model takes no lock, and has 100 items in stock. Orders for 60 and 50 items arrive at the same time, and each is checked against the stock. How many items will be sold?',
          fr: 'Le modèle d’écriture ne prend aucun verrou, et il y a 100 articles en stock. Deux achats, de 60 et de 50 articles, arrivent en même temps. Le stock est vérifié pour chacun. Combien d’articles seront vendus ?',
        },
        answers: [
          {
            says: { en: '60', fr: '60' },
            why: {
              en: 'The second check would have to see the first order, but that order has not been stored yet.',
              fr: 'Il faudrait que la seconde vérification voie le premier achat. Or celui-ci n’est pas encore enregistré.',
            },
            right: (now) => pieces(now) === 60,
          },
          {
            says: { en: '110', fr: '110' },
            why: {
              en: 'Both checks see 100 items in stock, so both orders are accepted.',
              fr: 'Les deux vérifications trouvent 100 articles en stock : les deux achats sont donc acceptés.',
            },
            right: (now) => pieces(now) === 110,
          },
        ],
      },
    },
    {
      id: 'oversold',
      run: { parameters: { ...SLOW_NETWORK, stock: 100, expectedVersion: false }, interventions: CONCURRENT_ORDERS },
      fromMs: 80,
      until: 1150,
      speed: 0.12,
      leadIn: {
        en: 'Watch the stock level that the event store reports for each of the two orders.',
        fr: 'Observez le niveau de stock que l’event store indique pour chacun des deux achats.',
      },
      says: {
        en: 'The shop has sold {pieces} items, although it had only 100. Both orders were checked before either of them was stored, so neither check saw the other order.',
        fr: 'La boutique a vendu {pieces} articles alors qu’elle n’en avait que 100. Les deux achats ont été vérifiés avant tout enregistrement : aucune des vérifications n’a donc vu l’autre achat.',
      },
      short: {
        en: 'Both orders were checked against the same stock, so the shop sold too much.',
        fr: 'Les deux achats ont été comparés au même stock, et la boutique a trop vendu.',
      },
      numbers: (now) => ({ pieces: pieces(now) }),
      hides: ['projector', 'queries'],
      holds: [(now) => pieces(now) === 110],
    },
    {
      id: 'optimistic-concurrency',
      run: { parameters: { ...SLOW_NETWORK, stock: 100 }, interventions: CONCURRENT_ORDERS },
      fromMs: 450,
      until: 1950,
      speed: 0.16,
      leadIn: {
        en: 'The same two orders arrive, but the event store now has a safeguard. Follow the order for 50.',
        fr: 'Les deux mêmes achats arrivent, mais l’event store a cette fois une protection. Suivez l’achat de 50.',
      },
      says: {
        en: 'With **optimistic concurrency control**, the event store accepts an order only if no event has been added since its stock check. The order for 60 items gets in first. The order for 50 must therefore be checked again, and this time it is rejected. Only {pieces} items are sold.',
        fr: 'Avec le **verrouillage optimiste**, l’event store n’accepte un achat que si aucun événement n’a été ajouté depuis la vérification du stock. L’achat de 60 articles passe en premier. Celui de 50 doit donc être vérifié de nouveau, et il est cette fois refusé. Seuls {pieces} articles sont vendus.',
      },
      short: {
        en: 'With **optimistic concurrency control**, the second order is rechecked and rejected.',
        fr: 'Avec le **verrouillage optimiste**, le second achat est vérifié de nouveau, puis refusé.',
      },
      numbers: (now) => ({ pieces: pieces(now) }),
      hides: ['projector', 'queries'],
      holds: [(now) => pieces(now) === 60, ({ metrics }) => metrics.failed === 1],
    },
  ],
  limits: {
    en: 'CQRS makes queries fast, and event sourcing lets you rebuild a read model at any time. In exchange, read models lag behind and must cope with duplicate events. You also cannot change a stored event. To correct a mistake, you append another event.',
    fr: 'CQRS accélère les lectures, et l’event sourcing permet de reconstruire un modèle de lecture à tout moment. En contrepartie, les modèles de lecture sont en retard et doivent gérer les événements en double. De plus, un événement enregistré ne se modifie jamais : pour corriger une erreur, on ajoute un nouvel événement.',
  },
}
