import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, violates } from '../../../pattern-parts/goals.ts'
import type { ClockSettings } from '../parameters.ts'
import { EXACT } from './situations.ts'

const REQUEST_AND_REPLY = ['ask n1 send to=n2 at 2s', 'ask n2 send to=n1 at 3s']

export const challenges: readonly Challenge<ClockSettings>[] = [
  {
    id: 'reply-before-question',
    title: { en: 'Make a reply look older than its question', fr: 'Inversez l’ordre des estampilles' },
    task: {
      en: 'The nodes use wall clocks. @n1 sends a question at 2 s, and @n2 replies at 3 s. Give the reply an earlier timestamp than the question.',
      fr: 'Les nœuds utilisent leur horloge physique. @n1 envoie une question à 2 s, et @n2 répond à 3 s. Faites en sorte que l’estampille de la réponse soit antérieure à celle de la question.',
    },
    hint: {
      en: 'Each node reads its own clock. How far apart must the two clocks be?',
      fr: 'Chaque nœud lit sa propre horloge. Quel écart faut-il entre les deux horloges ?',
    },
    setup: { variant: 'wallClock', parameters: EXACT, untilMs: 4000, interventions: REQUEST_AND_REPLY },
    limits: { most: 1, kinds: ['skew', 'drift'] },
    goal: violates('clock-condition'),
  },
  {
    id: 'turn-back-the-clock',
    title: { en: 'Turn back a Lamport clock', fr: 'Faites reculer une horloge de Lamport' },
    task: {
      en: 'The nodes use Lamport clocks. @n1 sends a question at 2 s, and @n2 replies at 3 s. Find a way to violate the clock condition.',
      fr: 'Les nœuds utilisent des horloges de Lamport. @n1 envoie une question à 2 s, et @n2 répond à 3 s. Trouvez un moyen de violer la condition d’horloge.',
    },
    hint: {
      en: 'A Lamport clock ignores the time of day. Where does a node find its counter after a restart?',
      fr: 'Une horloge de Lamport ne dépend pas de l’heure. Où un nœud retrouve-t-il son compteur après un redémarrage ?',
    },
    setup: { variant: 'lamport', parameters: EXACT, untilMs: 4000, interventions: REQUEST_AND_REPLY },
    limits: { most: 2, kinds: ['skew', 'drift', 'pause', 'crash', 'diskLose'] },
    goal: violates('clock-condition'),
  },
  {
    id: 'break-total-order',
    title: { en: 'Break the total order', fr: 'Brisez l’ordre total' },
    task: {
      en: 'The nodes use total order broadcast. Without losing a message or crashing a node, make two nodes deliver messages in different orders.',
      fr: 'Les nœuds utilisent la diffusion totalement ordonnée. Sans perte de message ni crash, amenez deux nœuds à livrer des messages dans un ordre différent.',
    },
    hint: {
      en: 'When @n1 receives an acknowledgement from @n2, it assumes that all earlier messages from @n2 have already arrived. What if they haven’t?',
      fr: 'Quand @n1 reçoit un acquittement de @n2, il suppose que tous les messages précédents de @n2 sont déjà arrivés. Et si ce n’était pas le cas ?',
    },
    setup: { variant: 'totalOrderBroadcast', parameters: { requestRate: 10, latency: 100 }, untilMs: 6000 },
    limits: { most: 1, kinds: [...DELAY, 'duplicate', 'reorder', 'pause', 'skew'] },
    goal: violates('total-order'),
  },
]
