// What students predict before the task `charge-once`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { QueueSettings } from '../parameters.ts'

const LONG = { visibilityTimeout: 60_000 }
const EXTENDED = { visibilityTimeout: 15_000, extendLease: true }
const CRASH = 'crash c1 at 10s'

function paymentRun(protection: typeof LONG, fault: string) {
  const parameters = { requestRate: 0, jitter: 0, serviceTime: 40_000, ...protection }
  return { parameters, untilMs: 120_000, interventions: ['ask producer send at 1s', fault] }
}

const charges = ({ metrics }: Instant) => (metrics.done ?? 0) + (metrics.doneAgain ?? 0)
const isPaid = (instant: Instant) => charges(instant) > 0
const seconds = ({ t }: Instant) => Math.round(t / US_PER_S)

export const leasePrediction: readonly Step<QueueSettings>[] = [
  {
    id: 'long-timeout',
    run: paymentRun(LONG, CRASH),
    until: 9900,
    speed: 2.5,
    leadIn: { en: 'Worker 1 takes a payment that needs 40 s.', fr: 'Le worker 1 prend un paiement qui demande 40 s.' },
    says: {
      en: 'Worker 1 took the payment at 1 s, and needs 40 s. The visibility timeout is 60 s, so no other worker will get it in the meantime.',
      fr: 'Le worker 1 a pris le paiement à 1 s, et il lui faut 40 s. Le délai de visibilité est de 60 s : aucun autre worker ne le recevra entre-temps.',
    },
    short: {
      en: 'The payment started at 1 s and needs 40 s. The visibility timeout is 60 s.',
      fr: 'Le paiement a commencé à 1 s et demande 40 s. Le délai de visibilité est de 60 s.',
    },
    question: {
      premise: {
        en: 'Several workers take payment messages from a queue, whose visibility timeout is 60 s. A payment takes 40 s, and Worker 1 took one at 1 s. The other workers are idle.',
        fr: 'Plusieurs workers prennent des paiements dans une file, dont le délai de visibilité est de 60 s. Un paiement demande 40 s, et le worker 1 en a pris un à 1 s. Les autres workers sont libres.',
      },
      asks: {
        en: 'Worker 1 is about to crash, at 10 s. When will the payment be made?',
        fr: 'Le worker 1 va planter, à 10 s. Quand le paiement aboutira-t-il ?',
      },
      answers: [
        {
          says: { en: 'At about 50 s', fr: 'Vers 50 s' },
          why: {
            en: 'The queue does not see the crash, and hides the message for the whole minute.',
            fr: 'La file ne voit pas le crash, et masque le message pendant toute la minute.',
          },
          right: (instant) => seconds(instant) < 55,
        },
        {
          says: { en: 'At about 60 s', fr: 'Vers 60 s' },
          why: {
            en: 'That is when another worker gets the message. It then has to start from the beginning.',
            fr: 'C’est alors qu’un autre worker reçoit le message. Il doit ensuite tout reprendre du début.',
          },
          right: (instant) => seconds(instant) >= 55 && seconds(instant) < 80,
        },
        {
          says: { en: 'At about 100 s', fr: 'Vers 100 s' },
          why: {
            en: 'The message stays hidden for 60 s, and another worker then needs 40 s.',
            fr: 'Le message reste masqué 60 s, puis il faut 40 s à un autre worker.',
          },
          right: (instant) => seconds(instant) >= 80,
        },
      ],
    },
  },
  {
    id: 'long-wait',
    run: paymentRun(LONG, CRASH),
    until: isPaid,
    speed: 14,
    numbers: (instant) => ({ at: seconds(instant) }),
    leadIn: {
      en: 'Worker 1 crashes. Watch when another worker gets the message.',
      fr: 'Le worker 1 plante. Observez quand un autre worker reçoit le message.',
    },
    says: {
      en: 'The payment is made at {at} s. For most of a minute, nobody was working on it.',
      fr: 'Le paiement aboutit à {at} s. Pendant près d’une minute, personne ne le traitait.',
    },
    short: {
      en: 'With a 60 s timeout, the crash delays the payment until {at} s.',
      fr: 'Avec un délai de 60 s, le crash retarde le paiement jusqu’à {at} s.',
    },
    question: {
      premise: {
        en: 'A payment takes 40 s, and its queue has a visibility timeout of 60 s. @c1 took the message at 1 s, and crashed at 10 s. Another worker later started again from the beginning, and finished at {at} s.',
        fr: 'Un paiement prend 40 s, et sa file a un délai de visibilité de 60 s. @c1 a pris le message à 1 s, et a planté à 10 s. Un autre worker a ensuite tout recommencé, et a terminé à {at} s.',
      },
      asks: {
        en: 'Suppose the timeout is 15 s, and a worker keeps extending it while it works. After the same crash, when will the payment be made?',
        fr: 'Supposons un délai de 15 s, que le worker prolonge tant qu’il travaille. Après le même crash, quand le paiement aboutira-t-il ?',
      },
      answers: [
        {
          says: { en: 'Sooner', fr: 'Plus tôt' },
          why: {
            en: 'A crashed worker stops extending the timeout, so the message is redelivered within 15 s.',
            fr: 'Un worker planté ne prolonge plus le délai : le message est relivré dans les 15 s.',
          },
          right: (instant) => seconds(instant) < 95,
        },
        {
          says: { en: 'At the same time', fr: 'Au même moment' },
          why: {
            en: 'The queue waits for what is left of 15 s, instead of a minute.',
            fr: 'La file attend ce qui reste de 15 s, au lieu d’une minute.',
          },
          right: (instant) => seconds(instant) >= 95 && seconds(instant) <= 105,
        },
        {
          says: { en: 'Later', fr: 'Plus tard' },
          why: { en: 'Only a running worker extends the timeout.', fr: 'Seul un worker en marche prolonge le délai.' },
          right: (instant) => seconds(instant) > 105,
        },
      ],
    },
  },
  {
    id: 'extended',
    run: paymentRun(EXTENDED, CRASH),
    fromMs: 9900,
    until: isPaid,
    speed: 9,
    numbers: (instant) => ({ at: seconds(instant) }),
    leadIn: {
      en: 'The timeout is now short, and extended. Worker 1 crashes again.',
      fr: 'Le délai est maintenant court, et prolongé. Le worker 1 plante de nouveau.',
    },
    says: {
      en: 'The payment is made at {at} s. Extending a short timeout protects slow work, and still reveals a crash quickly.',
      fr: 'Le paiement aboutit à {at} s. Prolonger un délai court protège un traitement lent, tout en révélant vite un crash.',
    },
    short: {
      en: 'With a short timeout that the worker extends, the payment is made at {at} s.',
      fr: 'Avec un délai court que le worker prolonge, le paiement aboutit à {at} s.',
    },
    question: {
      premise: {
        en: 'Workers take payments from a queue, and keep extending its 15 s visibility timeout while they work. A running worker always finishes its payment, which takes 40 s, and does not check for duplicates. @c1 has just started one.',
        fr: 'Des workers prennent des paiements dans une file, et prolongent son délai de visibilité de 15 s tant qu’ils travaillent. Un worker qui fonctionne termine toujours son paiement, en 40 s, et ne cherche pas les doublons. @c1 vient d’en commencer un.',
      },
      asks: {
        en: 'Keep the extended timeout. This time, Worker 1 keeps running, but loses its connection to the queue. How many times will the card be charged?',
        fr: 'Gardons le délai prolongé. Cette fois, le worker 1 continue de tourner, mais perd sa connexion à la file. Combien de fois la carte sera-t-elle débitée ?',
      },
      answers: [
        {
          says: { en: 'Never', fr: 'Jamais' },
          why: {
            en: 'Worker 1 already has the message, and does not need the queue to charge the card.',
            fr: 'Le worker 1 a déjà le message, et n’a pas besoin de la file pour débiter la carte.',
          },
          right: (instant) => charges(instant) === 0,
        },
        {
          says: { en: 'Once', fr: 'Une fois' },
          why: {
            en: 'The extensions no longer reach the queue, so it gives the message to another worker.',
            fr: 'Les prolongations n’atteignent plus la file, qui confie le message à un autre worker.',
          },
          right: (instant) => charges(instant) === 1,
        },
        {
          says: { en: 'Twice', fr: 'Deux fois' },
          why: {
            en: 'To the queue, a worker that is cut off looks like one that has crashed. Both workers finish the payment.',
            fr: 'Pour la file, un worker isolé ressemble à un worker planté. Les deux workers terminent le paiement.',
          },
          right: (instant) => charges(instant) === 2,
        },
      ],
    },
  },
  {
    id: 'cut-off',
    run: paymentRun(EXTENDED, 'cut c1--queue from 10s'),
    fromMs: 9900,
    until: 70_000,
    speed: 10,
    holds: [(instant) => charges(instant) === 2],
    leadIn: {
      en: 'Worker 1 is cut off from the queue. Count the charges.',
      fr: 'Le worker 1 est coupé de la file. Comptez les débits.',
    },
    says: {
      en: 'The card is charged twice. A well-chosen timeout makes duplicates rare, but only an idempotent payment makes them harmless.',
      fr: 'La carte est débitée deux fois. Un délai bien choisi rend les doublons rares, mais seul un paiement idempotent les rend inoffensifs.',
    },
    short: {
      en: 'The card is charged twice: no timeout rules out every duplicate.',
      fr: 'La carte est débitée deux fois : aucun délai n’exclut tous les doublons.',
    },
  },
]
