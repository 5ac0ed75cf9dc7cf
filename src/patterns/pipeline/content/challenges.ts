import type { Challenge } from '../../../pattern-api/challenge.ts'
import { happens, reaches, times, violates } from '../../../pattern-parts/goals.ts'
import type { PipelineSettings } from '../parameters.ts'
import { queueFields } from '../protocol/queue.ts'

export const challenges: readonly Challenge<PipelineSettings>[] = [
  {
    id: 'move-the-bottleneck',
    title: { en: 'Move the bottleneck', fr: 'Déplacez le goulot d’étranglement' },
    task: {
      en: 'Orders normally pile up at the pricing stage. Make ten of them pile up at the invoice stage instead.',
      fr: 'D’ordinaire, les commandes s’accumulent à l’étape du prix. Faites en sorte que dix d’entre elles s’accumulent plutôt à l’étape de la facture.',
    },
    hint: {
      en: 'A queue grows when orders arrive faster than its workers can process them.',
      fr: 'Une file s’allonge quand les commandes arrivent plus vite que ses workers ne les traitent.',
    },
    setup: { variant: 'stateless', parameters: { requestRate: 5 }, untilMs: 6000 },
    limits: { most: 1, kinds: ['slow'] },
    goal: reaches(
      10,
      { field: queueFields.name('waiting'), node: 'queue3' },
      { en: 'ten orders are waiting in the last queue', fr: 'dix commandes attendent dans la dernière file' },
    ),
  },
  {
    id: 'priced-twice',
    title: { en: 'Price an order twice', fr: 'Faites calculer un prix deux fois' },
    task: {
      en: 'There is only one order. Get its price calculated twice, without crashing any node.',
      fr: 'Il n’y a qu’une commande. Faites calculer son prix deux fois, sans faire planter aucun nœud.',
    },
    hint: {
      en: 'A queue redelivers an order that is not acknowledged within one second.',
      fr: 'Si une commande n’est pas acquittée en une seconde, la file la livre de nouveau.',
    },
    setup: {
      variant: 'stateless',
      parameters: { requestRate: 0 },
      untilMs: 5000,
      interventions: ['ask client request at 1s'],
    },
    limits: { most: 1, kinds: ['slow', 'slowCall', 'pause'] },
    goal: times(
      2,
      happens('node.state', ({ node, state }) => node.startsWith('price') && state === 'working'),
      { en: 'the order is priced twice', fr: 'le prix de la commande est calculé deux fois' },
    ),
  },
  {
    id: 'stuck-in-the-store',
    title: { en: 'Block an order forever', fr: 'Bloquez une commande à jamais' },
    task: {
      en: 'Workers lock each order in a central store. An order arrives at 1 s. Crash a single node so that this order is never completed.',
      fr: 'Les workers verrouillent chaque commande dans un stockage central. Une commande arrive à 1 s. Provoquez un seul crash, de sorte que cette commande n’aboutisse jamais.',
    },
    hint: {
      en: 'Who can release the lock on an order?',
      fr: 'Qui peut libérer le verrou d’une commande ?',
    },
    secondHint: {
      en: 'What happens to a lock if the worker that holds it crashes?',
      fr: 'Que devient le verrou si le worker qui le détient plante ?',
    },
    setup: {
      variant: 'stateful',
      parameters: { requestRate: 0 },
      untilMs: 40_000,
      interventions: ['ask client request at 1s'],
    },
    limits: { most: 1, kinds: ['crash'], spared: ['store'] },
    goal: violates('flows'),
  },
]
