// A story about what the recorded state means, and about the two assumptions on channels that it depends on.

import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { SnapshotSettings } from '../../parameters.ts'
import type { SnapshotTrace } from '../../protocol/trace.ts'
import { CROSSING_TRANSFER, LOST_MARKER, QUIET, SNAPSHOT, TWO_TRANSFERS } from '../situations.ts'
import {
  balanceOf,
  hasRecordedStateOccurred,
  isFinished,
  isViolated,
  recordedBy,
  resultOf,
  totalOf,
} from './measurements.ts'

const LATE_TRANSFER_MS = 390
const SECOND_RUN = {
  interventions: [SNAPSHOT, CROSSING_TRANSFER, `ask n1 transfer to=n2 amount=10 at ${LATE_TRANSFER_MS}ms`],
}

/** Two banks leave room for the crossing. The seed makes the reordered marker arrive well after the transfer. */
const TWO_BANKS = {
  parameters: { ...QUIET, nodes: 2 },
  seed: 13,
  interventions: ['reorder on n1->n2 from 150ms to 250ms', SNAPSHOT, 'ask n1 transfer to=n2 amount=30 at 340ms'],
}

export const whatASnapshotMeans: Walkthrough<SnapshotSettings, SnapshotTrace> = {
  id: 'what-a-snapshot-means',
  title: { en: 'Can you trust a snapshot?', fr: 'Peut-on se fier à un snapshot ?' },
  minutes: 5,
  shows: 'picture',
  run: { variant: 'chandyLamport', parameters: QUIET, untilMs: 3000, interventions: TWO_TRANSFERS },
  steps: [
    {
      id: 'recorded-state',
      fromMs: 180,
      until: isFinished,
      leadIn: {
        en: '@n1 starts a snapshot, and two transfers follow. Watch what each bank records.',
        fr: '@n1 lance un snapshot, puis deux virements ont lieu. Regardez ce que chaque banque enregistre.',
      },
      says: {
        en: '@n1 takes a **distributed snapshot** while two transfers are under way. The three banks record balances of €{a}, €{b} and €{c}. The snapshot also includes €20 that is **in transit** from @n2 to @n3. The total of €{total} is correct.',
        fr: '@n1 prend un **snapshot distribué** pendant que deux virements sont en cours. Les trois banques enregistrent des soldes de {a} €, {b} € et {c} €. Le snapshot comprend aussi 20 € **en transit** de @n2 vers @n3. Le total de {total} € est exact.',
      },
      short: {
        en: 'The snapshot shows €{a}, €{b} and €{c} in the banks, plus €20 **in transit**.',
        fr: 'Le snapshot indique {a} €, {b} € et {c} € dans les banques, plus 20 € **en transit**.',
      },
      numbers: (now) => ({
        a: recordedBy(now, 'n1'),
        b: recordedBy(now, 'n2'),
        c: recordedBy(now, 'n3'),
        total: totalOf(now),
      }),
      parts: ['snapshot'],
      question: {
        premise: {
          en: 'Three banks start with €100 each. @n1 begins a Chandy-Lamport snapshot, and then sends €10 to @n2. Later, before any message reaches it, @n2 sends €20 to @n3. The snapshot records €{a}, €{b} and €{c}, with €20 in transit.',
          fr: 'Trois banques ont 100 € chacune au départ. @n1 lance un snapshot de Chandy-Lamport, puis envoie 10 € à @n2. Plus tard, avant d’avoir reçu le moindre message, @n2 envoie 20 € à @n3. Le snapshot enregistre {a} €, {b} € et {c} €, plus 20 € en transit.',
        },
        needsPicture: true,
        asks: {
          en: 'When did the three banks really hold €100, €80 and €100?',
          fr: 'À quel moment les trois banques détenaient-elles vraiment 100 €, 80 € et 100 € ?',
        },
        answers: [
          {
            says: { en: 'When the snapshot started', fr: 'Au lancement du snapshot' },
            why: {
              en: 'At that point, no money had moved, so @n2 still held €100.',
              fr: 'À cet instant, aucun virement n’avait eu lieu, et @n2 détenait encore 100 €.',
            },
            right: false,
          },
          {
            says: { en: 'At no point in this run', fr: 'À aucun moment de cette exécution' },
            why: {
              en: 'Each bank did hold its recorded balance at some point, but the three never did so at the same time.',
              fr: 'Chaque solde enregistré a bien existé, mais jamais les trois en même temps.',
            },
            right: (now) => !hasRecordedStateOccurred(now),
          },
          {
            says: { en: 'When the markers first arrived', fr: 'À l’arrivée des premiers marqueurs' },
            why: {
              en: 'By then, @n1 had sent €10, so it held only €90.',
              fr: '@n1 avait alors déjà envoyé 10 €, et ne détenait plus que 90 €.',
            },
            right: hasRecordedStateOccurred,
          },
        ],
      },
    },
    {
      id: 'state-never-existed',
      fromMs: 180,
      until: isFinished,
      leadIn: {
        en: 'Time now runs from left to right. Each line shows a bank’s real balances, with the recorded one in colour.',
        fr: 'Le temps s’écoule ici de gauche à droite. Chaque ligne montre les soldes réels d’une banque, avec en couleur celui qu’elle enregistre.',
      },
      says: {
        en: 'The coloured bars are the periods in which each bank held its recorded balance. The bar of @n1 ends when it sends €10, before the bar of @n2 begins. @n1 never holds €100 while @n2 holds €80, so the system was never in the recorded state.',
        fr: 'Les barres colorées sont les périodes où chaque banque détient le solde qu’elle a enregistré. Celle de @n1 s’achève avec l’envoi des 10 €, avant que celle de @n2 ne commence. @n1 n’a jamais 100 € pendant que @n2 en a 80 : le système n’a donc jamais été dans l’état enregistré.',
      },
      short: {
        en: 'The recorded state never existed: @n1 dropped to €90 before @n2 dropped to €80.',
        fr: 'L’état enregistré n’a jamais existé : @n1 est passée à 90 € avant que @n2 ne passe à 80 €.',
      },
      hides: ['channels', 'cut'],
      holds: [(now) => !hasRecordedStateOccurred(now)],
    },
    {
      id: 'equivalent-run',
      run: SECOND_RUN,
      fromMs: 180,
      until: isFinished,
      leadIn: {
        en: 'In this second run, @n1 sends the €10 a little later. Read each bank’s line from left to right.',
        fr: 'Dans cette deuxième exécution, @n1 envoie les 10 € un peu plus tard. Lisez la ligne de chaque banque de gauche à droite.',
      },
      says: {
        en: '@n1 now sends the €10 after @n2 has sent the €20. No bank can tell the difference, because each one sends and receives its messages in the same order as before. The two runs are therefore equivalent, and they give the same snapshot.',
        fr: '@n1 envoie maintenant les 10 € après que @n2 a envoyé les 20 €. Aucune banque ne voit la différence, car chacune envoie et reçoit ses messages dans le même ordre qu’avant. Les deux exécutions sont donc équivalentes, et donnent le même snapshot.',
      },
      short: {
        en: 'If the €10 is sent later, no bank can tell the difference. The two runs are equivalent.',
        fr: 'Si les 10 € partent plus tard, aucune banque ne voit la différence : les exécutions sont équivalentes.',
      },
      hides: ['channels', 'cut', 'period'],
      holds: [(now) => resultOf(now)?.balances.join() === '100,80,100'],
      advice: {
        en: 'The two transfers are concurrent: neither could have caused the other. That is why they can be swapped without any bank noticing.',
        fr: 'Les deux envois sont concurrents : aucun n’a pu causer l’autre. On peut donc les permuter sans qu’aucune banque ne s’en aperçoive.',
      },
    },
    {
      id: 'state-reached',
      run: SECOND_RUN,
      fromMs: 180,
      until: isFinished,
      leadIn: {
        en: 'Watch the second run again, and compare the three coloured bars.',
        fr: 'Revoyez la deuxième exécution, et comparez les trois barres colorées.',
      },
      says: {
        en: 'In the second run, the banks do hold €100, €80 and €100 together, during the shaded period. The snapshot therefore shows a state that could have occurred.',
        fr: 'Dans la deuxième exécution, les banques détiennent bien 100 €, 80 € et 100 € en même temps, pendant l’intervalle coloré. Le snapshot décrit donc un état qui aurait pu se produire.',
      },
      short: {
        en: 'In the equivalent run, the banks do pass through the recorded state.',
        fr: 'Dans l’exécution équivalente, les banques passent bien par l’état enregistré.',
      },
      hides: ['channels', 'cut'],
      holds: [hasRecordedStateOccurred],
    },
    {
      id: 'reordering-channel',
      run: TWO_BANKS,
      fromMs: 180,
      until: 512,
      speed: 0.06,
      hides: ['recordings'],
      leadIn: {
        en: 'Now there are only two banks, and their channel may reorder messages. Watch the two messages from @n1.',
        fr: 'Il n’y a plus que deux banques, et leur canal peut changer l’ordre des messages. Suivez les deux messages de @n1.',
      },
      says: {
        en: 'So far, the banks have used **FIFO channels** (first in, first out), which keep messages in order. This channel does not. @n1 records €{sender} and sends a **marker**, which tells @n2 to record its balance. @n1 then sends €30. The marker is slow, and the money overtakes it.',
        fr: 'Jusqu’ici, les banques utilisaient des **canaux FIFO** (premier entré, premier sorti), qui conservent l’ordre des messages. Ce n’est pas le cas de celui-ci. @n1 enregistre {sender} € et envoie un **marqueur** pour que @n2 enregistre son solde. @n1 vire ensuite 30 €. Le marqueur est lent, et l’argent le dépasse.',
      },
      short: {
        en: 'This channel reorders messages, and the €30 has overtaken the marker.',
        fr: 'Ce canal ne respecte pas l’ordre des messages : les 30 € ont dépassé le marqueur.',
      },
      numbers: (now) => ({ sender: recordedBy(now, 'n1') }),
      holds: [(now) => balanceOf(now, 'n1') === 70 && balanceOf(now, 'n2') === 100],
      question: {
        premise: {
          en: 'Two banks start with €100 each, and take a Chandy-Lamport snapshot over a channel that is not FIFO. @n1 records €{sender} and sends a marker to @n2. It then sends €30, which overtakes the marker.',
          fr: 'Deux banques ont 100 € chacune au départ, et prennent un snapshot de Chandy-Lamport sur un canal qui n’est pas FIFO. @n1 enregistre {sender} € et envoie un marqueur à @n2. Elle lui vire ensuite 30 €, qui dépassent le marqueur.',
        },
        asks: { en: 'What total will the snapshot show?', fr: 'Quel sera le total du snapshot ?' },
        answers: [
          {
            says: { en: '€230', fr: '230 €' },
            why: {
              en: 'The €30 is counted in the recorded balances of both @n1 and @n2.',
              fr: 'Les 30 € sont comptés à la fois dans le solde enregistré de @n1 et dans celui de @n2.',
            },
            right: (now) => totalOf(now) === 230,
          },
          {
            says: { en: '€200', fr: '200 €' },
            why: {
              en: '@n2 would have to leave the €30 out of its recorded balance. But it has no way of knowing that the money was sent after the marker.',
              fr: 'Il faudrait que @n2 exclue les 30 € du solde qu’elle enregistre. Or elle n’a aucun moyen de savoir que cet argent est parti après le marqueur.',
            },
            right: (now) => totalOf(now) === 200,
          },
          {
            says: { en: '€170', fr: '170 €' },
            why: {
              en: 'Money goes missing in the opposite case, when a marker overtakes a transfer.',
              fr: 'Il manquerait de l’argent si, à l’inverse, un marqueur dépassait un virement.',
            },
            right: (now) => totalOf(now) === 170,
          },
        ],
      },
    },
    {
      id: 'counted-twice',
      hides: ['recordings'],
      run: TWO_BANKS,
      until: isFinished,
      leadIn: {
        en: 'Watch the balance of @n2 as the two messages arrive.',
        fr: 'Observez le solde de @n2 à l’arrivée des deux messages.',
      },
      says: {
        en: '@n2 already has the €30 when the marker arrives, so it records €{receiver}. The same money is also in the €{sender} that @n1 recorded, and the snapshot shows an impossible total of €{total}.',
        fr: '@n2 a déjà reçu les 30 € quand le marqueur arrive : elle enregistre donc {receiver} €. Cet argent figure aussi dans les {sender} € enregistrés par @n1, d’où un total impossible de {total} €.',
      },
      short: {
        en: 'A transfer that overtakes a marker is counted twice.',
        fr: 'Un virement qui dépasse un marqueur est compté deux fois.',
      },
      numbers: (now) => ({ sender: recordedBy(now, 'n1'), receiver: recordedBy(now, 'n2'), total: totalOf(now) }),
      holds: [(now) => isViolated(now, 'consistent-cut')],
      question: {
        premise: {
          en: '@n1 starts a Chandy-Lamport snapshot. Every bank has a channel to every other bank, and no message is ever sent again. An earlier run had only two banks, and a channel that reordered messages.',
          fr: '@n1 lance un snapshot de Chandy-Lamport. Chaque banque possède un canal vers chacune des autres, et aucun message n’est jamais renvoyé. Une exécution précédente n’avait que deux banques, et un canal qui changeait l’ordre des messages.',
        },
        asks: {
          en: 'Let’s go back to three banks and FIFO channels, with no money moving. The marker from @n2 to @n3 is lost, but @n3 receives the one from @n1. What happens to the snapshot?',
          fr: 'Revenons à trois banques et à des canaux FIFO, sans aucun virement. Le marqueur de @n2 vers @n3 se perd, mais @n3 reçoit celui de @n1. Que devient le snapshot ?',
        },
        answers: [
          {
            says: { en: 'It finishes with the right total', fr: 'Il se termine, avec le bon total' },
            why: {
              en: 'One marker is enough for @n3 to record its balance. But the bank must keep recording each incoming channel until a marker arrives on that channel.',
              fr: 'Au premier marqueur, @n3 enregistre son solde. Mais elle doit continuer d’enregistrer chaque canal entrant tant qu’elle n’y a pas reçu de marqueur.',
            },
            right: (now) => totalOf(now) === 300,
          },
          {
            says: { en: 'It finishes without @n3’s balance', fr: 'Il se termine, sans le solde de @n3' },
            why: {
              en: '@n1 waits for a report from every bank, so it never announces a partial total.',
              fr: '@n1 attend le rapport de chaque banque, et n’annonce donc jamais de total partiel.',
            },
            right: (now) => totalOf(now) === 200,
          },
          {
            says: { en: 'It stays unfinished forever', fr: 'Il reste inachevé pour toujours' },
            why: {
              en: 'A bank needs a marker on every incoming channel before it can report.',
              fr: 'Une banque doit recevoir un marqueur sur chacun de ses canaux entrants avant d’envoyer son rapport.',
            },
            right: (now) => !isFinished(now),
          },
        ],
      },
    },
    {
      id: 'lost-marker',
      run: { interventions: LOST_MARKER },
      fromMs: 180,
      until: 900,
      leadIn: {
        en: 'Watch the channel from @n2 to @n3.',
        fr: 'Observez le canal de @n2 vers @n3.',
      },
      says: {
        en: 'All three balances are recorded, but @n3 cannot tell whether money is still on its way from @n2. It keeps recording that channel, waiting for a marker that will never come. The snapshot never finishes.',
        fr: 'Les trois soldes sont enregistrés, mais @n3 ne peut pas savoir si de l’argent de @n2 est encore en route. Elle continue d’enregistrer ce canal, dans l’attente d’un marqueur qui n’arrivera pas. Le snapshot ne se termine jamais.',
      },
      short: {
        en: 'If a single marker is lost, the snapshot never finishes.',
        fr: 'Il suffit d’un marqueur perdu pour que le snapshot ne se termine jamais.',
      },
      holds: [({ nodes }) => nodes.n3?.state === 'recording'],
    },
  ],
  limits: {
    en: 'A snapshot shows a state that could have occurred, so the system can safely restart from it. A snapshot can also detect a **stable property**, which stays true once it has become true. One example is “the computation has finished”. Real systems use TCP to keep messages in order, and abandon any snapshot that takes too long.',
    fr: 'Un snapshot décrit un état qui aurait pu se produire : le système peut donc redémarrer à partir de cet état. Un snapshot permet aussi de détecter une **propriété stable**, qui ne peut plus devenir fausse une fois qu’elle est vraie, comme « le calcul est terminé ». Les systèmes réels s’appuient sur TCP pour conserver l’ordre des messages, et abandonnent tout snapshot qui dure trop longtemps.',
  },
}
