// A story about the visibility timeout: it saves a payment after a crash, but duplicates a payment that is too slow.
import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { QueueSettings } from '../../parameters.ts'
import { consumerFields } from '../../protocol/consumer.ts'
import { SLOW_PAYMENT, SQS_DEFAULTS, sendCommands } from '../situations.ts'

const charges = ({ metrics }: RunInstant) => Number(metrics.done) + Number(metrics.doneAgain)
const hasDeadLetter = ({ metrics }: RunInstant) => metrics.setAside === 1
const holdsFirstMessage = (worker: string, { nodes }: RunInstant) =>
  consumerFields.of(nodes[worker]).holds?.join() === '1'
const isQueueEmpty = ({ nodes }: RunInstant) => nodes.queue?.state === 'empty'

/** Sends the messages one after another, so that each can be followed. */
const sendInTurn = (count: number) =>
  Array.from({ length: count }, (_, index) => sendCommands(1, `${1000 + 500 * index}ms`)).flat()

/** A slow network keeps the messages visible, even when a step plays fast. */
const LONG_PAYMENT = { ...SLOW_PAYMENT, latency: 1000 }
const QUICK_PAYMENTS = { parameters: { ...SQS_DEFAULTS, serviceTime: 4000, latency: 600 }, untilMs: 40_000 }
const FIVE_PAYMENTS = { ...QUICK_PAYMENTS, interventions: sendInTurn(5) }
const CRASH = { ...QUICK_PAYMENTS, interventions: [...sendInTurn(3), 'crash c1 at 4s'] }

