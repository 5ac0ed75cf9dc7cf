// A story about counting events that arrive late: by arrival, by timestamp, after the watermark, and not at all.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { EVENT_TIME, type WindowSettings } from '../../parameters.ts'
import { countAt, discardedIn, watermarkOf } from '../conditions.ts'
import { CRASH, LATE_EVENT, SLOW_LINK } from '../situations.ts'

const TWO_LATE_EVENTS = [LATE_EVENT, 'ask s1 emit age=8000 at 9100ms']

export const whenToStopWaiting: Walkthrough<WindowSettings> = {
  id: 'when-to-stop-waiting',
  title: { en: 'When is a count complete?', fr: 'Quand un décompte est-il complet ?' },
  minutes: 4,
  shows: 'picture',
  run: { variant: EVENT_TIME, untilMs: 12_000, interventions: TWO_LATE_EVENTS },
  steps: [
    {
      id: 'processing-time',
      run: { variant: 'processingTime', interventions: [SLOW_LINK] },
      fromMs: 1100,
      until: 6400,
      speed: 0.7,
      leadIn: {
        en: 'We count events in windows of 2 s. Each event shows when it happened. The link from @s1 is about to slow down.',
        fr: 'Nous comptons des événements par fenêtres de 2 s. Chacun porte l’heure où il s’est produit. Le lien de @s1 va ralentir.',
      },
      says: {
        en: '@op puts each event in the window that is open when it arrives, which is called **processing time**. The event from 3.2 s was delayed, so it fell into the window 4–6 s. Both counts are wrong, although nothing was lost.',
        fr: '@op range chaque événement dans la fenêtre ouverte à son arrivée : c’est le **temps de traitement**. Retardé, l’événement de 3,2 s est tombé dans la fenêtre 4–6 s. Les deux décomptes sont faux, alors que rien n’a été perdu.',
      },
      short: {
        en: 'In **processing time**, a delayed event counts in the wrong window.',
        fr: 'En **temps de traitement**, un événement retardé compte dans la mauvaise fenêtre.',
      },
      holds: [(now) => countAt(now, 2) === 3 && countAt(now, 4) === 3],
    },
    {
      id: 'watermark',
      run: { variant: EVENT_TIME, interventions: TWO_LATE_EVENTS },
      fromMs: 4100,
      until: 7750,
      speed: 0.5,
      parts: ['watermark'],
      leadIn: {
        en: 'Events now go by their timestamps. Watch the flags of the two sources, and the line that follows them.',
        fr: 'Les événements sont maintenant rangés selon leur horodatage. Observez les drapeaux des deux sources, et la ligne qui les suit.',
      },
      says: {
        en: 'In **event time**, @op must guess when a window is complete. Each flag stays 0.5 s behind the largest timestamp from its source, and the **watermark** follows the rear flag. When it passes the end of a window, that window fires: its count goes to @sink.',
        fr: 'En **temps d’événement**, @op doit deviner quand une fenêtre est complète. Chaque drapeau reste 0,5 s derrière le plus grand horodatage de sa source, et le **watermark** suit le moins avancé. Quand il dépasse la fin d’une fenêtre, celle-ci se déclenche : son décompte part vers @sink.',
      },
      short: {
        en: 'A window fires when the **watermark** passes its end.',
        fr: 'Une fenêtre se déclenche quand le **watermark** en dépasse la fin.',
      },
      holds: [(now) => countAt(now, 4) === 4],
      question: {
        premise: {
          en: 'A stream operator counts events in 2 s windows of event time. When the watermark passes the end of a window, the window fires: its count goes to the sink. The window 4–6 s had a count of 4. Its allowed lateness has not run out.',
          fr: 'Un opérateur de flux compte des événements par fenêtres de 2 s, en temps d’événement. Quand le watermark dépasse la fin d’une fenêtre, celle-ci se déclenche : son décompte part vers le collecteur. Celui de la fenêtre 4–6 s valait 4. Son retard toléré n’est pas écoulé.',
        },
        asks: {
          en: 'The window 4–6 s has fired, and stays in memory for now. An event stamped 4.8 s is about to arrive. What should @sink end up with?',
          fr: 'La fenêtre 4–6 s s’est déclenchée, et reste pour l’instant en mémoire. Un événement daté de 4,8 s va arriver. Que devrait obtenir @sink ?',
        },
        answers: [
          {
            says: { en: 'A count of 5 for 4–6 s', fr: 'Un décompte de 5 pour 4–6 s' },
            why: {
              en: 'The window fires again, and the new result replaces the old one.',
              fr: 'La fenêtre se déclenche de nouveau, et le nouveau résultat remplace l’ancien.',
            },
            right: (now) => countAt(now, 4) === 5,
          },
          {
            says: { en: 'One more event in the open window', fr: 'Un événement de plus dans la fenêtre ouverte' },
            why: {
              en: 'That is processing time. Here, only the timestamp chooses the window.',
              fr: 'Ce serait le temps de traitement. Ici, seul l’horodatage détermine la fenêtre.',
            },
            right: false,
          },
          {
            says: { en: 'A count of 9 for 4–6 s', fr: 'Un décompte de 9 pour 4–6 s' },
            why: {
              en: 'Adding the second result to the first would count four events twice.',
              fr: 'Additionner les deux résultats reviendrait à compter quatre événements deux fois.',
            },
            right: (now) => countAt(now, 4) === 9,
          },
        ],
      },
    },
    {
      id: 'reopened',
      until: 8400,
      speed: 0.15,
      parts: ['window-4000'],
      leadIn: {
        en: 'Follow the event stamped 4.8 s, which @s1 sends only now.',
        fr: 'Suivez l’événement daté de 4,8 s, que @s1 n’envoie que maintenant.',
      },
      says: {
        en: 'The watermark guessed wrong. But a fired window is kept for the **allowed lateness**, here 3 s, so the late event reopens it. The window fires again, and @sink replaces 4 with 5.',
        fr: 'Le watermark s’est trompé. Mais une fenêtre déclenchée est conservée pendant le **retard toléré**, ici 3 s : le retardataire la rouvre. Elle se déclenche de nouveau, et @sink remplace 4 par 5.',
      },
      short: {
        en: 'Within the **allowed lateness**, a late event updates the result.',
        fr: 'Dans la limite du **retard toléré**, un retardataire met le résultat à jour.',
      },
      holds: [(now) => countAt(now, 4) === 5],
    },
    {
      id: 'discarded',
      fromMs: 9050,
      until: 9680,
      speed: 0.15,
      parts: ['tray'],
      leadIn: {
        en: 'The next event from @s1 is 8 s late.',
        fr: 'Le prochain événement de @s1 a 8 s de retard.',
      },
      says: {
        en: '@op cannot keep every window forever. It purged 0–2 s when the watermark reached 5 s, so the event stamped 1.1 s goes to the discard tray. That window’s result stays at 4, although 5 events belong to it.',
        fr: '@op ne peut pas conserver toutes les fenêtres. Il a purgé 0–2 s quand le watermark a atteint 5 s : l’événement daté de 1,1 s part donc au rebut. Le résultat de cette fenêtre reste à 4, alors que 5 événements lui appartiennent.',
      },
      short: {
        en: 'Once its window is purged, an event is discarded.',
        fr: 'Une fois sa fenêtre purgée, un événement est écarté.',
      },
      holds: [(now) => discardedIn(now) === 1 && countAt(now, 0) === 4],
      question: {
        premise: {
          en: 'A stream operator counts the events of two sources in event-time windows. So far, it has two rules. Its watermark is the lower of the sources’ watermarks, each of which follows that source’s latest timestamp. A window fires when this watermark passes its end.',
          fr: 'Un opérateur de flux compte les événements de deux sources, par fenêtres en temps d’événement. Jusqu’ici, il a deux règles. Son watermark est le plus petit de ceux des sources, dont chacun suit le plus grand horodatage reçu de sa source. Une fenêtre se déclenche quand ce watermark dépasse sa fin.',
        },
        asks: {
          en: 'In a new run, @s2 crashes at 5 s, while @s1 keeps sending. Without any further rule, what happens to the next windows?',
          fr: 'Dans une nouvelle exécution, @s2 tombe en panne à 5 s, tandis que @s1 continue d’émettre. Sans autre règle, que deviennent les fenêtres suivantes ?',
        },
        answers: [
          {
            says: {
              en: 'They fire with half as many events',
              fr: 'Elles se déclenchent avec moitié moins d’événements',
            },
            why: {
              en: 'Firing needs the watermark, which follows the rear flag, not the front one.',
              fr: 'Il faut pour cela que le watermark avance, or il suit le drapeau le moins avancé.',
            },
            right: (now) => countAt(now, 6) === 2,
          },
          {
            says: { en: 'They never fire', fr: 'Elles ne se déclenchent jamais' },
            why: {
              en: 'The flag of the crashed source stops, and the watermark stops with it.',
              fr: 'Le drapeau de la source en panne s’arrête, et le watermark avec lui.',
            },
            right: (now) => countAt(now, 4) === undefined,
          },
        ],
      },
    },
    {
      id: 'stalled',
      run: { variant: EVENT_TIME, parameters: { skipIdle: false }, interventions: [CRASH] },
      fromMs: 4600,
      until: 11_600,
      speed: 1,
      parts: ['flags'],
      leadIn: {
        en: '@s2 is about to crash. Watch its flag.',
        fr: '@s2 va tomber en panne. Observez son drapeau.',
      },
      says: {
        en: '@op cannot tell a dead source from a slow one, so the watermark waits at 4.2 s. Events from @s1 pile up in open windows, and no more results come out.',
        fr: '@op ne distingue pas une source en panne d’une source lente : le watermark attend donc à 4,2 s. Les événements de @s1 s’accumulent dans des fenêtres ouvertes, et plus aucun résultat ne sort.',
      },
      short: {
        en: 'One silent source stops the watermark, and every result with it.',
        fr: 'Une seule source muette bloque le watermark, et tous les résultats avec lui.',
      },
      holds: [(now) => watermarkOf(now) === 4.2],
    },
    {
      id: 'idle',
      run: { variant: EVENT_TIME, parameters: { skipIdle: true }, interventions: [CRASH] },
      fromMs: 6100,
      until: 9900,
      speed: 0.6,
      parts: ['flags'],
      leadIn: {
        en: 'Here is the same crash, but @op now waits at most 3 s for a silent source.',
        fr: 'Voici la même panne, mais @op n’attend plus une source muette que 3 s.',
      },
      says: {
        en: 'After 3 s of silence, @s2 counts as an **idle source**. The watermark jumps to the other flag, and windows fire again. This is another guess: had @s2 only been slow, its events could now be late.',
        fr: 'Après 3 s de silence, @s2 passe pour une **source inactive**. Le watermark rejoint l’autre drapeau, et les fenêtres se déclenchent de nouveau. C’est un autre pari : si @s2 n’était que lente, ses événements risqueraient d’être en retard.',
      },
      short: {
        en: 'The watermark moves on without an **idle source**.',
        fr: 'Le watermark avance sans attendre une **source inactive**.',
      },
      holds: [(now) => countAt(now, 6) === 2],
    },
  ],
  limits: {
    en: 'A watermark is a guess. Waiting longer delays every result, keeping windows longer costs memory, and doing neither loses events. Choose how late an event may be from the delays that you measure, and keep an eye on what is discarded.',
    fr: 'Un watermark est une estimation. Attendre davantage retarde tous les résultats, conserver les fenêtres coûte de la mémoire, et sans l’un ni l’autre, on perd des événements. Fixez le retard admissible d’après les délais que vous mesurez, et surveillez ce qui est écarté.',
  },
}
