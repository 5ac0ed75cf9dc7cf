// The main story: the two failures of a dual write, how an outbox prevents both, and the duplicates that remain.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { OutboxSettings } from '../../parameters.ts'
import { place, SLOW_MOTION } from '../situations.ts'
import { committed, published, shipped, unsent } from './conditions.ts'

const POLLING = { ...SLOW_MOTION, pollInterval: 500 }

const DUAL_WRITE = {
  variant: 'dualWrite',
  parameters: SLOW_MOTION,
  interventions: [place('A', 600), place('B', 1600), 'crash service at 1870ms', 'restart service at 2200ms'],
}

const PUBLISH_FIRST = {
  variant: 'dualWrite',
  parameters: { ...SLOW_MOTION, publishAfterCommit: false },
  interventions: [place('A', 600), place('B rollback=true', 1600)],
}

export const saveAndPublish: Walkthrough<OutboxSettings> = {
  id: 'save-and-publish',
  title: { en: 'Saving an order and publishing its event', fr: 'Enregistrer une commande et publier son événement' },
  minutes: 6,
  shows: 'picture',
  run: {
    variant: 'pollingPublisher',
    parameters: POLLING,
    untilMs: 6000,
    interventions: [
      place('A', 600),
      place('B rollback=true', 2200),
      place('C', 2600),
      'crash service at 2870ms',
      'restart service at 3550ms',
      place('D', 3600),
      'crash relay at 4370ms',
      'restart relay at 4700ms',
    ],
  },
  steps: [
    {
      id: 'dual-write',
      run: DUAL_WRITE,
      fromMs: 595,
      until: 1210,
      leadIn: {
        en: 'A client places order A. Follow it from node to node.',
        fr: 'Un client passe la commande A. Suivez-la de nœud en nœud.',
      },
      says: {
        en: 'The service saves order A in its database. It then announces the order in a message, called an **event**. An intermediary, the **message broker**, passes it to the warehouse, which ships a parcel. The service has thus written to two systems separately: a **dual write**.',
        fr: 'Le service enregistre la commande A dans sa base, puis l’annonce par un message, appelé **événement**. Un intermédiaire, le **broker de messages**, le transmet à l’entrepôt, qui expédie un colis. Le service a donc écrit séparément dans deux systèmes : c’est une **double écriture**.',
      },
      short: {
        en: 'In a **dual write**, the service saves the order, then publishes an event.',
        fr: 'Dans une **double écriture**, le service enregistre la commande, puis publie un événement.',
      },
      parts: ['order-A', 'event-A', 'parcel-A'],
      holds: [committed('A'), shipped('A')],
      question: {
        premise: {
          en: 'A service commits each order in its database, and then publishes an event to a message broker. It has no outbox. A warehouse ships an order when it receives its event. Order A went through normally.',
          fr: 'Un service enregistre chaque commande dans sa base, puis publie un événement sur un broker de messages. Il n’a pas d’outbox. Un entrepôt expédie une commande quand il reçoit son événement. La commande A s’est déroulée normalement.',
        },
        asks: {
          en: 'The database commits the next order, B, but the service crashes before it publishes the event. What happens to order B?',
          fr: 'Le service enregistre la commande suivante, B, et la base valide la transaction (commit). Mais le service plante avant de publier l’événement. Que devient la commande B ?',
        },
        answers: [
          {
            says: {
              en: 'It stays in the database, but is never shipped',
              fr: 'Elle reste dans la base, mais n’est jamais expédiée',
            },
            why: {
              en: 'Only the service knew that there was an event to publish, and the crash erased its memory.',
              fr: 'Seul le service savait qu’il restait un événement à publier, et le crash a effacé sa mémoire.',
            },
            right: (now) => committed('A', 'B')(now) && published('A')(now),
          },
          {
            says: { en: 'It is shipped when the service restarts', fr: 'Elle est expédiée au redémarrage du service' },
            why: {
              en: 'Nothing on disk tells the restarted service that an event is missing.',
              fr: 'Rien, sur le disque, n’indique au service qu’il lui reste un événement à publier.',
            },
            right: false,
          },
          {
            says: { en: 'The database cancels it', fr: 'La base l’annule' },
            why: {
              en: 'A commit is final, and the database knows nothing about the broker.',
              fr: 'Une transaction validée est définitive, et la base ignore tout du broker.',
            },
            right: committed('A'),
          },
        ],
      },
      advice: {
        en: 'Students often suggest retrying the publication. This service already retries, but only from memory, so its retries stop when it crashes.',
        fr: 'Les étudiants proposent souvent de retenter la publication. Ce service le fait déjà, mais il ne garde l’événement qu’en mémoire : un crash met fin à ses tentatives.',
      },
    },
    {
      id: 'lost-event',
      run: DUAL_WRITE,
      fromMs: 1595,
      until: 2300,
      leadIn: {
        en: 'Here comes order B. Keep an eye on its event, which waits in the service.',
        fr: 'Voici la commande B. Surveillez son événement, qui attend dans le service.',
      },
      says: {
        en: 'The service has crashed between its two writes. Order B is in the database, but its event was only in the service’s memory, and is lost. The service has restarted, yet the warehouse will never hear about this order.',
        fr: 'Le service a planté entre ses deux écritures. La commande B est dans la base, mais son événement, qui n’existait que dans la mémoire du service, est perdu. Le service a beau avoir redémarré, l’entrepôt n’entendra jamais parler de cette commande.',
      },
      short: {
        en: 'The service crashes between the two writes, so the event for order B is lost.',
        fr: 'Le service plante entre les deux écritures : l’événement de la commande B est perdu.',
      },
      parts: ['order-B', 'event-B', 'parcel-B'],
      holds: [committed('A', 'B'), shipped('A')],
    },
    {
      id: 'phantom-event',
      run: PUBLISH_FIRST,
      fromMs: 1595,
      until: 2020,
      leadIn: {
        en: 'We replay order B, but the service no longer waits for the commit. Compare the database with the warehouse.',
        fr: 'Rejouons la commande B, mais cette fois le service n’attend plus le commit. Comparez la base et l’entrepôt.',
      },
      says: {
        en: 'Let’s try publishing the event first. This time, the transaction for order B fails and is rolled back. But the event has already gone out, so the warehouse ships an order that doesn’t exist. This is a **phantom event**.',
        fr: 'Essayons de publier l’événement en premier. Cette fois, la transaction de la commande B échoue, et la base l’annule. Mais l’événement est déjà parti : l’entrepôt expédie une commande qui n’existe pas. C’est un **événement fantôme**.',
      },
      short: {
        en: 'If the service publishes first, a rollback leaves a **phantom event**.',
        fr: 'Si le service publie d’abord, une transaction annulée laisse un **événement fantôme**.',
      },
      parts: ['order-B', 'event-B', 'parcel-B'],
      holds: [committed('A'), shipped('A', 'B')],
    },
    {
      id: 'outbox',
      fromMs: 595,
      until: 995,
      speed: 0.09,
      leadIn: {
        en: 'The database now has a second table. Watch both rows as order A arrives.',
        fr: 'La base a maintenant une seconde table. Observez les deux rangées à l’arrivée de la commande A.',
      },
      says: {
        en: 'Let’s start again with a **transactional outbox**. The service no longer contacts the broker. It saves the event in a database table, the outbox, in the same transaction as the order. The database commits both or neither.',
        fr: 'Recommençons avec une **outbox transactionnelle**. Le service ne contacte plus le broker. Il enregistre l’événement dans une table de sa base, l’outbox (boîte d’envoi), dans la même transaction que la commande. Soit les deux sont enregistrés, soit aucun ne l’est.',
      },
      short: {
        en: 'With an **outbox**, the order and its event are saved in the same transaction.',
        fr: 'Avec une **outbox**, la commande et son événement sont enregistrés dans la même transaction.',
      },
      nodes: ['db'],
      hides: ['relay'],
      holds: [unsent('A'), published()],
    },
    {
      id: 'relay',
      until: 1510,
      speed: 0.09,
      leadIn: {
        en: 'The event is still in the database. Watch the new node on the right.',
        fr: 'L’événement est toujours dans la base. Observez le nouveau nœud, à droite.',
      },
      says: {
        en: 'A separate process, the **relay**, regularly checks the outbox for unsent events. It finds the event for order A and publishes it. When the broker confirms receipt, the event is marked as sent, with a tick in the outbox.',
        fr: 'Un processus distinct, le **relais**, cherche régulièrement dans l’outbox les événements à publier. Il trouve celui de la commande A et l’envoie au broker. Quand le broker en confirme la réception, l’événement est marqué comme publié, d’une coche dans l’outbox.',
      },
      short: {
        en: 'A **relay** publishes each event in the outbox, then marks it as sent.',
        fr: 'Un **relais** envoie chaque événement de l’outbox au broker, puis le marque comme publié.',
      },
      nodes: ['relay'],
      parts: ['outbox-A', 'event-A', 'parcel-A'],
      holds: [unsent(), shipped('A')],
    },
    {
      id: 'rollback-and-crash',
      fromMs: 2195,
      until: 3510,
      leadIn: {
        en: 'Order B will be rolled back, and the service will crash during order C. Watch what reaches the warehouse.',
        fr: 'La commande B va être annulée, puis le service plantera pendant la commande C. Regardez ce qui parvient à l’entrepôt.',
      },
      says: {
        en: 'Let’s replay both failures. Order B is rolled back together with its event, so there is no phantom event. Then the service crashes just after order C is committed. C’s event is already in the outbox, so the relay publishes it anyway.',
        fr: 'Reproduisons les deux incidents. La commande B est annulée en même temps que son événement : il n’y a donc pas de fantôme. Puis le service plante juste après la validation de la commande C. L’événement de C est déjà dans l’outbox, et le relais le publie quand même.',
      },
      short: {
        en: 'Order B’s rollback leaves no phantom event, and order C’s event survives the crash.',
        fr: 'L’annulation de la commande B ne laisse pas d’événement fantôme, et l’événement de C survit au crash.',
      },
      parts: ['order-B', 'outbox-B', 'order-C', 'outbox-C', 'event-C', 'parcel-C'],
      holds: [committed('A', 'C'), shipped('A', 'C')],
      question: {
        premise: {
          en: 'A service saves each order’s event in an outbox table. A relay polls that table for unsent events, publishes each to a broker, and marks it as sent once the broker confirms. Each event has an id, which only its consumer reads.',
          fr: 'Un service enregistre l’événement de chaque commande dans une table outbox. Un relais y cherche régulièrement les événements non envoyés, publie chacun sur un broker, et le marque comme envoyé après la confirmation du broker. Chaque événement a un identifiant, que seul son consommateur lit.',
        },
        asks: {
          en: 'The broker stores the event of the next order, D, but the relay crashes at that very moment. Once the relay has restarted, how many copies of this event will the broker have?',
          fr: 'Le broker enregistre l’événement de la commande suivante, D, mais le relais plante au même instant. Une fois le relais redémarré, combien de copies de cet événement le broker aura-t-il ?',
        },
        answers: [
          {
            says: {
              en: 'One, because the relay knows that it was sent',
              fr: 'Une, car le relais sait qu’il l’a envoyé',
            },
            why: {
              en: 'The crash erases the relay’s memory. It only has the outbox to go by, where the event is not marked yet.',
              fr: 'Le crash efface la mémoire du relais. Il ne lui reste que l’outbox, où l’événement n’est pas encore marqué.',
            },
            right: unsent(),
          },
          {
            says: { en: 'One, because the broker rejects a repeat', fr: 'Une, car le broker refuse les doublons' },
            why: {
              en: 'This broker stores whatever it receives. It cannot tell a repeat from a new event.',
              fr: 'Ce broker enregistre tout ce qu’il reçoit. Il ne distingue pas un doublon d’un nouvel événement.',
            },
            right: false,
          },
          {
            says: { en: 'Two, because the relay sends it again', fr: 'Deux, car le relais l’envoie de nouveau' },
            why: {
              en: 'Publishing an event and marking it as sent are two separate steps, and the crash comes between them.',
              fr: 'L’envoi au broker et le marquage sont deux opérations distinctes, et le crash survient entre les deux.',
            },
            right: (now) => published('A', 'C', 'D')(now) && unsent('D')(now),
          },
        ],
      },
    },
    {
      id: 'relay-crash',
      fromMs: 3595,
      until: 4520,
      speed: 0.11,
      leadIn: {
        en: 'Follow order D, and then the broker’s acknowledgement.',
        fr: 'Suivez la commande D, puis l’acquittement du broker.',
      },
      says: {
        en: 'The relay has published the event for order D, but has crashed before marking it as sent. The broker has the event, yet the outbox still lists it as unsent. When the relay restarts, it will publish the event again.',
        fr: 'Le relais a envoyé l’événement de la commande D, puis il a planté avant de le marquer comme publié. Le broker a bien cet événement, mais dans l’outbox, il est toujours « à publier ». Au redémarrage, le relais l’enverra donc de nouveau.',
      },
      short: {
        en: 'The relay crashes after publishing D’s event, but before marking it as sent.',
        fr: 'Le relais plante après avoir envoyé l’événement de D, mais avant de le marquer comme publié.',
      },
      nodes: ['relay'],
      parts: ['outbox-row', 'event-row'],
      advice: {
        en: 'Ask what would happen if the relay marked the event first. A crash between the two steps would then lose the event, which is harder to repair than a duplicate.',
        fr: 'Demandez ce qui se passerait si le relais marquait l’événement avant de l’envoyer. Un crash entre les deux ferait perdre l’événement, ce qui est plus difficile à réparer qu’un doublon.',
      },
    },
    {
      id: 'duplicate-event',
      run: { parameters: { ...POLLING, deduplicate: false } },
      fromMs: 4690,
      until: 5720,
      leadIn: {
        en: 'The relay restarts. Watch what it finds in the outbox, and count the parcels.',
        fr: 'Le relais redémarre. Regardez ce qu’il trouve dans l’outbox, et comptez les colis.',
      },
      says: {
        en: 'The relay has restarted and published D’s event a second time. An outbox provides **at-least-once delivery**: no event is lost, but some are duplicated. This warehouse doesn’t check for duplicates, so it ships order D twice.',
        fr: 'Le relais a redémarré et publié une deuxième fois l’événement de D. Une outbox assure une **livraison au moins une fois** : aucun événement ne se perd, mais certains arrivent en double. Cet entrepôt ne détecte pas les doublons, et il expédie deux fois la commande D.',
      },
      short: {
        en: 'Events are delivered **at least once**. Here, a duplicate causes a second parcel.',
        fr: 'Les événements sont livrés **au moins une fois**. Ici, un doublon fait partir un second colis.',
      },
      parts: ['event-D', 'parcel-D'],
      holds: [shipped('A', 'C', 'D', 'D')],
    },
    {
      id: 'idempotent-consumer',
      fromMs: 5190,
      until: 5720,
      leadIn: {
        en: 'We replay that moment with a warehouse that remembers the events it has processed. Count the parcels again.',
        fr: 'Rejouons ce moment avec un entrepôt qui se souvient des événements déjà traités. Recomptez les colis.',
      },
      says: {
        en: 'The fix is to make the warehouse an **idempotent consumer**. It stores the id of each event that it processes, and ignores any event that it has already seen. The broker still has two copies of D’s event, but only one parcel is shipped.',
        fr: 'La solution est de faire de l’entrepôt un **consommateur idempotent**. Il enregistre l’identifiant de chaque événement traité, et ignore ceux qu’il a déjà vus. Le broker contient toujours deux copies de l’événement de D, mais un seul colis est expédié.',
      },
      short: {
        en: 'An **idempotent consumer** ignores the duplicate, so order D is shipped once.',
        fr: 'Un **consommateur idempotent** ignore le doublon : la commande D n’est expédiée qu’une fois.',
      },
      parts: ['event-D', 'parcel-D'],
      holds: [published('A', 'C', 'D', 'D'), shipped('A', 'C', 'D')],
    },
  ],
  limits: {
    en: 'An outbox ensures that an event is published if, and only if, its transaction commits. In exchange, events arrive after a short delay and sometimes twice, so consumers must be idempotent. You also have to run and monitor the relay, and delete old events from the outbox.',
    fr: 'Avec une outbox, un événement est publié si et seulement si sa transaction est validée. En contrepartie, les événements arrivent avec un léger retard, et parfois en double : les consommateurs doivent donc être idempotents. Il faut aussi faire tourner le relais, le surveiller, et purger les anciens événements de l’outbox.',
  },
}
