// A story about topics and fan-out, what a disconnected subscriber misses, and what each QoS guarantees.
import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { PubSubSettings } from '../../parameters.ts'
import { sessionFields } from '../../protocol/broker.ts'
import { subscriberFields } from '../../protocol/clientHandlers.ts'
import { publishAt, SLOW_NETWORK } from './runs.ts'

/** The subscriber's backlog at the broker, or null if it has no session. */
function queuedFor({ nodes }: RunInstant, id: string): number | null {
  return sessionFields.of(nodes.broker)[id]?.length ?? null
}

const missing = ({ metrics }: RunInstant) => Number(metrics.missing)
const duplicates = ({ metrics }: RunInstant) => Number(metrics.repeated)
const handled = ({ metrics }: RunInstant) => Number(metrics.handled)

const publish = (...timesMs: readonly number[]) => publishAt('publisher', timesMs)
const FIRST_MESSAGES = publish(1500, 2500, 3500)

export const tenSeconds: Walkthrough<PubSubSettings> = {
  id: 'ten-seconds',
  title: { en: 'Who receives a published message?', fr: 'Qui reçoit un message publié ?' },
  minutes: 5,
  run: {
    variant: 'mqtt',
    parameters: SLOW_NETWORK,
    untilMs: 20_000,
    interventions: [
      ...FIRST_MESSAGES,
      ...publish(4500, 6500, 8500, 10_500, 12_500),
      'cut broker--sub2 from 4.45s to 14.45s',
      'cut broker--sub3 from 4.45s to 14.45s',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'topic',
      fromMs: 580,
      until: 1300,
      speed: 0.2,
      leadIn: {
        en: 'Three applications want to follow the news. Watch where they send their request.',
        fr: 'Trois applications veulent suivre l’actualité. Regardez à qui elles s’adressent.',
      },
      says: {
        en: 'The three applications have contacted the **broker**, a server that relays messages. They asked for everything about one subject, the **topic** “news”. They are now its **subscribers**, although none of them knows who will write the news.',
        fr: 'Les trois applications ont contacté le **broker**, un serveur qui relaie des messages. Elles ont demandé à suivre un sujet, le **topic** « actualités ». Elles en sont désormais les **abonnés**, sans savoir qui rédigera ces actualités.',
      },
      short: {
        en: 'Three **subscribers** ask the **broker** for the messages of a **topic**.',
        fr: 'Trois **abonnés** demandent au **broker** les messages d’un **topic**.',
      },
      hides: ['publisher', 'sub4', 'queues'],
      holds: [(now) => handled(now) === 0],
      question: {
        asks: {
          en: 'Another application, the **publisher**, now sends three messages to this topic. How many does @sub1 receive?',
          fr: 'Une autre application, l’**éditeur**, envoie trois messages sur ce topic. Combien @sub1 en reçoit-il ?',
        },
        answers: [
          {
            says: {
              en: 'One, because the subscribers take turns',
              fr: 'Un seul, car les abonnés sont servis tour à tour',
            },
            why: {
              en: 'That is how workers share a message queue. A topic doesn’t divide its messages.',
              fr: 'C’est ainsi que des workers se partagent une file de messages. Un topic ne répartit pas ses messages.',
            },
            right: (now) => handled(now) === 3,
          },
          {
            says: { en: 'Three, like the other subscribers', fr: 'Trois, comme les autres abonnés' },
            why: {
              en: 'Each subscriber gets its own copy of every message.',
              fr: 'Chaque abonné reçoit sa propre copie de chaque message.',
            },
            right: (now) => handled(now) === 9,
          },
          {
            says: { en: 'None, until it asks for them', fr: 'Aucun, tant qu’il ne les demande pas' },
            why: {
              en: 'Subscribing once is enough. The broker then sends each message as it arrives.',
              fr: 'Il suffit de s’abonner une fois. Le broker transmet ensuite chaque message dès son arrivée.',
            },
            right: (now) => handled(now) === 0,
          },
        ],
      },
    },
    {
      id: 'fan-out',
      fromMs: 1450,
      until: 4430,
      speed: 0.35,
      leadIn: {
        en: 'Follow each numbered message as it leaves the publisher.',
        fr: 'Suivez chaque message numéroté à partir de l’éditeur.',
      },
      says: {
        en: 'The publisher sent each message only once, and the broker copied it to every subscriber. This is **fan-out**. The publisher only knows the topic, so we could add a hundred subscribers without changing it.',
        fr: 'L’éditeur n’a envoyé chaque message qu’une fois, et le broker l’a copié pour tous les abonnés : c’est le **fan-out**. L’éditeur ne connaît que le topic. On pourrait donc ajouter cent abonnés sans le modifier.',
      },
      short: {
        en: 'The broker copies each message to every subscriber. This is **fan-out**.',
        fr: 'Le broker copie chaque message pour tous les abonnés : c’est le **fan-out**.',
      },
      hides: ['sub4', 'queues'],
      holds: [(now) => handled(now) === 9],
      question: {
        premise: {
          en: 'Three subscribers follow the same topic on an MQTT broker. So far, each of them has received every message that was published.',
          fr: 'Trois abonnés suivent le même topic sur un broker MQTT. Jusqu’ici, chacun a reçu tous les messages publiés.',
        },
        asks: {
          en: '@sub2 and @sub3 now lose their connection, and five more messages are published. How many reach @sub1 during the outage?',
          fr: '@sub2 et @sub3 perdent maintenant leur connexion, et cinq autres messages sont publiés. Combien parviennent à @sub1 pendant la coupure ?',
        },
        answers: [
          {
            says: { en: 'All five', fr: 'Les cinq' },
            why: {
              en: 'The broker serves each subscriber separately, from a queue of its own.',
              fr: 'Le broker sert chaque abonné séparément, à partir d’une file qui lui est propre.',
            },
            right: (now) => handled(now) === 14,
          },
          {
            says: { en: 'Only the first', fr: 'Seulement le premier' },
            why: {
              en: 'The broker doesn’t wait for everyone to receive a message before it sends the next one.',
              fr: 'Le broker n’attend pas que tout le monde ait reçu un message pour envoyer le suivant.',
            },
            right: (now) => handled(now) === 10,
          },
          {
            says: { en: 'None', fr: 'Aucun' },
            why: {
              en: 'Fan-out is not all or nothing. A message can reach some subscribers and not others.',
              fr: 'Le fan-out n’est pas du tout ou rien. Un message peut parvenir à certains abonnés et pas à d’autres.',
            },
            right: (now) => handled(now) === 9,
          },
        ],
      },
    },
    {
      id: 'persistent-session',
      until: 13_200,
      speed: 1,
      leadIn: {
        en: 'Two links are cut, while the publisher carries on. Watch the subscribers’ queues inside the broker.',
        fr: 'Deux liens sont coupés, mais l’éditeur continue de publier. Observez les files des abonnés dans le broker.',
      },
      says: {
        en: '@sub1 is not affected. @sub2 has a **persistent session**, which outlives its connection, so the broker has queued {queued} messages for it. @sub3 had a **clean session**, which ended with its connection. The broker has deleted its queue.',
        fr: 'Rien ne change pour @sub1. @sub2 a une **session persistante**, qui survit à sa connexion : le broker a donc gardé {queued} messages pour lui. @sub3 avait une **session temporaire** (*clean session*), qui a pris fin avec sa connexion. Le broker a supprimé sa file.',
      },
      short: {
        en: 'The broker only queues messages for a **persistent session**.',
        fr: 'Le broker ne garde les messages que pour une **session persistante**.',
      },
      numbers: (now) => ({ queued: queuedFor(now, 'sub2') ?? 0 }),
      hides: ['sub4'],
      holds: [(now) => queuedFor(now, 'sub2') === 5, (now) => queuedFor(now, 'sub3') === null],
      advice: {
        en: 'Many students expect the broker to keep messages for every subscriber. Ask them how long it should do so for a subscriber that never comes back.',
        fr: 'Beaucoup d’étudiants s’attendent à ce que le broker garde les messages de tous les abonnés. Demandez-leur combien de temps il devrait le faire pour un abonné qui ne revient jamais.',
      },
    },
    {
      id: 'missed-messages',
      fromMs: 14_400,
      until: 17_000,
      speed: 0.35,
      leadIn: {
        en: 'The links are repaired. Watch the two rows as the subscribers reconnect.',
        fr: 'Les liens sont rétablis. Observez les deux rangées pendant que les abonnés se reconnectent.',
      },
      says: {
        en: '@sub2 has received its whole queue, so its messages were only late. @sub3 had to subscribe again, like a newcomer. It will never receive the {missing} messages that it missed.',
        fr: '@sub2 a reçu toute sa file : ses messages ont seulement pris du retard. @sub3 a dû se réabonner, comme un nouveau venu. Il ne recevra jamais les {missing} messages qu’il a manqués.',
      },
      short: {
        en: '@sub2 catches up, but @sub3 has lost {missing} messages.',
        fr: '@sub2 rattrape son retard, mais @sub3 a perdu {missing} messages.',
      },
      numbers: (now) => ({ missing: missing(now) }),
      nodes: ['sub2', 'sub3'],
      hides: ['sub4'],
      holds: [(now) => missing(now) === 5, (now) => queuedFor(now, 'sub3') === 0],
    },
    {
      id: 'retained-message',
      run: {
        parameters: { ...SLOW_NETWORK, retain: true },
        interventions: [...FIRST_MESSAGES, 'do sub4 join at 4.5s'],
      },
      fromMs: 3450,
      until: 6100,
      speed: 0.35,
      leadIn: {
        en: 'Must a newcomer wait for the next message? Watch a fourth subscriber join after message 3.',
        fr: 'Un nouveau venu doit-il attendre le prochain message ? Regardez un quatrième abonné arriver après le message 3.',
      },
      says: {
        en: 'This time, the publisher asked the broker to keep the topic’s latest message, as a **retained message**. @sub4 received it as soon as it subscribed. It doesn’t get the earlier ones, because a topic keeps no history.',
        fr: 'Cette fois, l’éditeur a demandé au broker de garder le dernier message du topic : c’est le **message retenu**. @sub4 l’a reçu dès son abonnement. Il ne reçoit pas les précédents, car un topic ne conserve pas d’historique.',
      },
      short: {
        en: 'A new subscriber starts with the **retained message**, the latest one published.',
        fr: 'Un nouvel abonné reçoit d’abord le **message retenu**, le dernier publié.',
      },
      nodes: ['sub4'],
      parts: ['retained'],
      holds: [({ nodes }) => subscriberFields.of(nodes.sub4).value === 3 && subscriberFields.of(nodes.sub4).got === 1],
      question: {
        premise: {
          en: 'An MQTT broker delivers a topic’s messages to its subscribers at QoS 1. A subscriber processes every message that it receives, and keeps no record of them.',
          fr: 'Un broker MQTT livre les messages d’un topic à ses abonnés en QoS 1. Un abonné traite chaque message qu’il reçoit, et n’en garde aucune trace.',
        },
        asks: {
          en: 'Subscribers confirm each message with an **acknowledgement** (ack). Suppose @sub1 receives message 3, but the network loses its ack. How many times does it process that message?',
          fr: 'Les abonnés confirment chaque message par un **acquittement** (ack). Cette fois, @sub1 reçoit le message 3, mais le réseau perd son ack. Combien de fois traite-t-il ce message ?',
        },
        answers: [
          {
            says: { en: 'Once', fr: 'Une fois' },
            why: {
              en: 'Without the ack, the broker doesn’t know that the message has arrived, so it sends it again.',
              fr: 'Sans l’ack, le broker ne sait pas que le message est arrivé : il le renvoie donc.',
            },
            right: (now) => duplicates(now) === 0,
          },
          {
            says: { en: 'Twice', fr: 'Deux fois' },
            why: {
              en: 'The broker cannot tell whether it was the ack or the message that was lost.',
              fr: 'Du point de vue du broker, c’est peut-être le message lui-même qui s’est perdu.',
            },
            right: (now) => duplicates(now) === 1,
          },
        ],
      },
    },
    {
      id: 'at-least-once',
      run: { interventions: [...FIRST_MESSAGES, 'drop 100% on sub1->broker from 4.05s to 4.45s'] },
      fromMs: 3450,
      until: (now) => duplicates(now) === 1,
      speed: 0.5,
      leadIn: {
        en: 'The small grey squares are the acks. Watch the one from @sub1, and then its queue.',
        fr: 'Les petits carrés gris sont les acks. Suivez celui de @sub1, puis observez sa file.',
      },
      says: {
        en: 'The ack is lost, so message 3 stays in the queue. The broker resends it, and @sub1 receives it twice. This is **at-least-once delivery**. In MQTT, the protocol used here, it is called **quality of service** (QoS) level 1. Level 0 never resends a message, and level 2 delivers it exactly once.',
        fr: 'L’ack s’est perdu : le message 3 reste dans la file. Le broker le renvoie, et @sub1 le reçoit deux fois. C’est la **livraison au moins une fois**. Dans MQTT, le protocole utilisé ici, elle correspond au niveau 1 de **qualité de service** (QoS). Au niveau 0, un message n’est jamais renvoyé. Au niveau 2, il est livré exactement une fois.',
      },
      short: {
        en: 'With **at-least-once delivery** (QoS 1), a lost ack causes a duplicate.',
        fr: 'En **livraison au moins une fois** (QoS 1), un ack perdu provoque un doublon.',
      },
      nodes: ['sub1'],
      hides: ['sub4'],
      advice: {
        en: 'Students often assume that the publisher’s QoS applies all the way to the subscriber. Point out that each message crosses two separate connections.',
        fr: 'Les étudiants croient souvent que la QoS de l’éditeur s’applique jusqu’à l’abonné. Faites remarquer que chaque message emprunte deux connexions distinctes.',
      },
      question: {
        premise: {
          en: 'An MQTT broker relays a topic’s messages from a publisher to subscribers. Each of them chooses a quality of service (QoS): 0 for at most once, 1 for at least once, or 2 for exactly once.',
          fr: 'Un broker MQTT relaie les messages d’un topic, d’un éditeur vers des abonnés. Chacun d’eux choisit une qualité de service (QoS) : 0 pour « au plus une fois », 1 pour « au moins une fois », 2 pour « exactement une fois ».',
        },
        asks: {
          en: 'The publisher now uses QoS 2, but the subscribers ask for QoS 0. @sub1 is briefly disconnected. Does it receive the messages that it missed?',
          fr: 'L’éditeur publie maintenant en QoS 2, mais les abonnés demandent la QoS 0. @sub1 est brièvement déconnecté. Reçoit-il les messages qu’il a manqués ?',
        },
        answers: [
          {
            says: { en: 'No, they are lost', fr: 'Non, ils sont perdus' },
            why: {
              en: 'The publisher’s QoS 2 only guarantees that the messages reach the broker.',
              fr: 'La QoS 2 de l’éditeur garantit seulement que les messages parviennent au broker.',
            },
            right: (now) => missing(now) > 0,
          },
          {
            says: { en: 'Yes, exactly once each', fr: 'Oui, exactement une fois chacun' },
            why: {
              en: 'That would require the subscriber to ask for QoS 2 as well.',
              fr: 'Il faudrait pour cela que l’abonné demande lui aussi la QoS 2.',
            },
            right: (now) => missing(now) === 0,
          },
        ],
      },
    },
    {
      id: 'qos-downgrade',
      run: {
        parameters: { ...SLOW_NETWORK, qos: '2', subscribedQos: '0' },
        interventions: [...FIRST_MESSAGES, 'cut broker--sub1 from 2.3s to 4.3s'],
      },
      fromMs: 1450,
      until: 4800,
      speed: 0.35,
      leadIn: {
        en: 'The link to @sub1 is cut after the first message. Watch its queue and its row.',
        fr: 'Le lien vers @sub1 est coupé après le premier message. Observez sa file et sa rangée.',
      },
      says: {
        en: '@sub1 has lost {missing} messages. The broker compares the publisher’s QoS with the subscriber’s, and uses the lower one, which is 0 here. It doesn’t queue QoS 0 messages, even for a persistent session.',
        fr: '@sub1 a perdu {missing} messages. Entre la QoS de l’éditeur et celle de l’abonné, le broker applique la plus basse, ici 0. Or il ne garde pas les messages de QoS 0, même pour une session persistante.',
      },
      short: {
        en: 'The broker delivers with the lower of the two QoS levels, so messages are lost.',
        fr: 'Le broker applique la plus basse des deux QoS, et des messages sont perdus.',
      },
      numbers: (now) => ({ missing: missing(now) }),
      nodes: ['sub1'],
      hides: ['sub4'],
      holds: [(now) => missing(now) > 0],
    },
  ],
  limits: {
    en: 'To receive every message exactly once, a subscriber needs a persistent session. The subscriber and the publisher must also both use QoS 2. This has a cost. QoS 2 takes four packets per message instead of two. And if a subscriber never returns, its queue keeps growing on the broker.',
    fr: 'Pour recevoir chaque message exactement une fois, un abonné a besoin d’une session persistante. Il faut aussi que l’éditeur et l’abonné utilisent tous deux la QoS 2. Cela a un coût. La QoS 2 demande quatre paquets par message au lieu de deux. Et si un abonné ne revient jamais, sa file ne cesse de grossir dans le broker.',
  },
}
