// A story about drift, one exchange with a time server, and what the resulting error bound does and does not promise.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ClockSettings } from '../../parameters.ts'
import { clientFields } from '../../protocol/client.ts'
import { boundOf, errorOf, isViolated } from '../conditions.ts'
import { CUT_OFF, ONE_WAY_DELAY } from '../situations.ts'

/** The story does not mention the accuracy target, so it is out of reach. */
const ONE_CLOCK = { clients: 1, target: 1000 }

export const whatTimeIsIt: Walkthrough<ClockSettings> = {
  id: 'what-time-is-it',
  title: { en: 'How wrong can a clock be?', fr: 'De combien une horloge peut-elle se tromper ?' },
  minutes: 5,
  shows: 'picture',
  run: { variant: 'ntp', parameters: ONE_CLOCK, untilMs: 10_000, interventions: [] },
  steps: [
    {
      id: 'drift',
      run: { variant: 'unsynchronised', parameters: { ...ONE_CLOCK, clients: 3 } },
      until: 7000,
      speed: 1.2,
      leadIn: {
        en: 'Each bead is a clock, and the line in the middle of its lane is true time. All three clocks start exactly right.',
        fr: 'Chaque perle est une horloge, et la ligne au milieu de son couloir représente l’heure exacte. Les trois horloges partent à l’heure.',
      },
      says: {
        en: 'No quartz crystal ticks at exactly the right rate. After 7 s of this **clock drift**, @n1 is {ahead} ms ahead and @n2 is {behind} ms behind. Real clocks drift about a thousand times less. Only we can see the line: a client has nothing but its own clock.',
        fr: 'Aucun quartz n’oscille exactement à la bonne fréquence. Après 7 s de cette **dérive d’horloge**, @n1 avance de {ahead} ms et @n2 retarde de {behind} ms. Une vraie horloge dérive environ mille fois moins. Nous seuls voyons la ligne : un client n’a que sa propre horloge.',
      },
      short: {
        en: 'Because of **clock drift**, clocks that start together move apart.',
        fr: 'À cause de la **dérive d’horloge**, des horloges parties ensemble s’écartent.',
      },
      numbers: (now) => ({ ahead: errorOf(now), behind: -errorOf(now, 'n2') }),
      question: {
        premise: {
          en: 'A client’s clock drifts, so it must be set over the network. The client can measure a round trip, but not how long each direction takes.',
          fr: 'L’horloge d’un client dérive : il faut donc la régler par le réseau. Le client peut mesurer un aller-retour, mais pas la durée de chaque trajet.',
        },
        asks: {
          en: 'A client asks a time server, whose reply says 1,000 ms. The request and the reply spent 160 ms travelling in all. What is the best guess for the time when the reply arrives?',
          fr: 'Un client interroge un serveur de temps, dont la réponse indique 1 000 ms. La requête et la réponse ont voyagé 160 ms en tout. Quelle est la meilleure estimation de l’heure à l’arrivée de la réponse ?',
        },
        answers: [
          {
            says: { en: '1,000 ms', fr: '1 000 ms' },
            why: {
              en: 'That was the time when the reply left. It has been travelling since.',
              fr: 'C’était l’heure au départ de la réponse. Elle a voyagé depuis.',
            },
            right: false,
          },
          {
            says: { en: '1,080 ms', fr: '1 080 ms' },
            why: {
              en: 'The reply took between 0 and 160 ms. The middle of that range is never more than 80 ms off.',
              fr: 'La réponse a mis entre 0 et 160 ms. En prenant le milieu, on ne se trompe jamais de plus de 80 ms.',
            },
            right: true,
          },
          {
            says: { en: '1,160 ms', fr: '1 160 ms' },
            why: {
              en: 'Part of the 160 ms was spent by the request, before the server read its clock.',
              fr: 'Une partie des 160 ms revient à la requête, avant que le serveur ne lise son horloge.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'round-trip',
      fromMs: 950,
      until: 1500,
      speed: 0.1,
      leadIn: {
        en: '@n1 now asks @server. Watch its clock when the reply arrives.',
        fr: '@n1 interroge maintenant @server. Observez son horloge à l’arrivée de la réponse.',
      },
      says: {
        en: 'With **NTP**, the client measures a network delay of {delay} ms, and assumes that the reply took half of it. It corrects its clock accordingly. The guess could be off by that same half, so the clock comes with an **error bound**, drawn as a bar.',
        fr: 'Avec **NTP**, le client mesure un délai réseau de {delay} ms, et suppose que la réponse en a pris la moitié. Il corrige son horloge en conséquence. Il peut se tromper de cette même moitié : l’heure s’accompagne donc d’une **borne d’erreur**, dessinée comme une barre.',
      },
      short: {
        en: 'One round trip gives the time, with an **error bound** of half the delay.',
        fr: 'Un aller-retour donne l’heure, avec une **borne d’erreur** de la moitié du délai.',
      },
      numbers: ({ nodes }) => ({ delay: clientFields.of(nodes.n1).delay ?? 0 }),
      holds: [(now) => Math.abs(errorOf(now)) < 30],
    },
    {
      id: 'sawtooth',
      until: 8000,
      speed: 0.9,
      leadIn: {
        en: 'The client asks again every 3 s. Watch the bead and its bar between replies.',
        fr: 'Le client redemande l’heure toutes les 3 s. Observez la perle et sa barre entre deux réponses.',
      },
      says: {
        en: 'The clock drifts again after each correction, so the client widens its bar as fast as any clock could drift. Each reply pulls the bead back and shrinks the bar. The clock is hardly ever right, but the bar always reaches true time.',
        fr: 'L’horloge se remet à dériver après chaque correction : le client allonge donc sa barre au rythme de la pire dérive possible. Chaque réponse ramène la perle et raccourcit la barre. L’horloge n’est presque jamais juste, mais la barre atteint toujours l’heure exacte.',
      },
      short: {
        en: 'The bar widens between replies, and always reaches true time.',
        fr: 'La barre s’allonge entre deux réponses, et atteint toujours l’heure exacte.',
      },
      holds: [(now) => !isViolated(now, 'bounded-error')],
      question: {
        premise: {
          en: 'An NTP client’s clock drifts between two replies from its time server. In the picture, the bead is that clock, and the bar is the error bound that the client computes from the maximum drift rate. So far, the bar has always reached true time.',
          fr: 'L’horloge d’un client NTP dérive entre deux réponses de son serveur de temps. Sur le schéma, la perle est cette horloge, et la barre est la borne d’erreur que le client calcule d’après la dérive maximale. Jusqu’ici, la barre a toujours atteint l’heure exacte.',
        },
        needsPicture: true,
        asks: {
          en: 'The link to @server is about to be cut for 4 s. What will happen to the bar?',
          fr: 'Le lien vers @server va être coupé pendant 4 s. Que deviendra la barre ?',
        },
        answers: [
          {
            says: {
              en: 'It will widen, and still reach true time',
              fr: 'Elle s’allongera, et atteindra encore l’heure exacte',
            },
            why: {
              en: 'Widening it needs no message, only the time since the last sample and the maximum drift.',
              fr: 'Pour l’allonger, aucun message n’est nécessaire : l’âge de la dernière mesure et la dérive maximale suffisent.',
            },
            right: (now) => boundOf(now) > 300 && !isViolated(now, 'bounded-error'),
          },
          {
            says: { en: 'It will drift off true time with the bead', fr: 'Elle quittera l’heure exacte avec la perle' },
            why: {
              en: 'That would happen if the bar kept its size, or if the clock drifted faster than the client allows for.',
              fr: 'Ce serait le cas si la barre gardait sa taille, ou si l’horloge dérivait plus vite que le client ne le prévoit.',
            },
            right: (now) => isViolated(now, 'bounded-error'),
          },
        ],
      },
    },
    {
      id: 'cut-off',
      run: { interventions: CUT_OFF },
      fromMs: 1900,
      until: 6900,
      speed: 0.8,
      leadIn: {
        en: 'The link is cut, and the next request will be lost. Keep an eye on the bar.',
        fr: 'Le lien est coupé, et la prochaine requête sera perdue. Surveillez la barre.',
      },
      says: {
        en: 'Without a reply, the clock is now {error} ms ahead. The client does not know that, but it does know that its error is at most {bound} ms. A network fault makes the clock less accurate, and the bound says so.',
        fr: 'Faute de réponse, l’horloge avance maintenant de {error} ms. Le client l’ignore, mais il sait que son erreur ne dépasse pas {bound} ms. Une panne du réseau rend l’horloge moins exacte, et la borne le signale.',
      },
      short: {
        en: 'Without replies, the clock gets worse, and its bound says so.',
        fr: 'Sans réponse, l’horloge se dégrade, et sa borne le signale.',
      },
      numbers: (now) => ({ error: errorOf(now), bound: boundOf(now) }),
    },
    {
      id: 'step',
      run: { parameters: { ...ONE_CLOCK, slewing: false } },
      fromMs: 3500,
      until: 4800,
      speed: 0.3,
      leadIn: {
        en: 'So far, corrections were gradual. This time, the client sets its clock as soon as a reply arrives.',
        fr: 'Jusqu’ici, les corrections étaient progressives. Cette fois, le client règle son horloge dès qu’une réponse arrive.',
      },
      says: {
        en: 'Each red arrow is a **clock step** backwards. A program that times something across it can get a negative duration. **Slewing** avoids this: the client runs its clock more slowly until the error is gone, so time always moves forwards.',
        fr: 'Chaque flèche rouge est un **saut d’horloge** en arrière. Un programme qui chronomètre une opération à ce moment peut obtenir une durée négative. La **correction progressive** l’évite : le client ralentit son horloge jusqu’à résorber l’écart, et le temps avance toujours.',
      },
      short: {
        en: 'A **clock step** can turn time back. **Slewing** never does.',
        fr: 'Un **saut d’horloge** peut faire reculer le temps, contrairement à la **correction progressive**.',
      },
      holds: [(now) => isViolated(now, 'monotonic-time')],
      question: {
        premise: {
          en: 'A client sets its clock with NTP, from a time server whose clock is exact. So far, requests and replies have taken equally long to travel.',
          fr: 'Un client règle son horloge par NTP, sur un serveur de temps dont l’horloge est exacte. Jusqu’ici, les requêtes et les réponses mettaient autant de temps à voyager.',
        },
        asks: {
          en: 'Now every reply will take 300 ms longer than its request. The clock barely drifts. Where will it settle after several replies?',
          fr: 'Chaque réponse va maintenant mettre 300 ms de plus que sa requête. L’horloge dérive à peine. Où se calera-t-elle après plusieurs réponses ?',
        },
        answers: [
          {
            says: { en: 'On true time', fr: 'Sur l’heure exacte' },
            why: {
              en: 'The client measures the sum of the two trips, but not how it is split. More samples only repeat the same mistake.',
              fr: 'Le client mesure la somme des deux trajets, mais pas sa répartition. Les mesures suivantes répètent la même erreur.',
            },
            right: (now) => Math.abs(errorOf(now)) < 50,
          },
          {
            says: { en: 'About 150 ms behind', fr: 'Avec environ 150 ms de retard' },
            why: {
              en: 'The client assigns half of the extra 300 ms to the reply, which really took all of it.',
              fr: 'Le client attribue à la réponse la moitié des 300 ms supplémentaires, alors qu’elle les a toutes prises.',
            },
            right: (now) => Math.abs(errorOf(now) + 150) < 30,
          },
          {
            says: { en: 'About 300 ms behind', fr: 'Avec environ 300 ms de retard' },
            why: {
              en: 'The client does notice the longer round trip, and makes up for half of it.',
              fr: 'Le client remarque bien que l’aller-retour est plus long, et en compense la moitié.',
            },
            right: (now) => Math.abs(errorOf(now) + 300) < 50,
          },
        ],
      },
    },
    {
      id: 'asymmetry',
      run: { ...ONE_WAY_DELAY, parameters: { ...ONE_WAY_DELAY.parameters, ...ONE_CLOCK } },
      fromMs: 950,
      until: 7800,
      speed: 0.9,
      leadIn: {
        en: 'Replies are now slower than requests. See where they pull the bead.',
        fr: 'Les réponses sont maintenant plus lentes que les requêtes. Regardez où elles entraînent la perle.',
      },
      says: {
        en: 'The clock is {error} ms behind, and every new sample agrees with it. No exchange of messages can reveal this **path asymmetry**. The bar still reaches true time, because it allows for any split of the delay.',
        fr: 'L’horloge retarde de {error} ms, et chaque nouvelle mesure lui donne raison. Aucun échange de messages ne peut révéler cette **asymétrie des trajets**. La barre atteint pourtant l’heure exacte, car elle prévoit toutes les répartitions du délai.',
      },
      short: {
        en: '**Path asymmetry** makes the clock wrong, but the bar still holds.',
        fr: 'L’**asymétrie des trajets** fausse l’horloge, mais la barre reste juste.',
      },
      numbers: (now) => ({ error: -errorOf(now) }),
      holds: [(now) => !isViolated(now, 'bounded-error')],
    },
  ],
  limits: {
    en: 'Synchronization bounds a clock’s error, but never removes it. If two timestamps from different machines are closer than the sum of their bounds, they cannot say which event came first. The bound itself assumes that the server is right, and that no clock jumps or drifts faster than expected.',
    fr: 'La synchronisation borne l’erreur d’une horloge, sans jamais la supprimer. Si deux horodatages de machines différentes sont plus proches que la somme de leurs bornes, ils ne disent pas quel événement a eu lieu en premier. La borne elle-même suppose que le serveur est à l’heure, et qu’aucune horloge ne saute ni ne dérive plus vite que prévu.',
  },
}
