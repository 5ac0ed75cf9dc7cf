// A Bloom filter in front of a slow store: most lookups of absent keys are answered from a few bits in memory.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { CLIENT_NAME, inColumns } from '../../pattern-parts/topologies.ts'
import { type NodeName, nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { describeResult } from './content/describeResult.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { falsePositive } from './content/walkthroughs/falsePositive.ts'
import { parameters, warnings } from './parameters.ts'
import { falsePositiveChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

const NAMES: Readonly<Record<string, NodeName>> = {
  client: CLIENT_NAME,
  filter: nodeName('the filter', 'le filtre'),
  store: nodeName('the store', 'le stockage'),
}

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'cacheShield',
      title: { en: 'Pre-filter for a store', fr: 'Préfiltre devant un stockage' },
      summary: {
        en: 'If the filter knows that a key is absent, it answers immediately. Otherwise, it passes the lookup to the slow store.',
        fr: 'Si le filtre sait qu’une clé est absente, il répond immédiatement. Sinon, il transmet la recherche au stockage, qui est lent.',
      },
    },
    {
      id: 'spamList',
      title: { en: 'Blocklist (filter only)', fr: 'Liste de blocage (filtre seul)' },
      summary: {
        en: 'The filter holds the names of known spammers. A sender who matches is blocked without any further check.',
        fr: 'Le filtre contient les noms des spammeurs connus. Un expéditeur qu’il croit reconnaître est bloqué sans autre vérification.',
      },
    },
    {
      id: 'counting',
      title: { en: 'Counting Bloom filter', fr: 'Filtre de Bloom à compteurs' },
      summary: {
        en: 'Each bit is replaced by a counter, so keys can be removed.',
        fr: 'Chaque bit est remplacé par un compteur, ce qui permet de supprimer des clés.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [falsePositive],
  claims,
  remedies,
  describeResult,
  impact: statusRules,
  captions,
  charts: (settings) => [falsePositiveChart(settings)],
  metrics,
  untilMs: 10_000,
  speed: 0.5,
  operations: {
    get: { arguments: 'named', example: { key: 'emma' }, title: { en: 'Look up a key', fr: 'Rechercher une clé' } },
    add: { arguments: 'named', example: { key: 'emma' }, title: { en: 'Add a key', fr: 'Ajouter une clé' } },
    remove: { arguments: 'named', example: { key: 'emma' }, title: { en: 'Remove a key', fr: 'Supprimer une clé' } },
  },
  // Keys that exist alternate with keys that do not, until the former run out.
  requestButton: ({ keys }) => ({
    arguments: (count) => ({ key: `k${1 + Math.floor(count / 2) + (count % 2) * keys}` }),
  }),
  // Half of the lookups are for keys that exist.
  workload: ({ keys }) => ({
    next: (random) => ({
      client: 'client',
      operation: { type: 'get', key: `k${random.int(1, 2 * Math.max(1, keys))}` },
    }),
  }),
  topology: (settings) =>
    inColumns(settings, { client: ['client'], filter: ['filter'], store: ['store'] }, (id) => NAMES[id]),
})
