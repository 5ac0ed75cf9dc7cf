import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, happens, LOSS, once, violates } from '../../../pattern-parts/goals.ts'
import type { CqrsSettings } from '../parameters.ts'
import { queriesFields } from '../protocol/queries.ts'

export const challenges: readonly Challenge<CqrsSettings>[] = [
  {
    id: 'count-twice',
    title: { en: 'Get an order counted twice', fr: 'Faites compter un achat deux fois' },
    task: {
      en: 'The projector saves its checkpoint only after every fourth event. Make the read model count an order twice.',
      fr: 'Le projecteur n’enregistre son checkpoint que tous les quatre événements. Faites en sorte que le modèle de lecture compte deux fois un achat.',
    },
    hint: {
      en: 'The read model is often ahead of the checkpoint. When does the projector rely on that checkpoint?',
      fr: 'Le modèle de lecture est souvent en avance sur le checkpoint. Quand le projecteur se sert-il de ce checkpoint ?',
    },
    secondHint: {
      en: 'After a restart, the projector resumes from its last checkpoint. Crash it between two checkpoints, then restart it.',
      fr: 'Après un redémarrage, le projecteur repart de son dernier checkpoint. Faites-le planter entre deux checkpoints, puis redémarrez-le.',
    },
    setup: { variant: 'both', parameters: { placeWithCount: false, requestRate: 2, readShare: 0 }, untilMs: 6000 },
    limits: { most: 1, kinds: ['crash'] },
    goal: violates('projection-counts-once'),
  },
  {
    id: 'hole-in-the-projection',
    title: { en: 'Leave a gap in a projection', fr: 'Laissez un trou dans une projection' },
    task: {
      en: 'The broker does not fetch events that it has missed. Make a service skip an event: it must apply an earlier event and a later one, but not the one in between.',
      fr: 'Le broker ne va pas chercher les événements qu’il a manqués. Faites en sorte qu’un service applique un événement, manque le suivant, puis en applique un plus récent.',
    },
    hint: {
      en: 'Follow an event on its way to a service. Where would nobody notice that it is missing?',
      fr: 'Suivez le trajet d’un événement jusqu’à un service. À quel endroit son absence passerait-elle inaperçue ?',
    },
    secondHint: {
      en: 'Cut the link between the event store and the broker while an order is placed, then restore it.',
      fr: 'Coupez le lien entre l’event store et le broker pendant un achat, puis rétablissez-le.',
    },
    setup: { variant: 'eventSourcing', parameters: { catchUp: false, requestRate: 1, readShare: 0 }, untilMs: 8000 },
    limits: { most: 1, kinds: LOSS },
    goal: once(
      happens('node.context', (event) => (queriesFields.changedBy(event).counted?.length ?? 0) > 1),
      {
        en: 'a projection skips an event and applies a later one',
        fr: 'une projection saute un événement et en applique un plus récent',
      },
    ),
  },
  {
    id: 'oversell',
    title: { en: 'Sell more than is in stock', fr: 'Vendez plus que le stock' },
    task: {
      en: 'There are 100 items in stock, and the event store does not check versions. The client orders 60 items at 1 s, and 50 at 1.4 s. Get both orders accepted.',
      fr: 'Il y a 100 articles en stock, et l’event store ne vérifie pas les versions. Le client achète 60 articles à 1 s, puis 50 à 1,4 s. Faites accepter les deux achats.',
    },
    hint: {
      en: 'Checking the stock and storing the order are two separate steps.',
      fr: 'La vérification du stock et l’enregistrement de la commande sont deux étapes distinctes.',
    },
    secondHint: {
      en: 'The second order must be checked against the stock before the first one is stored. Try slowing down the messages to the event store.',
      fr: 'Le stock doit être vérifié pour le second achat avant que le premier soit enregistré. Essayez de retarder les messages destinés à l’event store.',
    },
    setup: {
      variant: 'both',
      parameters: { expectedVersion: false, stock: 100, requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client order pieces=60 at 1s', 'ask client order pieces=50 at 1400ms'],
    },
    limits: { most: 1, kinds: [...DELAY, 'pause', 'slowCall'] },
    goal: violates('no-lost-update'),
  },
]