export const onePaymentTwoWorkers: Walkthrough<QueueSettings> = {
  id: 'one-payment-two-workers',
  title: { en: 'One payment, two workers', fr: 'Un paiement, deux workers' },
  minutes: 5,
  run: { variant: 'lease', parameters: LONG_PAYMENT, untilMs: 120_000, interventions: sendCommands(1, '1s') },
  shows: 'picture',
  steps: [
    {
      id: 'competing-consumers',
      run: FIVE_PAYMENTS,
      fromMs: 900,
      until: 4500,
      speed: 0.7,
      leadIn: {
        en: 'A shop sends five numbered payments to a queue. Follow the first ones, and look at what they leave behind.',
        fr: 'Une boutique envoie cinq paiements numérotés à une file. Suivez les premiers, et regardez ce qu’ils laissent derrière eux.',
      },
      says: {
        en: 'A shop, the producer, has put five messages in a queue. Each one says to charge a customer’s card. Three workers take one message each: they are **competing consumers**. The queue keeps a copy of these three messages, drawn hollow because it is hidden from the other workers.',
        fr: 'Une boutique, le producteur, a déposé cinq messages dans une file. Chacun demande de débiter la carte d’un client. Trois workers prennent un message chacun : ce sont des **consommateurs concurrents**. La file garde une copie de ces trois messages, dessinée en creux car elle est masquée aux autres workers.',
      },
      short: {
        en: 'Three **competing consumers** each take a different message from the queue.',
        fr: 'Trois **consommateurs concurrents** prennent chacun un message différent dans la file.',
      },
      hides: ['card'],
      holds: [({ metrics }) => metrics.waiting === 2],
    },
    {
      id: 'acknowledgement',
      run: FIVE_PAYMENTS,
      until: 13_200,
      speed: 1.2,
      leadIn: {
        en: 'The workers are about to finish. Watch the hollow copies in the queue.',
        fr: 'Les workers vont bientôt terminer. Observez les copies en creux dans la file.',
      },
      says: {
        en: 'After charging the card, a worker sends the queue an **acknowledgement**, or ack. Only then does the queue delete the message. The queue is now empty, and there are {times} green squares, one for each charge.',
        fr: 'Après avoir débité la carte, un worker envoie à la file un **acquittement**, ou ack. C’est seulement à ce moment que la file supprime le message. Elle est maintenant vide, et il y a {times} carrés verts, un par débit.',
      },
      short: {
        en: 'The queue only deletes a message when it receives an **acknowledgement**.',
        fr: 'La file ne supprime un message qu’après avoir reçu son **acquittement**.',
      },
      numbers: (now) => ({ times: charges(now) }),
      nodes: ['queue'],
      parts: ['card'],
      holds: [isQueueEmpty, (now) => charges(now) === 5],
    },
    {
      id: 'visibility-timeout',
      run: CRASH,
      fromMs: 900,
      until: 5500,
      speed: 0.7,
      leadIn: {
        en: 'Let’s start again with three payments. Keep an eye on @c1 and on message 1.',
        fr: 'Recommençons avec trois paiements. Surveillez @c1 et le message 1.',
      },
      says: {
        en: '@c1 has crashed while processing message 1. The other two workers will be free in a few seconds.',
        fr: '@c1 a planté pendant qu’il traitait le message 1. Les deux autres workers seront libres dans quelques secondes.',
      },
      short: {
        en: '@c1 crashes while it is processing message 1.',
        fr: '@c1 plante pendant qu’il traite le message 1.',
      },
      nodes: ['c1', 'queue'],
      hides: ['card'],
      question: {
        premise: {
          en: 'Three workers take payment messages from a queue, and acknowledge each one after 4 s of work. The queue’s visibility timeout is 30 s. @c1 has crashed while processing message 1. The other two will be free in a few seconds.',
          fr: 'Trois workers prennent des messages de paiement dans une file, et acquittent chacun après 4 s de travail. Le délai de visibilité est de 30 s. @c1 a planté pendant qu’il traitait le message 1. Les deux autres seront libres dans quelques secondes.',
        },
        asks: { en: 'What happens to message 1?', fr: 'Que devient le message 1 ?' },
        answers: [
          {
            says: {
              en: 'Another worker gets it as soon as one is free',
              fr: 'Il est confié au premier worker qui se libère',
            },
            why: {
              en: 'The queue doesn’t know about the crash. It assumes that @c1 is still working, and keeps the message hidden.',
              fr: 'La file n’est pas informée du crash. Elle suppose que @c1 travaille encore, et le message reste masqué.',
            },
            right: (now) => charges(now) === 3,
          },
          {
            says: {
              en: 'Another worker gets it, but much later',
              fr: 'Il est confié à un autre worker, mais bien plus tard',
            },
            why: {
              en: 'No acknowledgement arrives within 30 seconds, so the message becomes visible again.',
              fr: 'Aucun acquittement n’arrive dans les 30 secondes : le message redevient donc visible.',
            },
            right: (now) => holdsFirstMessage('c2', now),
          },
          {
            says: { en: 'It is lost', fr: 'Il est perdu' },
            why: {
              en: 'The queue still has the message, because no worker has acknowledged it.',
              fr: 'La file possède toujours le message, puisque aucun worker ne l’a acquitté.',
            },
            right: (now) => isQueueEmpty(now) && charges(now) < 3,
          },
        ],
      },
    },
    {
      id: 'redelivery',
      run: CRASH,
      until: 33_500,
      speed: 3.2,
      leadIn: {
        en: 'Time now runs faster. Watch message 1 in the queue.',
        fr: 'Le temps s’écoule maintenant plus vite. Observez le message 1 dans la file.',
      },
      says: {
        en: 'The queue only hides a message for 30 seconds. This is the **visibility timeout**, which the ring counts down. It expired without an acknowledgement, so the queue delivered message 1 again, to @c2. Thanks to this **redelivery**, the crash only delays the payment.',
        fr: 'La file ne masque un message que pendant 30 secondes : c’est le **délai de visibilité**, que décompte l’anneau. Il a expiré sans acquittement, et la file a livré de nouveau le message 1, à @c2. Grâce à cette **relivraison**, le crash ne fait que retarder le paiement.',
      },
      short: {
        en: 'The **visibility timeout** expires, and a **redelivery** gives message 1 to @c2.',
        fr: 'Le **délai de visibilité** expire, et une **relivraison** confie le message 1 à @c2.',
      },
      nodes: ['c2', 'queue'],
    },
    {
      id: 'timeout-too-short',
      fromMs: 900,
      until: 37_000,
      speed: 3.8,
      leadIn: {
        en: 'This time, a single payment takes 45 seconds. Compare the worker’s progress bar with the ring.',
        fr: 'Cette fois, un seul paiement prend 45 secondes. Comparez la barre de progression du worker et l’anneau.',
      },
      says: {
        en: 'This payment takes 45 seconds. The visibility timeout expires after 30, so the queue redelivers the message to @c2 while @c1 is still working. The queue will only accept an ack from the worker that received the message last.',
        fr: 'Ce paiement prend 45 secondes. Comme le délai de visibilité expire au bout de 30 secondes, la file relivre le message à @c2 alors que @c1 y travaille encore. Elle n’acceptera que l’ack du dernier worker à avoir reçu le message.',
      },
      short: {
        en: 'The timeout is too short, so two workers process the same payment.',
        fr: 'Le délai est trop court : deux workers traitent le même paiement.',
      },
      nodes: ['c1', 'c2', 'queue'],
      hides: ['card'],
      holds: [(now) => holdsFirstMessage('c1', now) && holdsFirstMessage('c2', now)],
      question: {
        premise: {
          en: 'Three workers share a queue whose visibility timeout is 30 s. A payment takes 45 s, so its message has been redelivered to @c2 while @c1 is still working. The queue only accepts an ack from the worker that received the message last.',
          fr: 'Trois workers partagent une file dont le délai de visibilité est de 30 s. Un paiement prend 45 s : son message a donc été relivré à @c2, alors que @c1 y travaille encore. La file n’accepte que l’ack du dernier worker à avoir reçu le message.',
        },
        asks: {
          en: 'Both workers will finish the payment and send an ack. Which ack will delete the message?',
          fr: 'Les deux workers vont terminer le paiement et envoyer un ack. Lequel de ces acks supprimera le message ?',
        },
        answers: [
          {
            says: { en: 'The ack from @c1', fr: 'Celui de @c1' },
            why: {
              en: 'The queue has redelivered the message since @c1 received it, so it ignores this ack.',
              fr: 'Le message a été relivré depuis que @c1 l’a reçu : la file ignore donc cet ack.',
            },
            right: (now) => isQueueEmpty(now) && charges(now) === 1,
          },
          {
            says: { en: 'The ack from @c2', fr: 'Celui de @c2' },
            why: {
              en: '@c2 also needs 45 seconds, so the queue redelivers the message again before this ack arrives.',
              fr: '@c2 a lui aussi besoin de 45 secondes : la file relivre encore le message avant de recevoir cet ack.',
            },
            right: (now) => isQueueEmpty(now) && charges(now) === 2,
          },
          {
            says: { en: 'Neither of them', fr: 'Aucun des deux' },
            why: {
              en: 'Each worker finishes 15 seconds after the queue has given the message to another.',
              fr: 'Chaque worker termine 15 secondes après que la file a confié le message à un autre.',
            },
            right: (now) => !isQueueEmpty(now),
          },
        ],
      },
      advice: {
        en: 'Many students think that the first worker owns the message until it has finished. Point at the countdown: the worker only has 30 seconds.',
        fr: 'Beaucoup d’étudiants pensent que le message appartient au premier worker jusqu’à ce qu’il ait terminé. Montrez le compte à rebours : le worker ne dispose que de 30 secondes.',
      },
    },
    {
      id: 'late-acks',
      until: 81_000,
      speed: 4.5,
      leadIn: {
        en: 'Follow each ack to the queue. Does the hollow copy disappear?',
        fr: 'Suivez chaque ack jusqu’à la file. La copie en creux disparaît-elle ?',
      },
      says: {
        en: '@c1 and @c2 have both charged the card, but their acks arrived too late. The queue has therefore kept the message, and has delivered it a third time. @c3 is now processing the same payment.',
        fr: '@c1 et @c2 ont tous deux débité la carte, mais leurs acks sont arrivés trop tard. La file a conservé le message, et l’a livré une troisième fois. @c3 traite donc à son tour le même paiement.',
      },
      short: {
        en: 'Both acks arrive too late, so the message is delivered a third time.',
        fr: 'Les deux acks arrivent trop tard : le message est livré une troisième fois.',
      },
      nodes: ['c1', 'c2', 'c3', 'queue'],
      parts: ['card'],
      holds: [(now) => charges(now) === 2, (now) => holdsFirstMessage('c3', now)],
    },
    {
      id: 'dead-letter-queue',
      until: 110_000,
      speed: 3.5,
      leadIn: {
        en: 'The third delivery is under way. Follow the queue’s copy.',
        fr: 'La troisième livraison est en cours. Suivez la copie que garde la file.',
      },
      says: {
        en: 'This queue gives up after three deliveries. It moves the message to a **dead-letter queue** (DLQ), where someone can inspect it later. No worker has failed, yet the card was charged {times} times for one payment.',
        fr: 'Cette file abandonne après trois livraisons. Elle déplace le message dans une **dead-letter queue** (DLQ), une file à part où l’on pourra l’examiner. Aucun worker n’est tombé en panne, et pourtant la carte a été débitée {times} fois pour un seul paiement.',
      },
      short: {
        en: 'The card is charged {times} times, and the message goes to the **dead-letter queue**.',
        fr: 'La carte est débitée {times} fois, et le message finit dans la **dead-letter queue**.',
      },
      numbers: (now) => ({ times: charges(now) }),
      parts: ['card', 'deadLetters'],
      holds: [hasDeadLetter, (now) => charges(now) === 3, (now) => now.claims['one-at-a-time']?.verdict === 'violated'],
      question: {
        premise: {
          en: 'Three workers take payment messages from a queue whose visibility timeout is 30 s. One payment took 45 s, so its message was delivered to each worker in turn, and the card was charged {times} times.',
          fr: 'Trois workers prennent des messages de paiement dans une file dont le délai de visibilité est de 30 s. Un paiement a pris 45 s : son message a donc été livré à chaque worker tour à tour, et la carte a été débitée {times} fois.',
        },
        asks: {
          en: 'A visibility timeout of one hour would prevent these duplicates. What would be the drawback?',
          fr: 'Un délai de visibilité d’une heure éviterait ces doublons. Quel en serait l’inconvénient ?',
        },
        answers: [
          {
            says: {
              en: 'A crash would delay a payment by an hour',
              fr: 'Un crash retarderait un paiement d’une heure',
            },
            why: {
              en: 'The queue only redelivers a crashed worker’s message when the timeout expires.',
              fr: 'La file ne relivre le message d’un worker en panne qu’à l’expiration du délai.',
            },
            right: true,
          },
          {
            says: {
              en: 'The other workers would be blocked for an hour',
              fr: 'Les autres workers seraient bloqués pendant une heure',
            },
            why: {
              en: 'The timeout only hides one message. The other workers can still take the rest.',
              fr: 'Le délai ne masque qu’un message. Les autres workers peuvent toujours prendre les suivants.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'extended-timeout',
      run: { parameters: { ...LONG_PAYMENT, extendLease: true } },
      twin: { parameters: { extendLease: false } },
      fromMs: 12_000,
      until: 110_000,
      speed: 10,
      leadIn: {
        en: 'The same payment runs twice. In one run, the worker asks for more time. Watch the two rings.',
        fr: 'Le même paiement est joué deux fois. Dans un cas, le worker demande plus de temps. Observez les deux anneaux.',
      },
      says: {
        en: 'A better solution is to keep the short timeout, and have @c1 extend it while it works. Its ack is now accepted, and the card is charged once instead of {twin} times. If the worker crashed, the extensions would stop and the message would come back within 30 seconds.',
        fr: 'Mieux vaut garder un délai court, que @c1 prolonge tant qu’il travaille. Son ack est alors accepté, et la carte est débitée une fois au lieu de {twin}. Si le worker plantait, les prolongations cesseraient et le message réapparaîtrait dans les 30 secondes.',
      },
      short: {
        en: 'When the worker extends the timeout, the card is charged only once.',
        fr: 'Quand le worker prolonge le délai, la carte n’est débitée qu’une fois.',
      },
      numbers: (now) => ({ twin: now.twin ? charges(now.twin) : 0 }),
      holds: [(now) => charges(now) === 1, isQueueEmpty],
    },
  ],
  limits: {
    en: 'A queue only guarantees **at-least-once delivery**. If the network loses an ack, the message is delivered again, whatever the timeout. Each payment therefore needs a unique identifier, its **idempotency key**, so that a second charge can be recognized and skipped.',
    fr: 'Une file ne garantit qu’une **livraison au moins une fois**. Si le réseau perd un ack, le message est relivré, quel que soit le délai. Chaque paiement doit donc porter un identifiant unique, sa **clé d’idempotence**, qui permet de reconnaître un second débit et de l’écarter.',
  },
}
