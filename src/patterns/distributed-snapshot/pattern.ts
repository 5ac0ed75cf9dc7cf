// Distributed snapshots: banks transfer money to each other while one of them records the global state, either with
// the Chandy-Lamport algorithm or by polling the balances.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { ids, linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { describeResult } from './content/describeResult.ts'
import { bankLetter } from './content/names.ts'
import { operations, workload } from './content/operations.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { countingTheMoney } from './content/walkthroughs/countingTheMoney.ts'
import { whatASnapshotMeans } from './content/walkthroughs/whatASnapshotMeans.ts'
import { parameters, warnings } from './parameters.ts'
import { moneyChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'chandyLamport',
      title: { en: 'Markers (Chandy-Lamport)', fr: 'Marqueurs (Chandy-Lamport)' },
      summary: {
        en: 'Special messages, called markers, tell each bank when to record its balance and which transfers were in transit.',
        fr: 'Des messages spéciaux, les marqueurs, indiquent à chaque banque quand enregistrer son solde et quels virements étaient en transit.',
      },
    },
    {
      id: 'naive',
      title: { en: 'Naive polling', fr: 'Interrogation naïve' },
      summary: {
        en: 'One bank asks the others for their balances and adds them to its own. It can miss a transfer, or count one twice.',
        fr: 'Une banque demande aux autres leur solde, puis calcule le total. Elle peut oublier un virement, ou le compter deux fois.',
      },
    },
  ],
  parameters,
  warnings,
  operations,
  workload,
  claims,
  remedies,
  situations,
  challenges,
  walkthroughs: [countingTheMoney, whatASnapshotMeans],
  untilMs: 10_000,
  speed: 0.25,
  describeResult,
  captions,
  impact: statusRules,
  describeRecord,
  charts: (settings) => [moneyChart(settings)],
  metrics,
  topology: (settings) => {
    const banks = ids('n', settings.nodes)
    return {
      nodes: banks.map((id) => ({
        id,
        role: 'bank',
        name: nodeName(`Bank ${bankLetter(id)}`, `la banque ${bankLetter(id)}`),
      })),
      links: mesh(banks, linkFactory(settings)),
      arrangement: 'circle',
    }
  },
})
