// Consumers join a group one by one. Throughput grows until each has one partition, and a further consumer is only a spare.
import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { LogSettings } from '../../parameters.ts'
import { PRODUCERS } from '../../picture/activity.ts'
import { consumerFields } from '../../protocol/consumer/consumer.ts'
import { SINGLE_BROKER } from '../situations.ts'
import { rateAt } from './measurements.ts'

const CONSUMERS = ['c1', 'c2', 'c3', 'c4']
const SECOND_JOINS_MS = 4000
const THIRD_JOINS_MS = 9000
const FOURTH_JOINS_MS = 14_000
const CRASH_MS = 19_000

const JOINS = [
  'do c2 leave at 0s',
  'do c3 leave at 0s',
  'do c4 leave at 0s',
  `do c2 join at ${SECOND_JOINS_MS}ms`,
  `do c3 join at ${THIRD_JOINS_MS}ms`,
  `do c4 join at ${FOURTH_JOINS_MS}ms`,
]

/** In records per second: a batch of four takes about 250 ms. The steps measure the rate well after each rebalance. */
const RATE_PER_CONSUMER = 16

function partitionCount({ nodes }: Instant, consumer: string): number {
  return consumerFields.of(nodes[consumer]).assigned?.length ?? 0
}

const allHavePartitions = (now: Instant, consumers: readonly string[]) =>
  consumers.every((id) => partitionCount(now, id) > 0)

const rates = (now: Instant) => ({ sent: rateAt(now, PRODUCERS), processed: rateAt(now, 'g1') })

const hasRateOf = (consumers: number) => (now: Instant) => rates(now).processed === consumers * RATE_PER_CONSUMER

