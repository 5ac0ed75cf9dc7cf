// The same leader crash twice: with acks=1 it loses an acknowledged record, and with acks=all it does not.

import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import type { LogSettings } from '../../parameters.ts'
import type { LogTrace } from '../../protocol/trace.ts'
import { acknowledgedOffsets, logOffset } from './measurements.ts'

const FOLLOWERS = ['b2', 'b3']
const ACKS_ONE = { partitions: 1, producers: 1, groups: 1, consumers: 1, keys: 0, requestRate: 0, acks: '1' } as const
const SECOND_SENT_MS = 1000
const CRASH_MS = 1060

const LEADER_CRASH = [
  'ask p1 send value=A at 500ms',
  'cut b1--b2 from 990ms to 2s',
  'cut b1--b3 from 990ms to 2s',
  `ask p1 send value=B at ${SECOND_SENT_MS}ms`,
  `crash b1 at ${CRASH_MS}ms`,
]
const ACKS_ALL = { parameters: { ...ACKS_ONE, acks: 'all' }, interventions: LEADER_CRASH } as const

const allEndAt = (now: Instant, brokers: readonly string[], end: number) =>
  brokers.every((id) => logOffset(now, id, 'end') === end)
const lost = ({ metrics }: Instant) => Number(metrics.recordsLost)

