// Ready-made runs for the lesson, and the counterexamples of the claims.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { WindowSettings } from '../parameters.ts'

/** Its timestamp is 4.8 s. */
export const LATE_EVENT = 'ask s1 emit age=3000 at 7800ms'
export const SLOW_LINK = 'delay +2s on s1->op from 3s'
export const CRASH = 'crash s2 at 5s'

export const situations: readonly SituationSpec<WindowSettings>[] = [
  {
    id: 'late-event',
    title: { en: 'A late event', fr: 'Un événement en retard' },
    summary: {
      en: '@op counts events in windows of 2 s, and fires each one when the watermark passes its end. Then an event arrives 3 s late.',
      fr: '@op compte les événements par fenêtres de 2 s, et déclenche chacune quand le watermark en dépasse la fin. Un événement arrive alors avec 3 s de retard.',
    },
    tryThis: {
      en: 'Send a late event with the button under a window. How late can it be and still count?',
      fr: 'Envoyez un événement en retard avec le bouton situé sous une fenêtre. Jusqu’à quel retard est-il compté ?',
    },
    showMe: {
      interventions: ['ask s1 emit age=4000 at 8400ms', 'ask s1 emit age=6000 at 8900ms'],
      fromMs: 8400,
      answeredAtMs: 9440,
      answer: {
        en: 'It counts until its window is purged. Here, an event that was 4 s late still counted, but one that was 6 s late was discarded.',
        fr: 'Il compte tant que sa fenêtre n’est pas purgée. Ici, il compte avec 4 s de retard, et il est écarté avec 6 s.',
      },
    },
    untilMs: 24_000,
    interventions: [LATE_EVENT],
    atMs: 6180,
    point: {
      mainEventMs: 7450,
      madeAtMs: 8400,
      says: {
        en: 'The watermark only guesses that a window is complete, so the window is kept a little longer for late events.',
        fr: 'Le watermark suppose seulement qu’une fenêtre est complète : elle est donc conservée un peu pour les retardataires.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Two sources send events, which the operator counts in windows of 2 s.',
      fr: 'Deux sources envoient des événements, que l’opérateur compte par fenêtres de 2 s.',
    },
    tryThis: {
      en: 'Crash one source. What happens to the watermark, and to the results?',
      fr: 'Faites planter une source. Que deviennent le watermark et les résultats ?',
    },
    yourTurn: { speed: 0.75 },
    untilMs: 45_000,
    interventions: [],
  },
  {
    id: 'wrong-window',
    title: { en: 'Counting by arrival time', fr: 'Compter selon l’heure d’arrivée' },
    summary: {
      en: 'Windows use processing time, and the events of @s1 are delayed by 2 s. They are counted in the wrong windows.',
      fr: 'Les fenêtres suivent le temps de traitement, et les événements de @s1 sont retardés de 2 s. Ils sont comptés dans les mauvaises fenêtres.',
    },
    variant: 'processingTime',
    untilMs: 9900,
    interventions: [SLOW_LINK],
  },
  {
    id: 'slow-source',
    title: { en: 'A slow source', fr: 'Une source lente' },
    summary: {
      en: 'The events of @s1 are delayed by 2 s. The watermark waits for them, so the results come later, but are right.',
      fr: 'Les événements de @s1 sont retardés de 2 s. Le watermark les attend : les résultats arrivent plus tard, mais sont justes.',
    },
    parameters: { idleTimeout: 4000 },
    untilMs: 9900,
    interventions: [SLOW_LINK],
  },
  {
    id: 'no-lateness',
    demonstrates: ['allowLateness'],
    title: { en: 'No allowed lateness', fr: 'Aucun retard toléré' },
    summary: {
      en: 'Windows are purged as soon as they fire. An event arrives 3 s late, and is discarded.',
      fr: 'Les fenêtres sont purgées dès leur déclenchement. Un événement arrive avec 3 s de retard, et il est écarté.',
    },
    parameters: { allowLateness: false },
    untilMs: 9900,
    interventions: [LATE_EVENT],
  },
  {
    id: 'stalled',
    demonstrates: ['skipIdle'],
    title: { en: 'A stalled watermark', fr: 'Un watermark bloqué' },
    summary: {
      en: '@s2 crashes, and idle sources are not skipped. Events keep coming from @s1, but the windows soon stop firing.',
      fr: '@s2 tombe en panne, et les sources inactives ne sont pas ignorées. @s1 envoie toujours des événements, mais les fenêtres cessent bientôt de se déclencher.',
    },
    parameters: { skipIdle: false },
    untilMs: 11_900,
    interventions: [CRASH],
  },
  {
    id: 'left-behind',
    title: { en: 'A source left behind', fr: 'Une source distancée' },
    summary: {
      en: 'The events of @s2 are delayed by 7 s, so it seems idle and the watermark moves on. They arrive after their windows are purged.',
      fr: 'Les événements de @s2 sont retardés de 7 s : elle semble inactive, et le watermark avance sans elle. Ils arrivent après la purge de leurs fenêtres.',
    },
    untilMs: 13_900,
    interventions: ['delay +7s on s2->op from 4s'],
  },
]
