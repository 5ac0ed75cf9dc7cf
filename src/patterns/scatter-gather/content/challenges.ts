import type { Challenge } from '../../../pattern-api/challenge.ts'
import { times, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { ScatterGatherSettings } from '../parameters.ts'
import type { ScatterGatherTrace } from '../protocol/trace.ts'

const { sends } = typedConditions<ScatterGatherTrace>()

export const challenges: readonly Challenge<ScatterGatherSettings>[] = [
  {
    id: 'one-straggler',
    title: { en: 'Spoil a response with one straggler', fr: 'Tronquez une réponse avec un seul retardataire' },
    task: {
      en: 'The root does not report missing parts. Make it return an incomplete response without stopping any leaf.',
      fr: 'La racine ne signale pas les parties manquantes. Faites-lui renvoyer une réponse incomplète sans arrêter aucune feuille.',
    },
    hint: {
      en: 'The deadline is 500 ms, and four fast leaves cannot make up for the fifth.',
      fr: 'La deadline est de 500 ms, et quatre feuilles rapides ne compensent pas la cinquième.',
    },
    setup: {
      variant: 'all',
      parameters: { gaps: 'hidden', maxAttempts: 1, deadline: 500, slowPercent: 0 },
      untilMs: 4000,
    },
    limits: { most: 1, kinds: ['slow', 'slowCall'], spared: ['root'] },
    goal: violates('complete-or-marked'),
  },
  {
    id: 'double-the-work',
    title: { en: 'Make hedging double the work', fr: 'Amenez le hedging à doubler le travail' },
    task: {
      en: 'The root hedges any part that takes more than 40 ms. Make the leaves compute all five parts of one request twice.',
      fr: 'La racine envoie une hedged request pour toute partie qui prend plus de 40 ms. Faites calculer deux fois les cinq parties d’une requête.',
    },
    hint: {
      en: 'Hedging is cheap only while slow calls are rare.',
      fr: 'Les requêtes de couverture ne coûtent peu que si les appels lents sont rares.',
    },
    secondHint: {
      en: 'Make every call a little slow. Delay one link, then adjust that fault so that it covers every link, from the start and with no end.',
      fr: 'Ralentissez un peu chaque appel. Retardez un lien, puis ajustez cette panne pour qu’elle touche chaque lien, dès le début et sans fin.',
    },
    setup: {
      variant: 'hedged',
      parameters: { requestRate: 0, slowPercent: 0 },
      untilMs: 3000,
      interventions: ['ask client request at 1s'],
    },
    limits: { most: 1, kinds: ['delay', 'slow'] },
    goal: times(10, sends('result'), {
      en: 'the leaves return ten results, two for each part',
      fr: 'les feuilles renvoient dix résultats, soit deux par partie',
    }),
  },
  {
    id: 'beat-the-hedge',
    title: { en: 'Beat the hedge', fr: 'Déjouez le hedging' },
    task: {
      en: 'The root requests any late part from a second leaf. Even so, make the response to the request sent at 1 s incomplete.',
      fr: 'La racine demande toute partie en retard à une seconde feuille. Rendez malgré tout incomplète la réponse à la requête envoyée à 1 s.',
    },
    hint: {
      en: 'How many leaves get a chance to compute each part?',
      fr: 'Combien de feuilles peuvent être sollicitées pour une même partie ?',
    },
    secondHint: {
      en: 'You need to stop two leaves. Stop one first, and see which leaf receives the hedged request.',
      fr: 'Il faut arrêter deux feuilles. Arrêtez-en d’abord une, et regardez laquelle reçoit la hedged request.',
    },
    setup: {
      variant: 'hedged',
      parameters: { gaps: 'hidden', deadline: 500, requestRate: 0, slowPercent: 0 },
      untilMs: 3000,
      interventions: ['ask client request at 1s'],
    },
    limits: { most: 2, kinds: ['crash', 'pause'], spared: ['root'] },
    goal: violates('complete-or-marked'),
  },
]
