// How a relay finds new events: why remembering a sequence number skips some, and why a log offset does not.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { OutboxSettings } from '../../parameters.ts'
import { place, SLOW_MOTION } from '../situations.ts'
import { committed, published, shipped, unsent } from './conditions.ts'

const POLLING = { ...SLOW_MOTION, pollInterval: 500 }

/** B’s transaction starts before C’s, but commits after C’s event has been published. */
const LATE_COMMIT = [place('A', 600), place('B hold=1000', 1500), place('C', 1650)]

const TAILING = {
  variant: 'logTailing',
  parameters: SLOW_MOTION,
  interventions: [...LATE_COMMIT, 'crash relay at 3300ms', place('D', 3400), place('E', 3650)],
}

export const skippedEvent: Walkthrough<OutboxSettings> = {
  id: 'polling-or-log',
  title: { en: 'From polling to change data capture', fr: 'Du polling à la capture des changements' },
  minutes: 4,
  shows: 'picture',
  run: {
    variant: 'pollingPublisher',
    parameters: { ...POLLING, markRows: false },
    untilMs: 5000,
    interventions: LATE_COMMIT,
  },
  steps: [
    {
      id: 'polling',
      fromMs: 595,
      until: 1450,
      speed: 0.11,
      leadIn: {
        en: 'Follow order A. Watch the number on its event, and the line in the database.',
        fr: 'Suivez la commande A. Observez le numéro de son événement, et le trait vertical dans la base.',
      },
      says: {
        en: 'This relay is a **polling publisher**: it queries the **outbox** table at regular intervals, and publishes the new events. Each event has a **sequence number**. The relay remembers the last number that it published, here #1, and only asks for higher numbers.',
        fr: 'Ce relais est un **polling publisher** : il interroge la table **outbox** à intervalles réguliers et publie les nouveaux événements. Chaque événement porte un **numéro de séquence**. Le relais retient le dernier numéro publié, ici le n° 1, et ne demande que les numéros supérieurs.',
      },
      short: {
        en: 'The relay polls the outbox for events numbered above the last one that it published.',
        fr: 'Le relais cherche dans l’outbox les événements dont le numéro dépasse le dernier numéro publié.',
      },
      parts: ['offset', 'outbox-A'],
      holds: [shipped('A')],
    },
    {
      id: 'late-commit',
      fromMs: 1495,
      until: 2450,
      speed: 0.11,
      leadIn: {
        en: 'Orders B and C arrive close together. A cell stays hollow until its transaction commits.',
        fr: 'Les commandes B et C arrivent coup sur coup. Une case reste creuse tant que sa transaction n’est pas validée.',
      },
      says: {
        en: 'The event for order B gets number 2, but B’s transaction is slow. The relay can’t see an event until it is committed. Meanwhile, the event for order C gets number 3 and is committed immediately, so the relay publishes it.',
        fr: 'L’événement de la commande B reçoit le n° 2, mais la transaction de B est lente. Tant qu’elle n’est pas validée, le relais ne voit pas cet événement. Entre-temps, l’événement de la commande C reçoit le n° 3. La transaction de C est validée aussitôt, et le relais publie donc le n° 3.',
      },
      short: {
        en: 'Event #2 is not committed yet, and the relay has already published #3.',
        fr: 'L’événement n° 2 n’est pas encore validé, et le relais a déjà publié le n° 3.',
      },
      parts: ['offset', 'order-B', 'outbox-B', 'outbox-C'],
      holds: [committed('A', 'C'), published('A', 'C')],
      question: {
        premise: {
          en: 'A relay polls an outbox table for committed events whose sequence number is higher than the last one that it published. Order B’s event got number 2, but its transaction is slow. Order C’s event got number 3, was committed, and has been published.',
          fr: 'Un relais cherche régulièrement, dans une table outbox, les événements validés dont le numéro dépasse le dernier qu’il a publié. L’événement de la commande B a reçu le n° 2, mais sa transaction est lente. Celui de la commande C a reçu le n° 3, a été validé, puis publié.',
        },
        asks: {
          en: 'The transaction for order B is about to commit. When will the relay publish B’s event?',
          fr: 'La transaction de la commande B va être validée. Quand le relais publiera-t-il l’événement de B ?',
        },
        answers: [
          {
            says: { en: 'At the next poll', fr: 'À sa prochaine lecture de l’outbox' },
            why: {
              en: 'The next poll only asks for numbers above 3, and this event has number 2.',
              fr: 'Le relais ne demande plus que les numéros supérieurs à 3, or cet événement porte le n° 2.',
            },
            right: published('A', 'C', 'B'),
          },
          {
            says: { en: 'Never', fr: 'Jamais' },
            why: {
              en: 'The event keeps number 2, and the relay never goes back to a lower number.',
              fr: 'L’événement garde le n° 2, et le relais ne revient jamais à un numéro inférieur.',
            },
            right: (now) => committed('A', 'C', 'B')(now) && published('A', 'C')(now),
          },
          {
            says: { en: 'With the next order', fr: 'Avec la commande suivante' },
            why: {
              en: 'The next order’s event gets number 4. The relay will publish it alone, and move even further from number 2.',
              fr: 'L’événement de la commande suivante recevra le n° 4. Le relais le publiera seul, et s’éloignera encore du n° 2.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'skipped-event',
      fromMs: 2650,
      until: 3250,
      leadIn: {
        en: 'B’s transaction commits. Watch what the next poll brings back.',
        fr: 'La transaction de B est validée. Regardez ce que rapporte la lecture suivante de l’outbox.',
      },
      says: {
        en: 'Order B is now committed, but the relay only asks for numbers above 3. It has skipped event #2, so the warehouse will never ship B. Transactions don’t always commit in the order of their sequence numbers.',
        fr: 'La commande B est maintenant validée, mais le relais ne demande que les numéros supérieurs à 3. Il a sauté l’événement n° 2, et l’entrepôt n’expédiera jamais B. Les transactions ne sont pas toujours validées dans l’ordre de leurs numéros de séquence.',
      },
      short: {
        en: 'Event #2 commits after the relay has moved on to #3, so it is never published.',
        fr: 'L’événement n° 2 est validé alors que le relais en est déjà au n° 3 : il ne sera jamais publié.',
      },
      parts: ['offset', 'order-B', 'outbox-B', 'event-B', 'parcel-B'],
      advice: {
        en: 'This bug needs two overlapping transactions, so it rarely appears in tests. Filtering on a creation timestamp has the same flaw.',
        fr: 'Ce bug suppose deux transactions simultanées : il apparaît donc rarement dans les tests. Un filtre sur la date de création a le même défaut.',
      },
    },
    {
      id: 'mark-as-sent',
      run: { parameters: POLLING },
      fromMs: 2650,
      until: 3510,
      speed: 0.11,
      leadIn: {
        en: 'We replay that commit with a relay that uses no numbers. Follow B’s event.',
        fr: 'Rejouons ce commit avec un relais qui n’utilise pas les numéros. Suivez l’événement de B.',
      },
      says: {
        en: 'One fix is to stop relying on the numbers. This relay marks each published event as sent, and polls for all the unmarked ones. It finds B’s event even though B committed after C. The cost is one more database write per event.',
        fr: 'Une première solution consiste à ne plus se fier aux numéros. Ce relais marque chaque événement après l’avoir publié, et demande à la base tous les événements non marqués : il trouve donc celui de B, pourtant validé après celui de C. En contrepartie, chaque événement coûte une écriture de plus.',
      },
      short: {
        en: 'A relay that marks each event as sent also finds the events that commit late.',
        fr: 'Si le relais marque ce qu’il a déjà publié, il trouve aussi les événements validés en retard.',
      },
      parts: ['order-B', 'outbox-B', 'event-B', 'parcel-B'],
      holds: [published('A', 'C', 'B'), unsent()],
      question: {
        premise: {
          en: 'Each order’s transaction writes an event to an outbox table. A first relay polled by sequence number, and skipped the event of order B, which committed after order C. A second relay avoided this by marking each event as sent.',
          fr: 'La transaction de chaque commande écrit un événement dans une table outbox. Un premier relais se fiait aux numéros, et a sauté l’événement de la commande B, validée après la commande C. Un deuxième relais l’a évité en marquant chaque événement comme envoyé.',
        },
        asks: {
          en: 'A third relay marks nothing. It reads the database’s transaction log, and only remembers how far it has read. B starts before C and commits after it. What happens to B’s event?',
          fr: 'Un troisième relais ne marque rien. Il lit le journal des transactions de la base, et retient seulement jusqu’où il a lu. B commence toujours avant C, et se termine après. Que devient son événement ?',
        },
        answers: [
          {
            says: { en: 'It is published after C’s', fr: 'Il est publié après celui de C' },
            why: {
              en: 'Each commit is added to the end of the log, so B’s entry appears ahead of the relay, never behind it.',
              fr: 'Chaque validation s’ajoute à la fin du journal. L’entrée de B apparaît donc devant le relais, jamais derrière lui.',
            },
            right: published('A', 'C', 'B'),
          },
          {
            says: { en: 'It is published before C’s', fr: 'Il est publié avant celui de C' },
            why: {
              en: 'B started first, but its place in the log depends on when it commits. C’s event does not wait for it.',
              fr: 'B a commencé plus tôt, mais sa place dans le journal dépend du moment de sa validation. L’événement de C ne l’attend pas.',
            },
            right: published('A', 'B', 'C'),
          },
          {
            says: { en: 'It is skipped once again', fr: 'Il est de nouveau sauté' },
            why: {
              en: 'A sequence number is chosen when the transaction starts, but a place in the log is only taken at the commit.',
              fr: 'Le numéro de séquence est attribué au début de la transaction, alors que la place dans le journal n’est prise qu’à la validation.',
            },
            right: published('A', 'C'),
          },
        ],
      },
    },
    {
      id: 'change-data-capture',
      run: TAILING,
      fromMs: 1600,
      until: 3050,
      leadIn: {
        en: 'The database’s second row is now its log. Watch which place B takes in it.',
        fr: 'La seconde rangée de la base est maintenant son journal. Regardez quelle place B y prend.',
      },
      says: {
        en: 'The other fix is **log tailing**: the relay reads the events from the database’s log instead of polling the table. The log is in commit order (A, C, then B), so the relay can’t skip an event. Publishing a database’s changes in this way is called **change data capture** (CDC).',
        fr: 'L’autre solution est le **log tailing** : le relais lit les événements dans le journal de la base, au lieu d’interroger la table. Le journal suit l’ordre des validations (A, C, puis B), et le relais ne peut donc rien sauter. Publier ainsi les modifications d’une base s’appelle la capture des changements, ou **change data capture** (CDC).',
      },
      short: {
        en: 'With **change data capture**, the relay reads the database’s log in commit order.',
        fr: 'Avec le **change data capture**, le relais lit le journal de la base dans l’ordre des validations.',
      },
      parts: ['order-row', 'outbox-row', 'event-row'],
    },
    {
      id: 'log-retention',
      run: TAILING,
      fromMs: 3280,
      until: 4060,
      leadIn: {
        en: 'The relay is about to crash, but orders keep coming. Watch the log, to the right of the line.',
        fr: 'Le relais va planter, mais les commandes continuent d’arriver. Observez le journal, à droite du trait.',
      },
      says: {
        en: 'The relay saves its position in the log, called its **offset**. This relay has crashed after publishing the log’s first three entries (A, C and B), so it will resume at the fourth. Until then, the database must keep every entry after the offset. If the relay stays down for a long time, these entries can fill the disk.',
        fr: 'Le relais enregistre sa position dans le journal, appelée **offset**. Ici, il a planté après avoir publié les trois premières entrées du journal (A, C et B) : il reprendra donc à la quatrième. En attendant, la base doit conserver les entrées qui suivent l’offset. Si la panne se prolonge, ces entrées peuvent remplir le disque.',
      },
      short: {
        en: 'While the relay is down, the database must keep the log entries that follow the **offset**.',
        fr: 'Pendant la panne, la base doit conserver toutes les entrées du journal qui suivent l’**offset** du relais.',
      },
      parts: ['offset', 'outbox-D', 'outbox-E'],
      holds: [unsent('D', 'E'), published('A', 'C', 'B')],
    },
  ],
  limits: {
    en: 'Polling works with any SQL database, but it adds load and delays events. It may also publish them out of commit order. Log tailing is faster and preserves that order, but it needs a tool that can read your database’s log, such as Debezium. Both kinds of relay can publish an event twice.',
    fr: 'Le polling fonctionne avec toute base SQL, mais il sollicite la base, retarde les événements et ne respecte pas toujours l’ordre des validations. Le log tailing est plus rapide et préserve cet ordre, mais il faut un outil capable de lire le journal de votre base, comme Debezium. Dans les deux cas, un événement peut être publié deux fois.',
  },
}
