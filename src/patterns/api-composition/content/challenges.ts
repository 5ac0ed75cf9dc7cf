import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { CompositionSettings } from '../parameters.ts'
import type { CompositionTrace } from '../protocol/trace.ts'
import { errorRatePrediction } from './prediction.ts'

const { happens } = typedConditions<CompositionTrace>()

export const challenges: readonly Challenge<CompositionSettings>[] = [
  {
    id: 'hidden-gap',
    title: { en: 'Cause an unmarked partial result', fr: 'Provoquez un résultat partiel non signalé' },
    task: {
      en: 'This composer does not report missing parts. Make it return an incomplete page without crashing any service.',
      fr: 'Ce composeur ne signale pas les parties manquantes. Faites-lui renvoyer une page incomplète sans faire planter aucun service.',
    },
    hint: {
      en: 'After 200 ms, the composer responds with whatever has arrived.',
      fr: 'Au bout de 200 ms, le composeur répond avec ce qu’il a reçu.',
    },
    prediction: errorRatePrediction,
    setup: { variant: 'parallel', parameters: { gaps: 'hidden', deadline: 200 }, untilMs: 4000 },
    limits: { most: 1, kinds: ['slow', 'slowCall'], spared: ['composer'] },
    goal: violates('complete-or-marked'),
  },
  {
    id: 'small-delays-add-up',
    title: { en: 'Miss the deadline with small delays', fr: 'Dépassez la deadline à coups de petits retards' },
    task: {
      en: 'The composer makes sequential calls and has a one-second deadline. Make it return an incomplete page, with no message taking more than 80 ms.',
      fr: 'Le composeur fait des appels séquentiels, avec une deadline d’une seconde. Faites-lui renvoyer une page incomplète sans qu’aucun message mette plus de 80 ms.',
    },
    hint: {
      en: 'Count the round trips for an order of five items. You can adjust a delay so that it covers every link.',
      fr: 'Comptez les allers-retours pour une commande de cinq articles. Vous pouvez ajuster un retard pour qu’il touche chaque lien.',
    },
    setup: { variant: 'sequential', parameters: { items: 5, gaps: 'hidden', requestRate: 1 }, untilMs: 5000 },
    limits: { most: 1, kinds: ['delay'] },
    goal: violates('complete-or-marked'),
    avoid: {
      when: happens('message.sent', ({ t, due }) => due - t > 80_000),
      says: { en: 'a message takes more than 80 ms', fr: 'un message met plus de 80 ms' },
    },
  },
  {
    id: 'two-names',
    title: { en: 'Produce an inconsistent page', fr: 'Obtenez une page incohérente' },
    task: {
      en: 'The client requests a page at 1 s, and the customer changes her name at 1.5 s. Make the page show both her old name and her new one.',
      fr: 'Une page est demandée à 1 s, et la cliente change de nom à 1,5 s. Faites apparaître sur la page son ancien nom et le nouveau.',
    },
    hint: {
      en: 'Which services store the name? Does the composer read them at the same instant?',
      fr: 'Quels services stockent le nom ? Sont-ils consultés au même instant ?',
    },
    secondHint: {
      en: '@order and @customer both store the name, and the composer calls them separately. Make the change happen between those two calls.',
      fr: 'Les services @[order] et @[customer] stockent tous deux le nom, et le composeur les appelle séparément. Le changement doit survenir entre ces deux appels.',
    },
    setup: {
      variant: 'sequential',
      parameters: { requestRate: 0 },
      untilMs: 3000,
      interventions: ['ask client request at 1s', 'do customer rename at 1500ms'],
    },
    limits: { most: 1, kinds: [...DELAY, 'slow', 'slowCall', 'pause'] },
    goal: once(
      happens('operation.completed', ({ value }) => value?.names?.length === 2),
      {
        en: 'a page shows both the old name and the new one',
        fr: 'une page affiche à la fois l’ancien nom et le nouveau',
      },
    ),
  },
]
