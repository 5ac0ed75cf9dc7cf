// A story about timestamps: wall clocks and their skew, Lamport clocks, concurrent events and vector clocks.
// The picture shades the causal past of the first of a step's `parts`.

import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ClockSettings } from '../../parameters.ts'
import { processFields } from '../../protocol/process.ts'
import { EXACT } from '../situations.ts'
import { hasTimestamps } from './conditions.ts'

const EVENTS = ['ask n1 send to=n2 at 1s', 'ask n2 send to=n1 at 2s', 'ask n3 local at 3s']
const WITH_SKEW = ['skew n1 +3s at 0s', ...EVENTS]

export const orderingEvents: Walkthrough<ClockSettings> = {
  id: 'which-came-first',
  title: { en: 'Which event happened first?', fr: 'Quel événement a eu lieu en premier ?' },
  minutes: 5,
  run: { variant: 'lamport', parameters: { ...EXACT, latency: 400 }, untilMs: 4000, interventions: WITH_SKEW },
  shows: 'picture',
  steps: [
    {
      id: 'happens-before',
      run: { variant: 'wallClock', interventions: EVENTS },
      fromMs: 800,
      until: 2500,
      leadIn: {
        en: 'Time runs from left to right. Follow a question from @n1 to @n2, and its reply.',
        fr: 'Le temps s’écoule de gauche à droite. Suivez une question de @n1 vers @n2, puis sa réponse.',
      },
      says: {
        en: '@n1 sends a question (event A). @n2 receives it (B) and sends a reply (C), which @n1 receives (D). Because A could have caused B, we say that A **happens before** B. Likewise, B happens before C, and C before D. Each event gets a **timestamp**: the time shown by its node’s **wall clock**.',
        fr: '@n1 envoie une question (événement A). @n2 la reçoit (B) et envoie sa réponse (C), que @n1 reçoit (D). Chaque événement a pu causer le suivant : c’est la **précédence causale** (happens-before). Chacun porte aussi une **estampille**, l’heure lue sur l’**horloge physique** de son nœud.',
      },
      short: {
        en: 'Each event **happens before** the next, and the **timestamps** increase from A to D.',
        fr: 'Chaque événement précède causalement le suivant, et les **estampilles** augmentent de A à D.',
      },
      hides: ['past'],
      holds: [hasTimestamps('n1', [1000, 2400]), hasTimestamps('n2', [1400, 2000])],
    },
    {
      id: 'clock-skew',
      run: { variant: 'wallClock' },
      fromMs: 800,
      until: 2500,
      leadIn: {
        en: 'Here is the same exchange, but the clock of @n1 is 3 seconds ahead. Read the timestamps along the arrows.',
        fr: 'Rejouons l’échange, avec une horloge qui avance de 3 secondes sur @n1. Lisez les estampilles le long des flèches.',
      },
      says: {
        en: 'Real clocks never agree exactly, and the difference is called **clock skew**. With @n1’s clock 3 seconds ahead, the question (A) has timestamp 4000 ms, and the reply (C) has 2000 ms. If you sort the events by timestamp, the reply comes before the question.',
        fr: 'En réalité, deux horloges ne sont jamais tout à fait d’accord : on parle de **décalage d’horloge**. Comme celle de @n1 avance de 3 secondes, la question (A) est datée de 4000 ms, et la réponse (C) de 2000 ms. Si l’on trie les événements par estampille, la réponse passe avant la question.',
      },
      short: {
        en: 'With **clock skew**, the reply gets an earlier timestamp than the question.',
        fr: 'Avec un **décalage d’horloge**, la réponse semble antérieure à la question.',
      },
      hides: ['past'],
      holds: [hasTimestamps('n1', [4000, 5400]), (now) => now.claims['clock-condition']?.verdict === 'violated'],
    },
    {
      id: 'lamport-clock',
      fromMs: 800,
      until: 2500,
      leadIn: {
        en: 'Now each node uses a counter instead of the time of day. Watch the number that each message carries.',
        fr: 'Chaque nœud remplace maintenant l’heure par un compteur. Observez le nombre que porte chaque message.',
      },
      says: {
        en: 'A **Lamport clock** ignores the time of day. Each node keeps a counter and adds 1 at every event. On receiving a message, it first takes the maximum of its counter and the message’s timestamp. Here, @n1 is at 1 and the reply carries 3, so D gets max(1, 3) + 1 = 4. A cause always has a smaller timestamp than its effect.',
        fr: 'Une **horloge de Lamport** ne dépend pas de l’heure. Chaque nœud ajoute 1 à son compteur à chaque événement. Quand il reçoit un message, il prend d’abord le maximum entre son compteur et l’estampille du message. Ici, @n1 en est à 1 et la réponse porte l’estampille 3 : D obtient max(1, 3) + 1 = 4. Une cause a ainsi toujours une estampille plus petite que son effet.',
      },
      short: {
        en: 'With a **Lamport clock**, a cause always has a smaller timestamp than its effect.',
        fr: 'Avec une **horloge de Lamport**, une cause a toujours une estampille plus petite que son effet.',
      },
      hides: ['past'],
      holds: [hasTimestamps('n1', [1, 4]), hasTimestamps('n2', [2, 3])],
      question: {
        premise: {
          en: 'Three nodes exchange messages, stamp their events with Lamport clocks, and write these events to their logs. One of the events is called D.',
          fr: 'Trois nœuds échangent des messages, estampillent leurs événements avec des horloges de Lamport, et les notent dans leurs logs. L’un de ces événements s’appelle D.',
        },
        asks: {
          en: 'In the logs, you find an event E with Lamport timestamp 1. D has timestamp 4. What do these two numbers prove?',
          fr: 'Dans les logs, vous trouvez un événement E dont l’estampille de Lamport vaut 1. Celle de D vaut 4. Que prouvent ces deux nombres ?',
        },
        answers: [
          {
            says: { en: 'E happened before D', fr: 'E précède causalement D' },
            why: {
              en: 'The rule works in one direction only. A cause of D has a smaller timestamp than D, but an unrelated event can also have a smaller one.',
              fr: 'La règle ne vaut que dans un sens. Une cause de D a une estampille inférieure à 4, mais cela peut aussi être le cas d’un événement sans rapport avec D.',
            },
            right: false,
          },
          {
            says: { en: 'E occurred earlier in the day', fr: 'E a eu lieu plus tôt dans la journée' },
            why: {
              en: 'A counter says nothing about the time of day. A node that has been idle still gives the timestamp 1 to its first event.',
              fr: 'Un compteur ne dit rien de l’heure. Un nœud resté inactif donne toujours l’estampille 1 à son premier événement.',
            },
            right: false,
          },
          {
            says: { en: 'D did not happen before E', fr: 'D ne précède pas causalement E' },
            why: {
              en: 'Anything that D could have caused has a timestamp larger than 4. The numbers prove nothing more.',
              fr: 'Tout ce que D a pu causer porte une estampille supérieure à 4. Ces nombres ne prouvent rien de plus.',
            },
            right: true,
          },
        ],
      },
      advice: {
        en: 'Ask the class to work out the timestamp of B before you show it. @n1’s clock is still 3 seconds ahead, but that no longer matters.',
        fr: 'Faites calculer l’estampille de B avant de la montrer. L’horloge de @n1 avance toujours de 3 secondes, mais cela n’a plus d’importance.',
      },
    },
    {
      id: 'concurrent-events',
      until: 3200,
      leadIn: {
        en: 'The shaded area holds everything that happened before an event. Keep an eye on @n3, which has done nothing so far.',
        fr: 'La zone colorée contient tout ce qui précède causalement un événement. Surveillez @n3, qui n’a encore rien fait.',
      },
      says: {
        en: 'E occurs on @n3 and gets timestamp 1. It is outside the shaded area. No chain of messages leads from E to D, or from D to E, so they are **concurrent events**. Lamport timestamps cannot reveal this: A and E both have timestamp 1, but only A happened before D.',
        fr: 'E a lieu sur @n3 et obtient l’estampille 1. Il est hors de la zone colorée. Aucune chaîne de messages ne mène de E à D, ni de D à E : ce sont des **événements concurrents**. Les estampilles de Lamport ne le montrent pas : A et E portent tous deux l’estampille 1, mais seul A précède causalement D.',
      },
      short: {
        en: 'D and E are **concurrent events**, but their Lamport timestamps don’t show it.',
        fr: 'D et E sont des **événements concurrents**, mais leurs estampilles de Lamport ne le montrent pas.',
      },
      parts: ['event-D', 'event-A', 'event-E'],
      holds: [hasTimestamps('n3', [1])],
      advice: {
        en: 'Concurrent does not mean simultaneous. E occurs well after D, but @n3 knows nothing about D.',
        fr: 'Concurrent ne veut pas dire simultané. E a lieu bien après D, mais @n3 ignore tout de D.',
      },
    },
    {
      id: 'vector-clock',
      run: { variant: 'vector' },
      fromMs: 800,
      until: 2500,
      leadIn: {
        en: 'This time, a timestamp has three counters, one for each node. Watch which of them change at each event.',
        fr: 'Cette fois, une estampille contient trois compteurs, un par nœud. Regardez lesquels changent à chaque événement.',
      },
      says: {
        en: 'A **vector clock** has one counter each for @n1, @n2 and @n3. A node adds 1 to its own counter at every event. On receiving a message, it first compares its vector with the message’s and keeps the larger value of each counter. D gets [2,2,0], which counts the events in the shaded area: two on @n1, two on @n2 and none on @n3.',
        fr: 'Une **horloge vectorielle** a ici trois compteurs : ceux de @n1, @n2 et @n3. À chaque événement, un nœud ajoute 1 au sien. Quand il reçoit un message, il compare d’abord les deux vecteurs et garde la plus grande valeur de chaque compteur. D obtient [2,2,0], soit le décompte des événements de la zone colorée : deux sur @n1, deux sur @n2 et aucun sur @n3.',
      },
      short: {
        en: 'A **vector clock** has a separate counter for each node.',
        fr: 'Une **horloge vectorielle** contient un compteur pour chaque nœud.',
      },
      holds: [(now) => String(processFields.of(now.nodes.n1).clock) === '2,2,0'],
      question: {
        premise: {
          en: 'Three nodes replay a run with vector clocks, whose counters are in the order n1, n2, n3. n1 sent a question to n2, and received the reply in an event D, stamped [2,2,0]. There have been no other messages.',
          fr: 'Trois nœuds rejouent une exécution avec des horloges vectorielles, dont les compteurs sont dans l’ordre n1, n2, n3. n1 a envoyé une question à n2, et a reçu la réponse lors d’un événement D, estampillé [2,2,0]. Il n’y a pas eu d’autre message.',
        },
        asks: {
          en: '@n3 is about to record its first event, E, well after D. Which timestamp will E get?',
          fr: '@n3 va enregistrer son premier événement, E, bien après D. Quelle sera son estampille ?',
        },
        answers: [
          {
            says: { en: '[0,0,1]', fr: '[0,0,1]' },
            why: {
              en: '@n3 has received no message, so it knows of no event but its own.',
              fr: '@n3 n’a reçu aucun message, et ne connaît donc que son propre événement.',
            },
            right: hasTimestamps('n3', [[0, 0, 1]]),
          },
          {
            says: { en: '[2,2,1]', fr: '[2,2,1]' },
            why: {
              en: 'That would take a message from @n1. A node only learns of other nodes’ events through messages.',
              fr: 'Il faudrait pour cela un message de @n1. Un nœud n’apprend les événements des autres que par des messages.',
            },
            right: hasTimestamps('n3', [[2, 2, 1]]),
          },
          {
            says: { en: '[1,1,1]', fr: '[1,1,1]' },
            why: {
              en: 'A node adds 1 to its own counter only.',
              fr: 'Un nœud n’incrémente que son propre compteur.',
            },
            right: hasTimestamps('n3', [[1, 1, 1]]),
          },
        ],
      },
    },
    {
      id: 'comparing-vectors',
      run: { variant: 'vector' },
      until: 3200,
      leadIn: {
        en: 'When E appears on @n3, compare its vector with that of D, counter by counter.',
        fr: 'Quand E apparaît sur @n3, comparez son vecteur à celui de D, compteur par compteur.',
      },
      says: {
        en: 'A vector is smaller than another if it has a smaller counter and no larger one. [1,0,0] is smaller than [2,2,0], so A happened before D. Neither [2,2,0] nor [0,0,1] is smaller, which proves that D and E are concurrent. The timestamps alone now tell you how any two events are related.',
        fr: 'Un vecteur est plus petit qu’un autre s’il a un compteur plus petit, et aucun plus grand. [1,0,0] est plus petit que [2,2,0] : A précède donc causalement D. En revanche, [2,2,0] et [0,0,1] ne sont pas comparables, ce qui prouve que D et E sont concurrents. Les estampilles suffisent désormais pour savoir si deux événements sont liés.',
      },
      short: {
        en: 'Neither vector is smaller, which proves that D and E are concurrent.',
        fr: 'Aucun des deux vecteurs n’est plus petit, ce qui prouve que D et E sont concurrents.',
      },
      parts: ['event-D', 'event-A', 'event-E'],
      holds: [hasTimestamps('n3', [[0, 0, 1]])],
    },
  ],
  limits: {
    en: 'A Lamport clock is a single number, and it is enough to put causes before their effects. A vector clock also detects concurrent events, but it needs one counter per node in every message. Neither tells you the time of day, or how long anything took.',
    fr: 'Une horloge de Lamport tient en un seul nombre, et suffit à placer les causes avant leurs effets. Une horloge vectorielle détecte aussi les événements concurrents, mais chaque message doit alors porter un compteur par nœud. Aucune des deux ne donne l’heure, ni ne mesure une durée.',
  },
}
