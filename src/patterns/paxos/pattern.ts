// Single-decree Paxos: proposers compete to have one value chosen by a majority of acceptors.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { nameResult } from '../../pattern-parts/requestResults.ts'
import { describeUnknownArgument } from '../../pattern-parts/takesNumber.ts'
import { fullyConnected, ids, inColumns } from '../../pattern-parts/topologies.ts'
import type { OperationForm } from '../../sim/model.ts'
import { pick } from '../../sim/random.ts'
import { type NodeName, nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { choosingAValue } from './content/walkthroughs/choosingAValue.ts'
import { duelingProposers } from './content/walkthroughs/duelingProposers.ts'
import { proposerCrash } from './content/walkthroughs/proposerCrash.ts'
import { parameters, warnings } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import { LEARNER, numberOf, type Propose } from './protocol/messages.ts'

function nameOf(id: string): NodeName {
  if (id === LEARNER) return nodeName('the learner', 'l’apprenant')
  const number = numberOf(id)
  return id.startsWith('p')
    ? nodeName(`Proposer ${number}`, `le proposant ${number}`)
    : nodeName(`Acceptor ${number}`, `l’accepteur ${number}`)
}

const EMPTY_VALUE = {
  en: 'The value cannot be empty. Example: “value=A”.',
  fr: 'La valeur ne peut pas être vide. Exemple : « value=A ».',
}

const propose: OperationForm = {
  arguments: 'named',
  // Without a value, each proposer proposes its own: see `requestedValue`.
  optional: ['value'],
  title: { en: 'Propose', fr: 'Proposer' },
  check: (args) => {
    const unknown = args.find(([name]) => name !== 'value')
    if (unknown) return describeUnknownArgument(unknown[0], 'value')
    return args.some(([, value]) => String(value).trim() === '') ? EMPTY_VALUE : undefined
  },
}

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'singleDecree',
      title: { en: 'Single-decree Paxos', fr: 'Paxos à décision unique' },
      summary: {
        en: 'The basic algorithm, in which the nodes choose a single value, once and for all.',
        fr: 'L’algorithme de base (single-decree Paxos), dans lequel les nœuds choisissent une seule valeur, une fois pour toutes.',
      },
    },
  ],
  parameters,
  warnings,
  situations,
  challenges,
  walkthroughs: [choosingAValue, proposerCrash, duelingProposers],
  claims,
  remedies,
  describeResult: ({ completed }) => nameResult('chosen value', 'valeur choisie', String(completed.value)),
  impact: statusRules,
  operations: { propose },
  requestButton: () => ({ title: { en: 'Propose a value', fr: 'Proposer une valeur' }, freeStates: ['idle'] }),
  untilMs: 10_000,
  speed: 0.1,
  topology: (settings) => {
    const columns = {
      proposer: ids('p', settings.proposers),
      acceptor: ids('a', settings.acceptors),
      learner: [LEARNER],
    }
    return fullyConnected(settings, inColumns(settings, columns, nameOf))
  },
  workload: ({ proposers }) => ({
    next: (random) => ({ client: pick(random, ids('p', proposers)), operation: { type: 'propose' } satisfies Propose }),
  }),
  metrics,
  charts,
  captions,
  describeRecord,
})
