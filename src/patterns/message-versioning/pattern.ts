// Producers and consumers are upgraded one at a time, while old messages stay in the topic.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { accepted } from '../../pattern-parts/requestResults.ts'
import { inColumns } from '../../pattern-parts/topologies.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { newRequiredField } from './content/walkthroughs/newRequiredField.ts'
import { warnings } from './content/warnings.ts'
import { parameters } from './parameters.ts'
import { outcomesChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

const NAMES = {
  p1: nodeName('Producer 1', 'le producteur 1'),
  p2: nodeName('Producer 2', 'le producteur 2'),
  topic: nodeName('the topic', 'le topic'),
  c1: nodeName('Consumer 1', 'le consommateur 1'),
  c2: nodeName('Consumer 2', 'le consommateur 2'),
}

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'forward',
      title: { en: 'Forward: add a required field', fr: 'Forward : ajout d’un champ obligatoire' },
      summary: {
        en: 'Old consumers can read new messages, but new consumers cannot read old ones. Upgrade the producers first.',
        fr: 'Les anciens consommateurs lisent les nouveaux messages, mais les nouveaux ne lisent pas les anciens. Commencez par les producteurs.',
      },
    },
    {
      id: 'backward',
      title: { en: 'Backward: remove a required field', fr: 'Backward : retrait d’un champ obligatoire' },
      summary: {
        en: 'New consumers can read old messages, but old consumers cannot read new ones. Upgrade the consumers first.',
        fr: 'Les nouveaux consommateurs lisent les anciens messages, mais les anciens ne lisent pas les nouveaux. Commencez par les consommateurs.',
      },
      defaults: { compatibility: 'backward' },
    },
    {
      id: 'full',
      title: { en: 'Full: add a field with a default', fr: 'Full : ajout d’un champ avec valeur par défaut' },
      summary: {
        en: 'Old and new versions can read each other’s messages, so you can upgrade in any order.',
        fr: 'Chaque version lit les messages de l’autre : l’ordre des mises à jour n’a pas d’importance.',
      },
      defaults: { compatibility: 'fullTransitive' },
    },
    {
      id: 'upcasting',
      title: { en: 'Upcasting', fr: 'Upcasting' },
      summary: {
        en: 'A new consumer converts each old message to the new schema before reading it.',
        fr: 'Un nouveau consommateur convertit chaque ancien message vers le nouveau schéma avant de le lire.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  situations,
  usualFaults: ['do'],
  walkthroughs: [newRequiredField],
  claims,
  remedies,
  describeResult: accepted,
  impact: statusRules,
  describeChange,
  captions,
  charts: (settings) => [outcomesChart(settings)],
  metrics: (trace, _, settings) => metrics(trace, settings),
  untilMs: 10_000,
  speed: 0.5,
  operations: { request: { arguments: 'none', title: { en: 'Publish an order', fr: 'Publier une commande' } } },
  workload: () => ({ next: (_, count) => ({ client: `p${(count % 2) + 1}`, operation: { type: 'request' } }) }),
  topology: (settings) => {
    const columns = { producer: ['p1', 'p2'], topic: ['topic'], consumer: ['c1', 'c2'] }
    return inColumns(settings, columns, (id) => NAMES[id as keyof typeof NAMES])
  },
})
