// An introduction: topics, partitions, offsets and consumer groups, then offset commits, lag and at-least-once delivery.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { LogSettings } from '../../parameters.ts'
import { PRODUCERS, progressOf } from '../../picture/activity.ts'
import { SINGLE_BROKER } from '../situations.ts'
import { activityAt, committedOffset, logOffset, rateAt } from './measurements.ts'

/** An acknowledgement within this time has waited only for the network. */
const PROMPT_ACK_MS = 50

const SLOW_CONSUMER = {
  parameters: {
    ...SINGLE_BROKER,
    partitions: 1,
    groups: 1,
    consumers: 1,
    keys: 0,
    requestRate: 3,
    processingTime: 450,
    maxPollRecords: 1,
  },
  untilMs: 9000,
  interventions: ['crash c1 at 4300ms', 'restart c1 at 6s'],
}

export const topicsAndOffsets: Walkthrough<LogSettings> = {
  id: 'three-words-first',
  title: { en: 'Topics, partitions and offsets', fr: 'Topics, partitions et offsets' },
  minutes: 3,
  run: {
    variant: 'kafka',
    parameters: { ...SINGLE_BROKER, consumers: 1, keys: 6, requestRate: 2 },
    untilMs: 8000,
    interventions: ['do c1 leave at 0s', 'do c2 leave at 0s', 'do c1 join at 4s', 'do c2 join at 5500ms'],
  },
  steps: [
    {
      id: 'producer-and-broker',
      fromMs: 420,
      until: 1450,
      leadIn: {
        en: 'A shop reports each order in a message, called a record. Follow the first ones.',
        fr: 'Une boutique annonce chaque commande par un message. Suivez les premiers.',
      },
      says: {
        en: 'The shop writes records, so it is a **producer**. It does not send them to the applications that need them, but to a server that stores them: the **broker**.',
        fr: 'La boutique écrit des messages : c’est un **producteur**. Au lieu de les envoyer aux applications qui en ont besoin, elle les confie à un serveur qui les stocke, le **broker**.',
      },
      short: {
        en: 'A **producer** sends records, and a **broker** stores them.',
        fr: 'Un **producteur** envoie des messages, et un **broker** les stocke.',
      },
      hides: ['group-g1', 'group-g2'],
      shows: 'picture',
    },
    {
      id: 'topic',
      until: 2950,
      leadIn: {
        en: 'Each record has a key, such as k1, which names its customer. Watch which row it lands in.',
        fr: 'Chaque message porte une clé, comme k1, qui désigne son client. Regardez dans quelle rangée il arrive.',
      },
      says: {
        en: 'Together, these records form a **topic**. It is split into three **partitions**, one per row. Records with the same key, such as k1, always go to the same partition.',
        fr: 'L’ensemble de ces messages forme un **topic**. Il est découpé en trois **partitions**, une par rangée. Les messages de même clé, par exemple k1, vont toujours dans la même partition.',
      },
      short: {
        en: 'A **topic** is split into **partitions**, and a record’s key selects one.',
        fr: 'Un **topic** est découpé en **partitions**, et la clé d’un message détermine la sienne.',
      },
      hides: ['group-g1', 'group-g2'],
      shows: 'picture',
    },
    {
      id: 'partitions',
      until: 3950,
      leadIn: {
        en: 'Each record gets a number when it arrives. Compare the numbers in the three rows.',
        fr: 'Chaque message reçoit un numéro à son arrivée. Comparez les numéros des trois rangées.',
      },
      says: {
        en: 'A new record always goes at the end of its partition. Its position there is its **offset**, the number in its cell. Each partition counts its own offsets, starting from 0.',
        fr: 'Un nouveau message s’ajoute toujours à la fin de sa partition. Sa position, le numéro inscrit dans sa case, est son **offset**. Chaque partition a sa propre numérotation, qui commence à 0.',
      },
      short: {
        en: 'A record’s position in its partition is its **offset**.',
        fr: 'La position d’un message dans sa partition est son **offset**.',
      },
      hides: ['group-g1', 'group-g2'],
      shows: 'picture',
      advice: {
        en: 'Students who know message queues expect a record to be deleted once it has been read. Let them vote, because this is the main difference between a queue and a log.',
        fr: 'Les étudiants qui connaissent les files de messages s’attendent à ce qu’un message lu soit supprimé. Faites-les voter, car c’est la principale différence entre une file et un journal.',
      },
      question: {
        premise: {
          en: 'A Kafka topic has three partitions. A producer appends each record to the end of one of them, and the record’s position there is its offset.',
          fr: 'Un topic Kafka a trois partitions. Un producteur ajoute chaque message à la fin de l’une d’elles, et la position du message y est son offset.',
        },
        asks: {
          en: 'Two applications are about to read the topic, starting with @c1. What happens to a record once it has been read?',
          fr: 'Deux applications vont lire le topic, en commençant par le @c1. Que devient un message une fois qu’il a été lu ?',
        },
        answers: [
          {
            says: { en: 'The broker deletes it immediately', fr: 'Le broker le supprime aussitôt' },
            why: {
              en: 'A traditional queue does that. Kafka keeps the record, so that other applications can read it too.',
              fr: 'C’est ce que fait une file classique. Kafka garde le message, pour que d’autres applications puissent le lire aussi.',
            },
            right: (now) => logOffset(now, 'b1', 'start') > 0,
          },
          {
            says: { en: 'It stays, whoever has read it', fr: 'Il reste en place, peu importe qui l’a lu' },
            why: {
              en: 'A consumer only receives a copy, so reading does not change the partition.',
              fr: 'Un consommateur ne reçoit qu’une copie. La lecture ne modifie donc pas la partition.',
            },
            right: (now) => logOffset(now, 'b1', 'start') === 0,
          },
          {
            says: { en: 'It stays until both have read it', fr: 'Il reste jusqu’à ce que les deux l’aient lu' },
            why: {
              en: 'The broker does not wait for readers. It only deletes records when they are too old or take too much space.',
              fr: 'Le broker ne tient pas compte des lecteurs. Il ne supprime les messages que s’ils sont trop anciens ou prennent trop de place.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'committed-offsets',
      until: 5450,
      leadIn: {
        en: 'The first application starts reading. Watch the records, and the cursors under them.',
        fr: 'La première application commence à lire. Observez les messages, et les curseurs en dessous.',
      },
      says: {
        en: 'A program that reads the topic is a **consumer**. This one has read the records, but they are all still there. It has only saved its place in each partition: the next offset to read. These **committed offsets** are the cursors marked A.',
        fr: 'Un programme qui lit le topic est un **consommateur**. Celui-ci a lu les messages, mais ils sont tous encore là. Il a seulement enregistré, pour chaque partition, le prochain offset à lire. Ces **offsets validés** sont les curseurs marqués A.',
      },
      short: {
        en: 'Reading deletes nothing. A **consumer** only moves its **committed offsets**.',
        fr: 'Lire ne supprime rien. Un **consommateur** avance seulement ses **offsets validés**.',
      },
      hides: ['group-g2', 'lag'],
      shows: 'picture',
      holds: [(now) => committedOffset(now, 'g1') > 0 && committedOffset(now, 'g2') === 0],
    },
    {
      id: 'consumer-groups',
      until: 6950,
      leadIn: {
        en: 'The second application arrives late. Watch where its cursors, marked B, start.',
        fr: 'La seconde application arrive plus tard. Regardez d’où partent ses curseurs, marqués B.',
      },
      says: {
        en: 'The consumers of one application form a **consumer group**. Group B starts later, from offset 0, and reads the same records as Group A. Each group has its own offsets, so the groups never take records from each other.',
        fr: 'Les consommateurs d’une même application forment un **groupe de consommateurs** (consumer group). Le groupe B démarre plus tard, à l’offset 0, et lit les mêmes messages que le groupe A. Chaque groupe a ses propres offsets : un message lu par un groupe reste donc disponible pour l’autre.',
      },
      short: {
        en: 'Every **consumer group** reads every record, at its own pace.',
        fr: 'Chaque **groupe de consommateurs** lit tous les messages, à son propre rythme.',
      },
      hides: ['lag'],
      shows: 'picture',
      holds: [(now) => committedOffset(now, 'g2') > 0],
    },
    {
      id: 'consumer-lag',
      run: SLOW_CONSUMER,
      fromMs: 0,
      until: 3700,
      leadIn: {
        en: 'Here is a single partition with a slow consumer. Compare its cursor with the end of the row.',
        fr: 'Voici une seule partition, lue par un consommateur lent. Comparez son curseur à la fin de la rangée.',
      },
      says: {
        en: 'Let’s look at a single partition with a slow consumer. The producer sends {sent} records per second, but the consumer processes only {processed}. The number of records from the committed offset to the end of the partition is the **consumer lag**. It has already reached {lag}.',
        fr: 'Observons une seule partition, lue par un consommateur lent. Le producteur envoie {sent} messages par seconde, mais le consommateur n’en traite que {processed}. Le nombre de messages entre l’offset validé et la fin de la partition s’appelle le **lag** (retard). Il atteint déjà {lag}.',
      },
      short: {
        en: 'Records arrive faster than they are processed, so the **consumer lag** grows.',
        fr: 'Les messages arrivent plus vite qu’ils ne sont traités : le **lag** augmente.',
      },
      numbers: (now) => ({
        sent: rateAt(now, PRODUCERS),
        processed: rateAt(now, 'g1'),
        lag: Number(now.metrics.lagRecords),
      }),
      shows: 'picture',
      holds: [(now) => rateAt(now, 'g1') < rateAt(now, PRODUCERS)],
      question: {
        premise: {
          en: 'A Kafka producer sends {sent} records per second to a partition. The only consumer processes {processed} per second, and is already {lag} records behind.',
          fr: 'Un producteur Kafka envoie {sent} messages par seconde à une partition. L’unique consommateur en traite {processed} par seconde, et a déjà {lag} messages de retard.',
        },
        asks: {
          en: 'The consumer is about to crash. How will that affect the producer?',
          fr: 'Le consommateur va planter. Quel sera l’effet sur le producteur ?',
        },
        answers: [
          {
            says: { en: 'It will not be affected', fr: 'Il ne sera pas touché' },
            why: {
              en: 'The producer only talks to the broker, which stores records whether or not they are read.',
              fr: 'Le producteur ne s’adresse qu’au broker, qui conserve les messages, qu’ils soient lus ou non.',
            },
            right: ({ metrics }) => Number(metrics.ackLatencyMs) <= PROMPT_ACK_MS && metrics.recordsGivenUp === 0,
          },
          {
            says: { en: 'It will get errors', fr: 'Il recevra des erreurs' },
            why: {
              en: 'The broker is still running, so it keeps accepting every record.',
              fr: 'Le broker fonctionne toujours, et continue donc d’accepter tous les messages.',
            },
            right: ({ metrics }) => Number(metrics.recordsGivenUp) > 0,
          },
          {
            says: { en: 'It will have to wait for the consumer', fr: 'Il devra attendre le consommateur' },
            why: {
              en: 'The producer waits only until the broker has stored a record, not until the record is processed.',
              fr: 'Le producteur attend seulement que le broker ait stocké le message, et non que ce message soit traité.',
            },
            right: ({ metrics }) => Number(metrics.ackLatencyMs) > PROMPT_ACK_MS,
          },
        ],
      },
    },
    {
      id: 'consumer-down',
      run: SLOW_CONSUMER,
      until: 5990,
      leadIn: {
        en: 'The consumer is about to crash. Keep an eye on the producer.',
        fr: 'Le consommateur va planter. Surveillez le producteur.',
      },
      says: {
        en: 'The consumer has crashed, just after it finished processing record {offset}. The producer keeps sending as if nothing had happened, so the lag has grown to {lag}.',
        fr: 'Le consommateur a planté, juste après avoir fini de traiter le message {offset}. Le producteur continue ses envois comme si de rien n’était, et le lag est monté à {lag}.',
      },
      short: {
        en: 'The consumer is down. The producer carries on, and the lag grows.',
        fr: 'Le consommateur est en panne. Le producteur continue, et le lag augmente.',
      },
      numbers: (now) => ({ lag: Number(now.metrics.lagRecords), offset: committedOffset(now, 'g1') }),
      shows: 'picture',
      holds: [(now) => progressOf(activityAt(now), 'g1', 0).end === committedOffset(now, 'g1') + 1],
      advice: {
        en: 'Consumers only commit at intervals, so this gap is common. Someone may suggest committing the offset before processing the record. Point out that a crash between those two steps would then skip the record.',
        fr: 'Un consommateur ne valide son offset qu’à intervalles réguliers : ce décalage est donc courant. Quelqu’un proposera peut-être de valider l’offset avant de traiter le message. Faites remarquer qu’un crash entre ces deux étapes ferait alors sauter le message.',
      },
      question: {
        premise: {
          en: 'A Kafka consumer processes one record at a time, and then commits its offset. It crashed between these two steps, after processing record {offset}. The producer has kept sending records since then.',
          fr: 'Un consommateur Kafka traite un message à la fois, puis valide son offset. Il a planté entre ces deux étapes, après avoir traité le message {offset}. Depuis, le producteur a continué ses envois.',
        },
        asks: {
          en: 'The consumer restarts. Which record does it process first?',
          fr: 'Le consommateur redémarre. Quel message traite-t-il en premier ?',
        },
        answers: [
          {
            says: { en: 'The newest record', fr: 'Le message le plus récent' },
            why: {
              en: 'That would skip every record that is waiting. A consumer resumes at the committed offset.',
              fr: 'Il sauterait alors tous les messages en attente. Un consommateur reprend à l’offset validé.',
            },
            right: false,
          },
          {
            says: {
              en: 'The record after the last one that it processed',
              fr: 'Le message qui suit le dernier qu’il a traité',
            },
            why: {
              en: 'The crash erased its memory of what it had processed. Only the committed offset is left.',
              fr: 'Le crash lui a fait oublier ce qu’il avait traité. Il ne reste que l’offset validé.',
            },
            right: ({ metrics }) => metrics.recordsReprocessed === 0,
          },
          {
            says: { en: 'The last record that it processed', fr: 'Le dernier message qu’il a traité' },
            why: {
              en: 'It resumes at the committed offset, which still points to the last record that it processed.',
              fr: 'Il reprend à l’offset validé, qui désigne encore le dernier message qu’il avait traité.',
            },
            right: ({ metrics }) => Number(metrics.recordsReprocessed) > 0,
          },
        ],
      },
    },
    {
      id: 'reprocessing',
      run: SLOW_CONSUMER,
      until: ({ metrics }) => metrics.recordsReprocessed === 1,
      leadIn: {
        en: 'The consumer is about to restart. Watch which record it fetches.',
        fr: 'Le consommateur va redémarrer. Regardez quel message il récupère.',
      },
      says: {
        en: 'The consumer had crashed before it could commit its progress. It resumes at the committed offset, so it processes record {offset} a second time. No record is lost, but some can be processed twice. This guarantee is called **at-least-once delivery**.',
        fr: 'Le consommateur avait planté avant de valider sa progression. Il reprend à l’offset validé, et traite donc le message {offset} une seconde fois. Aucun message n’est perdu, mais certains peuvent être traités deux fois. Cette garantie s’appelle la **livraison au moins une fois**.',
      },
      short: {
        en: 'A record that was processed but not committed is processed again.',
        fr: 'Un message traité, mais pas encore validé, est traité une seconde fois.',
      },
      numbers: (now) => ({ offset: Number(progressOf(activityAt(now), 'g1', 0).repeated[0]) }),
      parts: ['duplicate', 'group-g1'],
      shows: 'picture',
    },
  ],
  limits: {
    en: 'A partition does not keep its records forever. When the **retention** limit is reached, the oldest records are deleted, even if they have not been read. Records are ordered within a partition, but there is no order between partitions.',
    fr: 'Une partition ne garde pas ses messages indéfiniment. Une fois la limite de **rétention** atteinte, les plus anciens sont supprimés, même s’ils n’ont pas été lus. Les messages sont ordonnés dans une partition, mais il n’y a pas d’ordre entre les partitions.',
  },
}