export const acksAndFailover: Walkthrough<LogSettings, LogTrace> = {
  id: 'acknowledged-and-lost',
  title: { en: 'acks=1 or acks=all?', fr: 'acks=1 ou acks=all ?' },
  minutes: 4,
  run: {
    variant: 'kafka',
    parameters: ACKS_ONE,
    untilMs: 7000,
    interventions: [...LEADER_CRASH, 'ask p1 send value=C at 4s', 'restart b1 at 6s'],
  },
  steps: [
    {
      id: 'replication',
      fromMs: 480,
      until: 600,
      leadIn: {
        en: 'The producer sends record A. Follow it from one broker to the others.',
        fr: 'Le producteur envoie le message A. Suivez-le d’un broker aux autres.',
      },
      says: {
        en: 'Three servers, or brokers, each keep a copy of the same list of records. The producer sends record A to the **leader**, @b1. The other two, its **followers**, then copy it.',
        fr: 'Trois serveurs, ou brokers, gardent chacun une copie du même journal de messages. Le producteur envoie le message A au **leader**, @b1. Les deux autres, ses **followers**, le copient ensuite.',
      },
      short: {
        en: 'The **leader** appends record A, and the **followers** copy it.',
        fr: 'Le **leader** ajoute le message A à son journal, et les **followers** le copient.',
      },
      shows: 'picture',
      hides: ['receipts', 'acks'],
      holds: [(now) => allEndAt(now, ['b1', ...FOLLOWERS], 1)],
    },
    {
      id: 'acks-one',
      fromMs: SECOND_SENT_MS - 20,
      until: (now) => acknowledgedOffsets(now).length === 2,
      leadIn: {
        en: 'Two links are about to be cut, just before record B. Watch what comes back to the producer.',
        fr: 'Deux liens vont être coupés, juste avant le message B. Regardez ce qui revient au producteur.',
      },
      says: {
        en: 'The links to the followers are now cut, so only @b1 gets record B. The producer’s **acks** setting is 1, which means that one copy is enough. @b1 therefore acknowledges B: it tells the producer that B is stored.',
        fr: 'Les liens vers les followers sont coupés : seul @b1 reçoit le message B. Le réglage **acks** du producteur vaut 1, ce qui signifie qu’une seule copie suffit. @b1 acquitte donc B : il confirme au producteur que B est stocké.',
      },
      short: {
        en: 'With acks=1, the leader acknowledges B before any follower has it.',
        fr: 'Avec acks=1, le leader acquitte B avant qu’un follower l’ait copié.',
      },
      shows: 'picture',
      holds: [(now) => allEndAt(now, FOLLOWERS, 1)],
      advice: {
        en: 'Students may object that @b1 could have B on its disk. That would not help. When @b1 returns as a follower, it deletes any record that the new leader does not have.',
        fr: 'On vous objectera peut-être que @b1 pourrait avoir B sur son disque. Cela ne changerait rien. Quand @b1 revient comme follower, il supprime tout message que le nouveau leader n’a pas.',
      },
      question: {
        premise: {
          en: 'A Kafka partition has three replicas, and @b1 is its leader. The links to both followers have just been cut, but they still count as in sync. The producer, with acks=1, has since sent record B and received an acknowledgement. A failover takes about 2 s.',
          fr: 'Une partition Kafka a trois réplicas, et @b1 en est le leader. Les liens vers les deux followers viennent d’être coupés, mais ceux-ci comptent encore comme synchronisés. Depuis, le producteur, avec acks=1, a envoyé le message B et reçu un acquittement. Un failover prend environ 2 s.',
        },
        asks: {
          en: '@b1 is about to crash. Will record B survive?',
          fr: '@b1 va planter. Le message B survivra-t-il ?',
        },
        answers: [
          {
            says: { en: 'Yes, because it was acknowledged', fr: 'Oui, puisqu’il a été acquitté' },
            why: {
              en: 'With acks=1, the acknowledgement only means that the leader had the record.',
              fr: 'Avec acks=1, l’acquittement signifie seulement que le leader avait le message.',
            },
            right: (now) => lost(now) === 0,
          },
          {
            says: { en: 'Yes, once @b1 has restarted', fr: 'Oui, une fois @b1 redémarré' },
            why: {
              en: 'A follower becomes leader in the meantime. When @b1 returns, it must copy the new leader’s log.',
              fr: 'Entre-temps, un follower devient leader. À son retour, @b1 doit copier le journal de ce nouveau leader.',
            },
            right: false,
          },
          {
            says: { en: 'No, it will be lost', fr: 'Non, il sera perdu' },
            why: {
              en: 'No follower has a copy of B, and one of the followers becomes the new leader.',
              fr: 'Aucun follower n’a de copie de B, et c’est l’un d’eux qui devient le nouveau leader.',
            },
            right: (now) => lost(now) === 1,
          },
        ],
      },
    },
    {
      id: 'record-lost',
      fromMs: CRASH_MS - 20,
      until: (now) => now.nodes.b1?.state === 'crashed' && lost(now) === 1,
      leadIn: {
        en: '@b1 is about to crash. Watch who takes over, and look at its log.',
        fr: '@b1 va planter. Regardez qui prend le relais, et observez son journal.',
      },
      says: {
        en: '@b1 has crashed. Kafka chooses a new leader among the up-to-date brokers, the **in-sync replicas** (ISR), and picks @b2. A follower only leaves the ISR after a timeout, so @b2 still counted as in sync. But @b2 never received B, so this acknowledged record is lost.',
        fr: '@b1 a planté. Kafka choisit un nouveau leader parmi les réplicas synchronisés, c’est-à-dire les brokers à jour, qui forment l’**ISR**. Il désigne @b2. Comme un follower ne sort de l’ISR qu’au bout d’un certain délai, @b2 était encore considéré comme synchronisé. Or @b2 n’a jamais reçu B : ce message acquitté est perdu.',
      },
      short: {
        en: 'The new leader never received B, so an acknowledged record is lost.',
        fr: 'Le nouveau leader n’a jamais reçu B : un message acquitté est perdu.',
      },
      shows: 'picture',
      nodes: ['b2'],
      parts: ['lost'],
      question: {
        premise: {
          en: '@b1, the leader of a Kafka partition, acknowledged records A and B with acks=1, and then crashed. @b2 is the new leader. It had copied A, but never received B.',
          fr: '@b1, leader d’une partition Kafka, a acquitté les messages A et B avec acks=1, puis a planté. @b2 est le nouveau leader. Il avait copié A, mais n’a jamais reçu B.',
        },
        asks: {
          en: 'A record’s position in the log is its **offset**: A has 0, and B had 1. The producer now sends record C. Which offset does C get?',
          fr: 'La position d’un message dans le journal est son **offset** : 0 pour A, 1 pour B. Le producteur envoie maintenant le message C. Quel sera l’offset de C ?',
        },
        answers: [
          {
            says: { en: 'Offset 2, which leaves a gap', fr: 'L’offset 2, ce qui laisse un trou' },
            why: {
              en: '@b2 does not know that B existed, so it has no reason to leave a gap.',
              fr: '@b2 ignore que B a existé. Il n’a donc aucune raison de laisser un trou.',
            },
            right: (now) => acknowledgedOffsets(now)[2] === 2,
          },
          {
            says: { en: 'Offset 1, the same as B', fr: 'L’offset 1, comme B' },
            why: {
              en: 'In the new leader’s log, offset 1 is the next free offset.',
              fr: 'Dans le journal du nouveau leader, l’offset 1 est le premier offset libre.',
            },
            right: (now) => acknowledgedOffsets(now)[2] === 1,
          },
          {
            says: { en: 'None, because @b2 reports an error', fr: 'Aucun, car @b2 signale une erreur' },
            why: {
              en: '@b1 was the only broker that knew about B, so @b2 cannot detect the loss.',
              fr: '@b1 était le seul broker à connaître B. @b2 ne peut donc pas détecter la perte.',
            },
            right: (now) => acknowledgedOffsets(now).length < 3,
          },
        ],
      },
    },
    {
      id: 'offset-reused',
      fromMs: 3980,
      until: (now) => acknowledgedOffsets(now).length === 3 && logOffset(now, 'b2', 'hw') === 2,
      leadIn: {
        en: 'The producer sends record C. Watch where it lands.',
        fr: 'Le producteur envoie le message C. Regardez où il se place.',
      },
      says: {
        en: '@b2 appends C at offset 1. The producer now has two acknowledgements for the same offset, one for B and one for C. It has never received an error.',
        fr: '@b2 ajoute C à l’offset 1. Le producteur a maintenant deux acquittements pour le même offset, l’un pour B et l’autre pour C. Il n’a jamais reçu d’erreur.',
      },
      short: {
        en: 'C takes the offset of B, and the producer never gets an error.',
        fr: 'C prend l’offset de B, et le producteur ne reçoit aucune erreur.',
      },
      shows: 'picture',
      parts: ['receipts'],
      holds: [({ metrics }) => metrics.recordsGivenUp === 0],
    },
    {
      id: 'old-leader-returns',
      fromMs: 5980,
      until: (now) => now.t > 6.3 * US_PER_S && allEndAt(now, ['b1', ...FOLLOWERS], 2),
      leadIn: {
        en: '@b1 is about to restart. Compare its log with the other two.',
        fr: '@b1 va redémarrer. Comparez son journal aux deux autres.',
      },
      says: {
        en: '@b1 restarts as a follower and copies the new leader’s log. All three brokers now have A and C, and none of them has B.',
        fr: '@b1 redémarre comme follower et copie le journal du nouveau leader. Les trois brokers ont maintenant A et C, et aucun n’a B.',
      },
      short: {
        en: '@b1 returns as a follower, and no broker has B any more.',
        fr: '@b1 revient comme follower, et plus aucun broker n’a B.',
      },
      shows: 'picture',
      nodes: ['b1', ...FOLLOWERS],
      advice: {
        en: 'Ask which setting the students would choose for payments, and which for counting page views. Waiting for the followers is safer, but slower.',
        fr: 'Demandez aux étudiants quel réglage ils choisiraient pour des paiements, puis pour compter des pages vues. Attendre les followers est plus sûr, mais plus lent.',
      },
    },
    {
      id: 'acks-all',
      run: ACKS_ALL,
      fromMs: SECOND_SENT_MS - 20,
      until: CRASH_MS - 5,
      leadIn: {
        en: 'Let’s send B again, this time with acks=all. Keep an eye on the producer.',
        fr: 'Rejouons l’envoi de B, cette fois avec acks=all. Surveillez le producteur.',
      },
      says: {
        en: 'With acks=all, the leader must wait for every in-sync replica. @b1 appends B, but the followers cannot copy it, so the producer gets no acknowledgement. Nobody can read B yet either: reading stops at the line, the **high watermark**.',
        fr: 'Avec acks=all, le leader doit attendre tous les réplicas synchronisés. @b1 ajoute B à son journal, mais les followers ne peuvent pas le copier : le producteur ne reçoit donc pas d’acquittement. B n’est pas non plus lisible, car la lecture s’arrête au trait, le **high watermark**.',
      },
      short: {
        en: 'With acks=all, B is not acknowledged until the followers have it.',
        fr: 'Avec acks=all, B n’est pas acquitté tant que les followers ne l’ont pas copié.',
      },
      shows: 'picture',
      question: {
        premise: {
          en: 'With acks=1, a Kafka leader crashed, and record B was lost because no follower had copied it. We replay this with acks=all. The leader, @b1, appends B, but the links to its two in-sync followers are cut.',
          fr: 'Avec acks=1, un leader Kafka a planté, et le message B a été perdu, car aucun follower ne l’avait copié. On rejoue la scène avec acks=all. Le leader, @b1, ajoute B à son journal, mais les liens vers ses deux followers synchronisés sont coupés.',
        },
        asks: {
          en: 'Once again, only @b1 has B, and it is about to crash. The producer has its usual retries. What will happen to B this time?',
          fr: 'Cette fois encore, seul @b1 possède B, et il va planter. Le producteur a ses retries habituels. Que deviendra B ?',
        },
        answers: [
          {
            says: { en: 'It will end up in the new leader’s log', fr: 'Il finira dans le journal du nouveau leader' },
            why: {
              en: 'The producer keeps a record until it is acknowledged, so it can send B again.',
              fr: 'Le producteur garde chaque message jusqu’à son acquittement : il peut donc renvoyer B.',
            },
            right: (now) => allEndAt(now, FOLLOWERS, 2),
          },
          {
            says: { en: 'It will still be lost', fr: 'Il sera tout de même perdu' },
            why: {
              en: 'The copy on @b1 is lost, but the producer still has its own.',
              fr: 'La copie de @b1 est perdue, mais le producteur a encore la sienne.',
            },
            right: (now) => lost(now) > 0,
          },
          {
            says: {
              en: 'It will be lost, but the producer will get an error',
              fr: 'Il sera perdu, mais le producteur recevra une erreur',
            },
            why: {
              en: 'The producer only reports an error if its retries keep failing.',
              fr: 'Le producteur ne signale une erreur que si ses nouvelles tentatives continuent d’échouer.',
            },
            right: ({ metrics }) => Number(metrics.recordsGivenUp) > 0,
          },
        ],
      },
    },
    {
      id: 'producer-retry',
      run: ACKS_ALL,
      until: (now) => acknowledgedOffsets(now).length === 2,
      leadIn: {
        en: '@b1 crashes as before. Watch the producer and the new leader.',
        fr: '@b1 plante comme avant. Observez le producteur et le nouveau leader.',
      },
      says: {
        en: '@b1 crashes as before. This time the producer has no acknowledgement, so it sends B again, to the new leader. @b2 acknowledges B once @b3 has copied it. The record was delayed, but it is not lost.',
        fr: '@b1 plante comme avant. Cette fois, le producteur n’a pas d’acquittement : il renvoie donc B au nouveau leader. @b2 acquitte B une fois que @b3 l’a copié. Le message a pris du retard, mais il n’est pas perdu.',
      },
      short: {
        en: 'The producer sends B again to the new leader, so nothing is lost.',
        fr: 'Le producteur renvoie B au nouveau leader : rien n’est perdu.',
      },
      shows: 'picture',
      holds: [(now) => allEndAt(now, FOLLOWERS, 2), (now) => lost(now) === 0],
    },
  ],
  limits: {
    en: 'With acks=1, a crash usually loses only the records of the last few milliseconds, but no error reports the loss. With acks=all, the producer waits a little longer for each acknowledgement. If no follower is in sync, even acks=all keeps only one copy. To require two copies, set min.insync.replicas to 2.',
    fr: 'Avec acks=1, un crash ne fait en général perdre que les messages des dernières millisecondes, mais aucune erreur ne le signale. Avec acks=all, chaque envoi prend un peu plus de temps. Même avec acks=all, il n’y a qu’une copie si aucun follower n’est synchronisé. Pour en exiger deux, réglez min.insync.replicas sur 2.',
  },
}
