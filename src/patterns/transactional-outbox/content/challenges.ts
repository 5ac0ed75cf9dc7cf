import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, LOSS, violates } from '../../../pattern-parts/goals.ts'
import type { OutboxSettings } from '../parameters.ts'
import { place, SCRIPTED, SLOW_MOTION } from './situations.ts'

export const challenges: readonly Challenge<OutboxSettings>[] = [
  {
    id: 'lose-an-event',
    title: { en: 'Lose an event', fr: 'Perdez un événement' },
    task: {
      en: 'The service uses a dual write, and order A arrives at 1 s. Crash a node so that the order is committed but its event is never published. Restart that node within the first 4 s of the run. The event only counts as lost if it is still missing 5 s after the restart.',
      fr: 'Le service fait une double écriture, et la commande A arrive à 1 s. Faites planter un nœud pour que la commande soit validée, mais que son événement ne soit jamais publié. Redémarrez ce nœud dans les 4 premières secondes de la simulation. L’événement n’est déclaré perdu que si, 5 s après le redémarrage, il n’est toujours pas publié.',
    },
    hint: {
      en: 'Between the commit and the publication, only the service knows that there is an event to publish.',
      fr: 'Entre le commit et la publication, seul le service sait qu’il reste un événement à publier.',
    },
    setup: { variant: 'dualWrite', parameters: SLOW_MOTION, untilMs: 10_000, interventions: [place('A', 1000)] },
    limits: { most: 1, kinds: ['crash'] },
    goal: violates('no-lost-event'),
  },
  {
    id: 'ship-twice',
    title: { en: 'Ship an order twice', fr: 'Faites expédier une commande deux fois' },
    task: {
      en: 'The service uses an outbox, but the warehouse doesn’t check for duplicates. Order A arrives at 1 s. Make the warehouse ship it twice, using one network fault.',
      fr: 'Le service utilise une outbox, mais l’entrepôt ne détecte pas les doublons. La commande A arrive à 1 s. Provoquez une seule panne réseau pour que l’entrepôt expédie cette commande deux fois.',
    },
    hint: {
      en: 'When no acknowledgement arrives, the sender can’t tell whether its event was received. What does it do next?',
      fr: 'Sans acquittement, l’émetteur ne peut pas savoir si son événement est arrivé. Que fait-il alors ?',
    },
    setup: {
      variant: 'pollingPublisher',
      parameters: { ...SLOW_MOTION, pollInterval: 500, deduplicate: false },
      untilMs: 6000,
      interventions: [place('A', 1000)],
    },
    limits: { most: 1, kinds: LOSS },
    goal: violates('applied-once'),
  },
  {
    id: 'skip-an-event',
    title: { en: 'Make the relay skip an event', fr: 'Amenez le relais à sauter un événement' },
    task: {
      en: 'The relay only remembers the last sequence number that it published. Order A arrives at 1 s, and its transaction takes 600 ms. Order B arrives at 2 s. Delay the messages on one link so that the relay misses an event. This fault must end within the first 4 s of the run.',
      fr: 'Le relais ne retient que le dernier numéro de séquence publié. La commande A arrive à 1 s, et sa transaction dure 600 ms. La commande B arrive à 2 s. Retardez les messages sur un seul lien pour que le relais saute un événement. Cette perturbation doit prendre fin dans les 4 premières secondes de la simulation.',
    },
    hint: {
      en: 'An event gets its sequence number when its transaction starts. What if A’s transaction is still open when the relay reads B’s event?',
      fr: 'Un événement reçoit son numéro au début de sa transaction. Que se passe-t-il si la transaction de A est encore en cours quand le relais lit l’événement de B ?',
    },
    setup: {
      variant: 'pollingPublisher',
      parameters: { ...SCRIPTED, markRows: false },
      untilMs: 10_000,
      interventions: [place('A hold=600', 1000), place('B', 2000)],
    },
    limits: { most: 1, kinds: DELAY },
    goal: violates('no-lost-event'),
  },
]