export const scalingAGroup: Walkthrough<LogSettings> = {
  id: 'one-consumer-too-many',
  title: { en: 'Scaling a consumer group', fr: 'Agrandir un groupe de consommateurs' },
  minutes: 4,
  run: {
    variant: 'kafka',
    parameters: {
      ...SINGLE_BROKER,
      groups: 1,
      consumers: 4,
      keys: 0,
      requestRate: 60,
      processingTime: 61,
      maxPollRecords: 4,
      // A consumer with several partitions fetches from one while it processes another, but a consumer with only one waits
      // for every fetch. A fast network makes that wait negligible, so each consumer adds the same throughput.
      latency: 1,
      jitter: 0,
    },
    untilMs: 25_000,
    interventions: JOINS,
  },
  steps: [
    {
      id: 'one-consumer',
      until: SECOND_JOINS_MS - 20,
      leadIn: {
        en: 'One consumer reads this topic. Compare its rate with the producer’s.',
        fr: 'Un seul consommateur lit ce topic. Comparez son débit à celui du producteur.',
      },
      says: {
        en: '@c1 is alone in its **consumer group**, so it reads all three **partitions**. It processes {processed} records per second, but the producer sends {sent}. The number of waiting records, called the **lag**, keeps growing.',
        fr: 'Le @c1 est seul dans son **groupe de consommateurs** : il lit donc les trois **partitions**. Il traite {processed} messages par seconde, alors que le producteur en envoie {sent}. Le nombre de messages en attente, appelé **lag**, ne cesse d’augmenter.',
      },
      short: {
        en: 'One consumer reads all three partitions, and cannot keep up.',
        fr: 'Un seul consommateur lit les trois partitions, et il n’arrive pas à suivre.',
      },
      numbers: rates,
      shows: 'picture',
      hides: ['c2', 'c3', 'c4'],
      holds: [hasRateOf(1)],
      question: {
        premise: {
          en: '@c1 is alone in its Kafka consumer group, so it reads all three partitions, and it cannot keep up. The group uses the range assignor.',
          fr: '@c1 est seul dans son groupe de consommateurs Kafka : il lit donc les trois partitions, et n’arrive pas à suivre. Le groupe utilise l’attribution « range ».',
        },
        asks: {
          en: '@c2 joins the group to help, so the partitions must be reassigned, with Kafka’s original (eager) protocol. What does @c1 do in the meantime?',
          fr: 'Le @c2 rejoint le groupe en renfort, et il faut donc réattribuer les partitions, avec le protocole d’origine de Kafka (« eager »). Que fait le @c1 pendant ce temps ?',
        },
        answers: [
          {
            says: { en: 'It gives up all its partitions', fr: 'Il rend toutes ses partitions' },
            why: {
              en: 'Every consumer stops first, so that two consumers never read the same partition.',
              fr: 'Tous les consommateurs s’arrêtent d’abord, pour que deux d’entre eux ne lisent jamais la même partition.',
            },
            right: (now) => partitionCount(now, 'c1') === 0,
          },
          {
            says: {
              en: 'It hands over one partition and keeps reading',
              fr: 'Il cède une partition et continue de lire',
            },
            why: {
              en: 'Kafka’s newer protocols allow that. This group uses the classic protocol, which stops every consumer.',
              fr: 'Les protocoles récents de Kafka le permettent. Ce groupe utilise le protocole classique, qui arrête tous les consommateurs.',
            },
            right: (now) => partitionCount(now, 'c1') > 0,
          },
        ],
      },
    },
    {
      id: 'rebalance',
      until: ({ nodes }) => nodes.c1?.state === 'joining',
      leadIn: {
        en: '@c2 is about to join. Watch the links between @c1 and the partitions.',
        fr: 'Le @c2 va arriver. Surveillez les liens entre le @c1 et les partitions.',
      },
      says: {
        en: 'The arrival of @c2 triggers a **rebalance**. @c1 finishes its current records and gives up all its partitions. For a moment, no consumer is reading.',
        fr: 'L’arrivée du @c2 déclenche un **rebalance** (rééquilibrage). Le @c1 finit de traiter ses messages, puis rend toutes ses partitions. Pendant un instant, plus aucun consommateur ne lit.',
      },
      short: {
        en: 'During a **rebalance**, the whole group stops reading.',
        fr: 'Pendant un **rebalance**, tout le groupe cesse de lire.',
      },
      hides: ['c3', 'c4'],
      shows: 'picture',
    },
    {
      id: 'two-consumers',
      until: THIRD_JOINS_MS - 20,
      leadIn: {
        en: 'Watch who gets each partition, and then the group’s rate.',
        fr: 'Regardez à qui revient chaque partition, puis surveillez le débit du groupe.',
      },
      says: {
        en: 'The controller, the node that manages the group, has assigned two partitions to @c1 and one to @c2. The two consumers work in parallel, so the group now processes {processed} records per second.',
        fr: 'Le contrôleur, c’est-à-dire le nœud qui gère le groupe, a attribué deux partitions au @c1 et une au @c2. Les deux consommateurs travaillent en parallèle : le groupe traite maintenant {processed} messages par seconde.',
      },
      short: {
        en: 'Two consumers share the partitions, and the group is twice as fast.',
        fr: 'Deux consommateurs se partagent les partitions, et le groupe va deux fois plus vite.',
      },
      numbers: rates,
      hides: ['c3', 'c4'],
      shows: 'picture',
      holds: [hasRateOf(2)],
    },
    {
      id: 'three-consumers',
      until: FOURTH_JOINS_MS - 80,
      leadIn: {
        en: 'A third consumer joins. Compare the two rates again.',
        fr: 'Un troisième consommateur arrive. Comparez de nouveau les deux débits.',
      },
      says: {
        en: '@c3 has joined, so each consumer has one partition. The group now processes {processed} records per second, but that is still not enough. The producer’s rate varies a little, and is currently {sent} records per second.',
        fr: 'Le @c3 a rejoint le groupe, et chaque consommateur a donc sa partition. Le groupe traite maintenant {processed} messages par seconde, mais cela ne suffit toujours pas. Le producteur, dont le débit varie un peu, en envoie {sent} en ce moment.',
      },
      short: {
        en: 'Three consumers have one partition each, but they still fall behind.',
        fr: 'Trois consommateurs ont chacun une partition, mais ils prennent encore du retard.',
      },
      numbers: rates,
      shows: 'picture',
      hides: ['c4'],
      holds: [
        (now) => CONSUMERS.slice(0, 3).every((id) => partitionCount(now, id) === 1),
        (now) => rates(now).processed < rates(now).sent,
        hasRateOf(3),
      ],
      advice: {
        en: 'Many students expect a small gain. Ask them which partition the fourth consumer would read.',
        fr: 'Beaucoup d’étudiants s’attendent à un petit gain. Demandez-leur quelle partition lirait le quatrième consommateur.',
      },
      question: {
        premise: {
          en: 'A Kafka topic has three partitions, and receives about 60 records per second. A consumer group of three consumers reads it, and processes only {processed} records per second.',
          fr: 'Un topic Kafka a trois partitions, et reçoit environ 60 messages par seconde. Un groupe de trois consommateurs le lit, et ne traite que {processed} messages par seconde.',
        },
        asks: { en: 'How much will a fourth consumer help?', fr: 'Qu’apportera un quatrième consommateur ?' },
        answers: [
          {
            says: { en: 'As much as the third did', fr: 'Autant que le troisième' },
            why: {
              en: 'It would need a partition of its own, and the topic has only three.',
              fr: 'Il lui faudrait sa propre partition, et le topic n’en a que trois.',
            },
            right: (now) => allHavePartitions(now, CONSUMERS),
          },
          {
            says: {
              en: 'A little, by sharing the busiest partition',
              fr: 'Un petit gain, en partageant la partition la plus chargée',
            },
            why: {
              en: 'Two consumers would process that partition’s records out of order, so Kafka does not allow it.',
              fr: 'Deux consommateurs traiteraient les messages de cette partition dans le désordre. Kafka ne le permet donc pas.',
            },
            right: false,
          },
          {
            says: { en: 'Not at all', fr: 'Rien du tout' },
            why: {
              en: 'All three partitions already have a consumer.',
              fr: 'Les trois partitions ont déjà un consommateur.',
            },
            right: (now) => partitionCount(now, 'c4') === 0,
          },
        ],
      },
    },
    {
      id: 'idle-consumer',
      until: CRASH_MS - 20,
      leadIn: {
        en: 'Here comes @c4. Watch the links once the rebalance is over.',
        fr: 'Voici le @c4. Observez les liens une fois le rebalance terminé.',
      },
      says: {
        en: 'Within a group, each partition has only one consumer, so @c4 gets no partition. The group still processes {processed} records per second, as it did with three consumers.',
        fr: 'Dans un groupe, chaque partition n’a qu’un consommateur. Le @c4 ne reçoit donc aucune partition. Le groupe traite toujours {processed} messages par seconde, comme avec trois consommateurs.',
      },
      short: {
        en: 'There is no partition left for the fourth consumer.',
        fr: 'Il ne reste aucune partition pour le quatrième consommateur.',
      },
      numbers: rates,
      nodes: ['c4'],
      parts: ['throughput', 'b1'],
      shows: 'picture',
      holds: [hasRateOf(3)],
      question: {
        premise: {
          en: 'A Kafka consumer group has four equally fast consumers, for a topic with three partitions. The group cannot keep up with the producer.',
          fr: 'Un groupe de consommateurs Kafka compte quatre consommateurs de même vitesse, pour un topic à trois partitions. Le groupe n’arrive pas à suivre le producteur.',
        },
        asks: {
          en: '@c2 is about to crash, and will not restart. The group waits 2 s for a silent member (its session timeout). How fast will the group be five seconds later?',
          fr: 'Le @c2 va planter, et ne redémarrera pas. Le groupe attend 2 s un membre silencieux (timeout de session). Quel sera son débit cinq secondes plus tard ?',
        },
        answers: [
          {
            says: { en: 'A third slower than now', fr: 'Un tiers de moins qu’à présent' },
            why: {
              en: 'That would be true if its partition stayed unread. But the controller notices that @c2 is silent, and starts a rebalance.',
              fr: 'Ce serait vrai si sa partition restait sans lecteur. Mais le contrôleur remarque le silence du @c2, et lance un rebalance.',
            },
            right: hasRateOf(2),
          },
          {
            says: { en: 'As fast as now', fr: 'Le même qu’à présent' },
            why: {
              en: 'A rebalance assigns the three partitions to the three remaining consumers.',
              fr: 'Un rebalance attribue les trois partitions aux trois consommateurs restants.',
            },
            right: (now) => allHavePartitions(now, ['c1', 'c3', 'c4']) && hasRateOf(3)(now),
          },
          {
            says: {
              en: 'Stopped, because a rebalance needs every member',
              fr: 'Nul, car un rebalance exige tous les membres',
            },
            why: {
              en: 'A member that stays silent for too long is removed from the group.',
              fr: 'Un membre qui reste trop longtemps silencieux est exclu du groupe.',
            },
            right: hasRateOf(0),
          },
        ],
      },
    },
    {
      id: 'spare-takes-over',
      // Only this step has the crash, which would hide what a fourth partition changes in a “what if?” on an earlier one.
      run: { interventions: [...JOINS, `crash c2 at ${CRASH_MS}ms`] },
      until: CRASH_MS + 5020,
      leadIn: {
        en: '@c2 is about to crash. Keep an eye on its partition, and on the group’s rate.',
        fr: 'Le @c2 va planter. Surveillez sa partition, et le débit du groupe.',
      },
      says: {
        en: '@c2 has crashed and no longer sends **heartbeats**, so the controller has run another rebalance. This time @c4 got a partition, and the group is back to {processed} records per second. An extra consumer does not speed things up, but it serves as a spare.',
        fr: 'Le @c2 a planté et n’envoie plus de **heartbeats** : le contrôleur a donc lancé un nouveau rebalance. Cette fois, le @c4 a reçu une partition, et le groupe traite de nouveau {processed} messages par seconde. Un consommateur en surnombre n’accélère rien, mais il sert de remplaçant.',
      },
      short: {
        en: 'After a crash, the spare consumer gets a partition.',
        fr: 'Après un crash, le consommateur en surnombre reçoit une partition.',
      },
      numbers: rates,
      nodes: ['c4', 'c2'],
      parts: ['throughput', 'b1'],
      shows: 'picture',
      holds: [hasRateOf(3)],
    },
  ],
  limits: {
    en: 'The number of partitions limits how many consumers in a group can work in parallel. You can add partitions later, but some keys then move to another partition, which can break the order of their records. So plan for enough partitions from the start.',
    fr: 'Le nombre de partitions limite le nombre de consommateurs d’un groupe qui travaillent en parallèle. On peut ajouter des partitions plus tard, mais certaines clés changent alors de partition, ce qui peut casser l’ordre de leurs messages. Prévoyez donc assez de partitions dès le départ.',
  },
}
