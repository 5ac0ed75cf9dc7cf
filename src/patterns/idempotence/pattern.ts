// Idempotence: a client retries two kinds of request. Setting an address is idempotent, and a deposit needs a key.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { CLIENT_NAME, linkFactory } from '../../pattern-parts/topologies.ts'
import { COMMON_LABELS } from '../../sim/interventions/wording/argumentLabels.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { appliedOnce } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { describeResult } from './content/describeResult.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { tasks } from './content/tasks.ts'
import { retryingADeposit } from './content/walkthroughs/retryingADeposit.ts'
import { parameters, warnings } from './parameters.ts'
import { metrics } from './picture/metrics.ts'
import type { IdempotenceTrace } from './protocol/trace.ts'

/** The workload alternates between address changes and deposits. */
function nthOperation(count: number): IdempotenceTrace['operation'] {
  return count % 2 === 0 ? { type: 'set', email: `${'bcd'[(count / 2) % 3]}@x.fr` } : { type: 'add', amount: 50 }
}

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'together',
      title: { en: 'Key and effect in one transaction', fr: 'Clé et effet dans une même transaction' },
      summary: {
        en: 'The service stores the new balance and the key in one transaction. After a crash, either both are stored or neither is.',
        fr: 'Le service enregistre le nouveau solde et la clé dans une même transaction. Après un crash, il retrouve les deux, ou aucun des deux.',
      },
    },
    {
      id: 'keyFirst',
      title: { en: 'Key stored before the effect', fr: 'Clé enregistrée avant l’effet' },
      summary: {
        en: 'The service first stores the key as “in progress”. It then updates the balance, and finally stores its response with the key.',
        fr: 'Le service enregistre d’abord la clé avec la mention « en cours ». Il met ensuite le solde à jour, puis associe sa réponse à la clé.',
      },
    },
    {
      id: 'keyLast',
      title: { en: 'Key stored after the effect', fr: 'Clé enregistrée après l’effet' },
      summary: {
        en: 'The service checks that the key is new and updates the balance. It only stores the key afterwards.',
        fr: 'Le service vérifie que la clé est nouvelle et met le solde à jour. Il n’enregistre la clé qu’ensuite.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  tasks,
  remedies,
  describeResult,
  impact: statusRules,
  situations,
  walkthroughs: [retryingADeposit],
  claims: [appliedOnce],
  captions: () => captions,
  describeRecord,
  metrics,
  untilMs: 20_000,
  speed: 0.5,
  operations: {
    set: {
      arguments: 'named',
      example: { email: 'b@x.fr' },
      title: { en: 'Set the email address', fr: 'Modifier l’adresse e-mail' },
      labels: { email: { en: 'new address {value}', fr: 'nouvelle adresse {value}' } },
    },
    add: {
      arguments: 'named',
      example: { amount: 50 },
      optional: ['key'],
      title: { en: 'Deposit money', fr: 'Effectuer un dépôt' },
      labels: {
        ...COMMON_LABELS,
        'key=none': { en: 'without a key', fr: 'sans clé' },
      },
    },
  },
  requestButton: () => ({ operation: 'add' }),
  workload: () => ({ next: (_, count) => ({ client: 'client', operation: nthOperation(count) }) }),
  topology: (settings) => ({
    nodes: [
      { id: 'client', role: 'client', name: CLIENT_NAME },
      { id: 'service', role: 'service', name: nodeName('the service', 'le service') },
    ],
    links: [linkFactory(settings)('client', 'service')],
    arrangement: 'columns',
  }),
})
