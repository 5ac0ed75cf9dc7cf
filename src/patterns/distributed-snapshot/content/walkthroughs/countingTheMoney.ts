// A story about why polling the banks gives the wrong total, and how markers give the right one.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { SnapshotSettings } from '../../parameters.ts'
import type { SnapshotTrace } from '../../protocol/trace.ts'
import { CROSSING_TRANSFER, QUIET, SLOW_CHANNEL, SNAPSHOT } from '../situations.ts'
import { balanceOf, isFinished, isViolated, recordedBy, resultOf, totalOf } from './measurements.ts'

export const countingTheMoney: Walkthrough<SnapshotSettings, SnapshotTrace> = {
  id: 'counting-the-money',
  title: { en: 'Counting money while it moves', fr: 'Compter l’argent pendant qu’il circule' },
  minutes: 6,
  shows: 'picture',
  run: { variant: 'chandyLamport', parameters: QUIET, untilMs: 3000, interventions: [SNAPSHOT, CROSSING_TRANSFER] },
  steps: [
    {
      id: 'money-in-transit',
      run: { interventions: [CROSSING_TRANSFER] },
      fromMs: 255,
      until: 420,
      speed: 0.05,
      leadIn: {
        en: 'Three banks start with €100 each. Watch their balances as @n2 sends money to @n3.',
        fr: 'Trois banques possèdent 100 € chacune. Observez leurs soldes pendant que @n2 envoie de l’argent à @n3.',
      },
      says: {
        en: '@n2 has just sent €20 to @n3 over a **channel**, a one-way connection. Until it arrives, this money is **in transit**. The three banks started with €300 between them, and a transfer neither creates nor destroys any of it.',
        fr: '@n2 vient d’envoyer 20 € à @n3 par un **canal**, une connexion à sens unique. Jusqu’à son arrivée, cet argent est **en transit**. Les trois banques possédaient 300 € en tout au départ, et un virement ne crée ni ne détruit d’argent.',
      },
      short: {
        en: 'Money **in transit** is in no bank’s balance, but it is still part of the total.',
        fr: 'L’argent **en transit** ne figure dans aucun solde, mais il fait partie du total.',
      },
      hides: ['snapshot'],
      holds: [(now) => balanceOf(now, 'n2') === 80 && balanceOf(now, 'n3') === 100],
      question: {
        asks: {
          en: 'To check the total, @n1 asks each bank for its balance and adds up the replies, while transfers go on. What can go wrong?',
          fr: 'Pour vérifier le total, @n1 demande son solde à chaque banque et additionne les réponses, pendant que les virements continuent. Quel est le risque ?',
        },
        answers: [
          {
            says: { en: 'The total can only be too low', fr: 'Le total peut seulement être trop bas' },
            why: {
              en: 'It can be too low, as it is here. But a bank can also reply just before it sends money, and the recipient just after receiving it.',
              fr: 'Il peut être trop bas, comme ici. Mais une banque peut aussi répondre juste avant d’envoyer de l’argent, et la destinataire juste après l’avoir reçu.',
            },
            right: false,
          },
          {
            says: { en: 'The total can only be too high', fr: 'Le total peut seulement être trop haut' },
            why: {
              en: 'Money in transit is in no balance, so the total can also be too low, as it is here.',
              fr: 'L’argent en transit ne figure dans aucun solde : le total peut donc aussi être trop bas, comme ici.',
            },
            right: false,
          },
          {
            says: { en: 'It can be too low or too high', fr: 'Il peut être trop bas ou trop haut' },
            why: {
              en: 'Here, money in transit is missed. The banks also reply at different times, so money can be counted twice.',
              fr: 'Ici, l’argent en transit est oublié. Et comme les banques répondent à des instants différents, un virement peut aussi être compté deux fois.',
            },
            right: true,
          },
        ],
      },
    },
    {
      id: 'balances-only',
      run: { variant: 'naive' },
      fromMs: 180,
      until: isFinished,
      leadIn: {
        en: '@n1 asks for the balances. They stack up in the container, and should come to exactly €300.',
        fr: '@n1 demande les soldes. Ils s’empilent dans la jauge, qui devrait atteindre exactement 300 €.',
      },
      says: {
        en: 'Each bank records its balance when the request reaches it. Together, these balances form a snapshot. The €20 had left @n2 but had not reached @n3, so neither bank counted it. The snapshot adds up to only €{total}.',
        fr: 'Chaque banque enregistre son solde quand la demande lui parvient. Ces soldes forment un snapshot (un instantané). Les 20 € avaient quitté @n2 sans avoir atteint @n3 : aucune des deux ne les a comptés. Le snapshot ne totalise donc que {total} €.',
      },
      short: {
        en: 'A snapshot of the balances alone misses the money in transit.',
        fr: 'En demandant seulement les soldes, on oublie l’argent en transit.',
      },
      numbers: (now) => ({ total: totalOf(now) }),
      parts: ['snapshot'],
    },
    {
      id: 'inconsistent-cut',
      run: { variant: 'naive', interventions: SLOW_CHANNEL },
      fromMs: 180,
      until: isFinished,
      leadIn: {
        en: 'Time now runs from left to right. Each bank’s line is shaded until it records its balance. Follow the €30.',
        fr: 'Le temps s’écoule ici de gauche à droite. La ligne d’une banque est colorée jusqu’à ce qu’elle enregistre son solde. Suivez les 30 €.',
      },
      says: {
        en: 'The edge of the shaded area is called a **cut**. Here, the request to @n3 is slow. @n2 records €{sender}, then sends €30. @n3 receives it and records €{receiver}, so the total is €{total}. This is an **inconsistent cut**: according to the snapshot, the money has arrived without ever being sent.',
        fr: 'Le bord de la zone colorée s’appelle une **coupe**. Ici, la demande tarde à atteindre @n3. @n2 enregistre {sender} €, puis envoie 30 €. @n3 les reçoit et enregistre {receiver} €, d’où un total de {total} €. C’est une **coupe incohérente** : d’après le snapshot, l’argent est arrivé sans être parti.',
      },
      short: {
        en: 'This **inconsistent cut** shows the €30 as received but not sent, so it is counted twice.',
        fr: 'D’après cette **coupe incohérente**, les 30 € sont arrivés sans être partis : ils sont comptés deux fois.',
      },
      numbers: (now) => ({ sender: recordedBy(now, 'n2'), receiver: recordedBy(now, 'n3'), total: totalOf(now) }),
      hides: ['channels'],
      holds: [(now) => isViolated(now, 'consistent-cut')],
      advice: {
        en: 'Someone may suggest that all the banks record their balances at noon. Their clocks never agree exactly, and even perfect clocks would miss the money in transit.',
        fr: 'On vous proposera peut-être que toutes les banques enregistrent leur solde à midi. Leurs horloges ne sont jamais parfaitement synchronisées, et même si elles l’étaient, il manquerait l’argent en transit.',
      },
    },
    {
      id: 'markers-sent',
      fromMs: 180,
      until: 280,
      hides: ['recordings'],
      leadIn: {
        en: 'Let’s start again with the €20 and a better method. Watch what @n1 does first.',
        fr: 'Reprenons le virement de 20 €, avec une meilleure méthode. Regardez ce que @n1 fait en premier.',
      },
      says: {
        en: 'This is the **Chandy-Lamport algorithm**. @n1 records its balance, and immediately sends a special message, a **marker**, to each of the other banks.',
        fr: 'Voici l’**algorithme de Chandy-Lamport**. @n1 enregistre son solde, et envoie aussitôt un message spécial, le **marqueur**, à chacune des autres banques.',
      },
      short: {
        en: '@n1 records its balance, then sends a **marker** to each of the other banks.',
        fr: '@n1 enregistre son solde, puis envoie un **marqueur** à chacune des autres banques.',
      },
      holds: [(now) => recordedBy(now, 'n1') === 100],
    },
    {
      id: 'first-marker',
      until: 405,
      hides: ['recordings'],
      leadIn: {
        en: '@n2 is about to send the €20. Watch @n2 and @n3 as the markers reach them.',
        fr: '@n2 va envoyer les 20 €. Observez @n2 et @n3 au moment où les marqueurs leur parviennent.',
      },
      says: {
        en: 'When a bank receives its first marker, it records its own balance. @n2 has already sent the €20, so it records €{sender}. @n3 has not received the money yet, so it records €{receiver}.',
        fr: 'Quand une banque reçoit son premier marqueur, elle enregistre son solde. @n2 a déjà envoyé les 20 € : elle enregistre donc {sender} €. @n3, qui ne les a pas encore reçus, enregistre {receiver} €.',
      },
      short: {
        en: 'When its first marker arrives, a bank records its balance.',
        fr: 'Quand elle reçoit son premier marqueur, une banque enregistre son solde.',
      },
      numbers: (now) => ({ sender: recordedBy(now, 'n2'), receiver: recordedBy(now, 'n3') }),
      question: {
        premise: {
          en: 'Three banks take a Chandy-Lamport snapshot, which @n1 started. @n2 sent €20 to @n3 just before it recorded its balance. @n3 recorded its own balance while that money was still in transit.',
          fr: 'Trois banques prennent un snapshot de Chandy-Lamport, lancé par @n1. @n2 a envoyé 20 € à @n3 juste avant d’enregistrer son solde. @n3 a enregistré le sien alors que cet argent était encore en transit.',
        },
        asks: {
          en: 'The €20 is in none of the three recorded balances. Which bank should add it to the snapshot?',
          fr: 'Les 20 € ne figurent dans aucun des trois soldes enregistrés. Quelle banque doit les ajouter au snapshot ?',
        },
        answers: [
          {
            says: { en: '@n1, which started the snapshot', fr: '@n1, qui a lancé le snapshot' },
            why: {
              en: '@n1 never sees this transfer. It only collects what the other banks have recorded.',
              fr: '@n1 ne voit jamais passer ce virement. Elle ne fait que rassembler ce que les autres ont enregistré.',
            },
            right: false,
          },
          {
            says: { en: '@n2, which sent the money', fr: '@n2, qui a envoyé l’argent' },
            why: {
              en: '@n2 cannot know whether the money arrived before or after @n3 recorded its balance.',
              fr: '@n2 ne peut pas savoir si l’argent est arrivé avant ou après que @n3 a enregistré son solde.',
            },
            right: false,
          },
          {
            says: { en: '@n3, which will receive it', fr: '@n3, qui va le recevoir' },
            why: {
              en: 'Only the recipient sees that the money arrives after it has recorded its own balance.',
              fr: 'Seule la destinataire voit que l’argent arrive après l’enregistrement de son propre solde.',
            },
            right: true,
          },
        ],
      },
      holds: [(now) => recordedBy(now, 'n2') === 80 && recordedBy(now, 'n3') === 100],
    },
    {
      id: 'channel-recording',
      until: 495,
      leadIn: {
        en: '@n2 and @n3 send their own markers. Watch the channel from @n2 to @n3.',
        fr: '@n2 et @n3 envoient à leur tour des marqueurs. Observez le canal de @n2 vers @n3.',
      },
      says: {
        en: 'After recording its balance, a bank records each incoming channel until a marker arrives on it. The channel stays coloured until then. The €20 was ahead of the marker from @n2, so @n3 has recorded it as in transit.',
        fr: 'Une fois son solde enregistré, une banque enregistre chaque canal entrant jusqu’à ce qu’un marqueur y arrive. Le canal reste coloré pendant ce temps. Les 20 € précédaient le marqueur de @n2 : @n3 a donc noté qu’ils étaient en transit.',
      },
      short: {
        en: 'On each incoming channel, the bank records transfers until a marker arrives.',
        fr: 'Sur chaque canal entrant, la banque enregistre les virements reçus jusqu’à l’arrivée du marqueur.',
      },
      holds: [(now) => now.nodes.n3?.state === 'recording' && balanceOf(now, 'n3') === 120],
    },
    {
      id: 'total',
      until: isFinished,
      leadIn: {
        en: 'More money could still be ahead of a marker. Follow the last markers, and see what the banks do next.',
        fr: 'De l’argent pourrait encore précéder un marqueur. Suivez les derniers marqueurs, et voyez ce que font ensuite les banques.',
      },
      says: {
        en: 'Once a bank has received a marker on every channel, it sends @n1 a report of what it has recorded. This **distributed snapshot** adds up to €{total}, and no bank had to stop working.',
        fr: 'Quand une banque a reçu un marqueur sur chaque canal, elle envoie à @n1 un rapport sur ce qu’elle a enregistré. Ce **snapshot distribué** totalise {total} €, et aucune banque n’a dû s’arrêter.',
      },
      short: {
        en: 'The recorded balances and the money in transit add up to €{total}.',
        fr: 'Les soldes enregistrés et l’argent en transit totalisent {total} €.',
      },
      numbers: (now) => ({ total: totalOf(now) }),
      parts: ['snapshot'],
    },
    {
      id: 'fifo-channels',
      run: { interventions: SLOW_CHANNEL },
      fromMs: 180,
      until: 562,
      hides: ['snapshot'],
      leadIn: {
        en: 'Here is the €30 transfer again, now with markers. The channel from @n1 to @n3 is still slow. Watch @n2.',
        fr: 'Revoici le virement de 30 €, cette fois avec des marqueurs. Le canal de @n1 vers @n3 est toujours lent. Observez @n2.',
      },
      says: {
        en: '@n2 records its balance and sends its markers, then sends €30 to @n3, which has not recorded anything yet. The banks use **FIFO channels** (first in, first out), which keep messages in order. The money therefore stays behind the marker.',
        fr: '@n2 enregistre son solde et envoie ses marqueurs, puis vire 30 € à @n3, qui n’a encore rien enregistré. Les banques utilisent des **canaux FIFO** (premier entré, premier sorti), qui conservent l’ordre des messages. L’argent reste donc derrière le marqueur.',
      },
      short: {
        en: 'With **FIFO channels**, a transfer cannot overtake a marker.',
        fr: 'Avec des **canaux FIFO**, un virement ne peut pas dépasser un marqueur.',
      },
      holds: [(now) => balanceOf(now, 'n2') === 70 && now.nodes.n3?.state !== 'recording'],
      question: {
        premise: {
          en: 'Three banks take a Chandy-Lamport snapshot over FIFO channels. @n2 records its balance and sends its markers. It then sends €30 to @n3, which has not recorded anything yet.',
          fr: 'Trois banques prennent un snapshot de Chandy-Lamport, sur des canaux FIFO. @n2 enregistre son solde et envoie ses marqueurs. Elle vire ensuite 30 € à @n3, qui n’a encore rien enregistré.',
        },
        asks: {
          en: 'The €30 is on its way to @n3. Where will it appear in the finished snapshot?',
          fr: 'Les 30 € sont en route vers @n3. Où figureront-ils dans le snapshot, une fois celui-ci terminé ?',
        },
        answers: [
          {
            says: { en: 'In the balance of @n2', fr: 'Dans le solde de @n2' },
            why: {
              en: '@n2 recorded its balance before it sent the money. As far as the snapshot knows, the transfer has not happened.',
              fr: '@n2 a enregistré son solde avant d’envoyer l’argent. Pour le snapshot, ce virement n’a pas encore eu lieu.',
            },
            right: (now) => recordedBy(now, 'n2') === 100 && totalOf(now) === 300,
          },
          {
            says: { en: 'In the channel to @n3', fr: 'Dans le canal vers @n3' },
            why: {
              en: 'Only money that is ahead of the marker is recorded as in transit. This money is behind it.',
              fr: 'Seul l’argent qui précède le marqueur est noté comme étant en transit. Celui-ci le suit.',
            },
            right: (now) => resultOf(now)?.channels['n2->n3'] !== undefined,
          },
          {
            says: { en: 'In the balance of @n3', fr: 'Dans le solde de @n3' },
            why: {
              en: 'The marker from @n2 arrives first, and @n3 records its balance immediately, without waiting for the marker from @n1.',
              fr: 'Le marqueur de @n2 arrive le premier, et @n3 enregistre aussitôt son solde, sans attendre celui de @n1.',
            },
            right: (now) => recordedBy(now, 'n3') === 130,
          },
        ],
      },
    },
    {
      id: 'consistent-cut',
      run: { interventions: SLOW_CHANNEL },
      fromMs: 180,
      until: isFinished,
      leadIn: {
        en: 'Here is the same run on the banks’ timelines. See on which side of the cut the €30 leaves and arrives.',
        fr: 'Voici la même exécution sur les lignes de temps. Regardez de quel côté de la coupe les 30 € partent et arrivent.',
      },
      says: {
        en: 'The marker from @n2 arrives first, so @n3 records €{receiver} before it receives the money. The €30 is both sent and received after the cut, so it is counted only once, in the balance that @n2 recorded. This is a **consistent cut**, and the total is €{total}.',
        fr: 'Le marqueur de @n2 arrive le premier : @n3 enregistre donc {receiver} € avant de recevoir l’argent. Envoyés et reçus après la coupe, les 30 € ne sont comptés qu’une fois, dans le solde enregistré par @n2. C’est une **coupe cohérente**, et le total est de {total} €.',
      },
      short: {
        en: 'The €30 is sent and received after the cut, so this is a **consistent cut**.',
        fr: 'Les 30 € sont envoyés et reçus après la coupe : c’est une **coupe cohérente**.',
      },
      numbers: (now) => ({ receiver: recordedBy(now, 'n3'), total: totalOf(now) }),
      hides: ['channels'],
      holds: [(now) => !isViolated(now, 'consistent-cut')],
    },
  ],
  limits: {
    en: 'Markers let a running system record its **global state**: the state of every node and every channel. Each snapshot costs one marker per channel. The algorithm assumes that no node crashes, and that channels never lose, duplicate or reorder messages. Apache Flink, a stream processor, uses a variant to save **checkpoints**, from which it restarts after a failure.',
    fr: 'Grâce aux marqueurs, un système enregistre sans s’arrêter son **état global**, c’est-à-dire l’état de tous ses nœuds et de tous ses canaux. Chaque snapshot coûte un marqueur par canal. L’algorithme suppose qu’aucun nœud ne plante, et qu’aucun message n’est perdu, dupliqué ou réordonné. Apache Flink, un moteur de traitement de flux, crée ses **checkpoints** (points de reprise) avec une variante de cet algorithme.',
  },
}
