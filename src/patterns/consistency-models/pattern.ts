// Consistency models: a small replicated store in three variants, whose history is checked against five models.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import { properName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { acknowledgesWrite, describeResult } from './content/describeResult.ts'
import { operations, requestButton, workload } from './content/operations.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { groupChat } from './content/walkthroughs/groupChat.ts'
import { isolationLevels } from './content/walkthroughs/isolationLevels.ts'
import { PEOPLE, parameters, warnings } from './parameters.ts'
import { metrics } from './picture/metrics.ts'

const NAMES = { ann: 'Ann', ben: 'Ben', cleo: 'Cleo', dan: 'Dan' }

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'strong',
      title: { en: 'Strong (linearizable)', fr: 'Forte (linéarisable)' },
      summary: {
        en: 'Every read and write goes to Ann’s replica, which is the primary. Anyone who cannot reach it gets no response.',
        fr: 'Toutes les lectures et écritures passent par le réplica d’Ann, qui est le primaire. Ceux qui ne peuvent pas le joindre n’obtiennent pas de réponse.',
      },
    },
    {
      id: 'causal',
      title: { en: 'Causal', fr: 'Causale' },
      summary: {
        en: 'Each replica responds immediately. It hides an update until it has received all the writes that the update depends on.',
        fr: 'Chaque réplica répond immédiatement. Il masque une mise à jour tant qu’il n’a pas reçu toutes les écritures dont elle dépend.',
      },
    },
    {
      id: 'eventual',
      title: { en: 'Eventual', fr: 'À terme' },
      summary: {
        en: 'Each replica responds immediately, and shows updates in whatever order they arrive.',
        fr: 'Chaque réplica répond immédiatement, et montre les mises à jour dans l’ordre où elles arrivent.',
      },
    },
  ],
  parameters,
  warnings,
  situations,
  walkthroughs: [groupChat, isolationLevels],
  challenges,
  claims,
  remedies,
  describeResult,
  acknowledgesWrite,
  impact: statusRules,
  captions,
  metrics,
  untilMs: 20_000,
  speed: 0.5,
  operations,
  requestButton,
  workload,
  topology: (settings) => ({
    nodes: PEOPLE.map((id) => ({ id, role: 'replica', name: properName(NAMES[id]) })),
    links: mesh(PEOPLE, linkFactory(settings)),
    arrangement: [
      ['ann', '', 'ben'],
      ['cleo', '', 'dan'],
    ],
  }),
})
