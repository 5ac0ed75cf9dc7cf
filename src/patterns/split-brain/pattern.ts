// Split brain: two servers act as leader at once, and fencing tokens let their shared storage reject the stale one.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { inTurn } from '../../pattern-api/requestButton.ts'
import { nameResult } from '../../pattern-parts/requestResults.ts'
import { CLIENT_NAME, ids, linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import type { AskArgument } from '../../sim/intervention.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { variants } from './content/variants.ts'
import { pausedLeader } from './content/walkthroughs/pausedLeader.ts'
import { parameters, warnings } from './parameters.ts'
import { metrics } from './picture/metrics.ts'

function checkSeller(given: readonly AskArgument[], nodes: readonly string[]): LocalizedText | undefined {
  const sellers = nodes.filter((id) => /^n\d+$/.test(id))
  if (given.every(([name, value]) => name !== 'to' || sellers.includes(String(value)))) return undefined
  return {
    en: `“to” must be a server that sells tickets: ${sellers.join(', ')}.`,
    fr: `« to » doit désigner un serveur qui vend des billets : ${sellers.join(', ')}.`,
  }
}

const LOCK_NAME = nodeName('the lock service', 'le service de verrous')
const STORAGE_NAME = nodeName('the storage', 'le stockage')

export default definePattern({
  card,
  roles,
  variants,
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [pausedLeader],
  claims,
  remedies,
  describeResult: ({ completed }) => nameResult('ticket', 'billet', String(completed.value)),
  acknowledgesWrite: () => true,
  impact: statusRules,
  captions,
  metrics,
  untilMs: 20_000,
  speed: 0.5,
  operations: {
    sell: {
      arguments: 'named',
      example: { to: 'n1' },
      check: checkSeller,
      title: { en: 'Buy a ticket', fr: 'Acheter un billet' },
    },
  },
  requestButton: ({ nodes }) => ({ arguments: (count) => ({ to: inTurn(ids('n', nodes), count) }) }),
  // The client contacts any server, and followers forward its request.
  workload: (settings) => ({
    next: (random) => ({
      client: 'client',
      operation: { type: 'sell', to: `n${random.int(1, settings.nodes)}` },
    }),
  }),
  topology: (settings, variant) => {
    const nodes = ids('n', settings.nodes)
    const link = linkFactory(settings)
    const others = variant === 'lease' ? ['storage', 'lock'] : ['storage']
    return {
      nodes: [
        { id: 'client', role: 'client', name: CLIENT_NAME },
        ...nodes.map((id, index) => ({
          id,
          role: 'node',
          name: nodeName(`Server ${'ABCDE'[index]}`, `le serveur ${'ABCDE'[index]}`),
        })),
        ...others.map((id) => ({ id, role: id, name: id === 'lock' ? LOCK_NAME : STORAGE_NAME })),
      ],
      links: [...mesh(nodes, link), ...nodes.flatMap((id) => ['client', ...others].map((other) => link(id, other)))],
      arrangement: [['client'], nodes, others],
    }
  },
})
