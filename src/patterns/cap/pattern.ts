// The CAP theorem: one bank account, replicated on ATMs that a network partition can separate.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { takesNumber } from '../../pattern-parts/takesNumber.ts'
import { linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import { properName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { acknowledgesWrite, describeResult } from './content/describeResult.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { consistencyOrAvailability } from './content/walkthroughs/consistencyOrAvailability.ts'
import { atmsOf, parameters, warnings } from './parameters.ts'
import { metrics } from './picture/metrics.ts'
import type { AccountOperation } from './protocol/account.ts'

/** The workload cycles through a read, a withdrawal and a deposit. */
function nthOperation(count: number): AccountOperation {
  return count % 3 === 0 ? { type: 'balance' } : { type: count % 3 === 1 ? 'withdraw' : 'deposit', amount: 50 }
}

/** By number of ATMs. Each leaves room to draw a partition. */
const ARRANGEMENTS: Readonly<Record<number, readonly (readonly string[])[]>> = {
  2: [['a', '', 'b']],
  3: [
    ['a', '', 'b'],
    ['', 'c', ''],
  ],
  4: [
    ['a', '', 'b'],
    ['c', '', 'd'],
  ],
  5: [
    ['a', '', '', 'c', ''],
    ['b', '', 'd', '', 'e'],
  ],
}

/** Each town starts with its ATM's id. */
const TOWNS = ['Amiens', 'Brest', 'Caen', 'Dijon', 'Évry']

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'cp',
      title: { en: 'Consistency first (CP)', fr: 'Priorité à la cohérence (CP)' },
      summary: {
        en: 'The ATMs vote on each request, which is served only if it gets a majority. Otherwise, the request times out.',
        fr: 'Les distributeurs votent sur chaque requête, qui n’est servie que si elle obtient la majorité. Sinon, elle expire.',
      },
    },
    {
      id: 'ap',
      title: { en: 'Availability first (AP)', fr: 'Priorité à la disponibilité (AP)' },
      summary: {
        en: 'Each ATM responds immediately from its own replica, and updates the other ATMs when it can.',
        fr: 'Chaque distributeur répond immédiatement d’après son propre réplica, et met les autres à jour dès qu’il le peut.',
      },
    },
    {
      id: 'ca',
      title: { en: 'Single site, no partition (CA)', fr: 'Site unique, sans partition (CA)' },
      summary: {
        en: 'All the ATMs are on one local network, and the first one decides every request. The design assumes that the network never fails.',
        fr: 'Tous les distributeurs sont sur un même réseau local, et le premier traite toutes les requêtes. On suppose que ce réseau ne tombe jamais en panne.',
      },
      defaults: { latency: 1, jitter: 0 },
    },
  ],
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [consistencyOrAvailability],
  claims,
  remedies,
  describeResult,
  acknowledgesWrite,
  impact: statusRules,
  captions,
  metrics,
  signedMetrics: ['trueBalance'],
  untilMs: 20_000,
  speed: 0.5,
  operations: {
    withdraw: {
      arguments: 'named',
      example: { amount: 100 },
      check: takesNumber({ name: 'amount', min: 1 }),
      title: { en: 'Withdraw money', fr: 'Retirer de l’argent' },
    },
    deposit: {
      arguments: 'named',
      example: { amount: 100 },
      check: takesNumber({ name: 'amount', min: 1 }),
      title: { en: 'Deposit money', fr: 'Déposer de l’argent' },
    },
    balance: { arguments: 'none', title: { en: 'Read the balance', fr: 'Consulter le solde' } },
  },
  requestButton: () => ({ arguments: () => ({ amount: 10 }) }),
  workload: (settings) => ({
    next: (random, count) => ({
      client: atmsOf(settings)[random.int(0, settings.machines - 1)] as string,
      operation: nthOperation(count),
    }),
  }),
  topology: (settings) => {
    const machines = atmsOf(settings)
    return {
      nodes: machines.map((id, index) => ({
        id,
        role: 'machine',
        name: properName(TOWNS[index] ?? id),
      })),
      links: mesh(machines, linkFactory(settings)),
      arrangement: ARRANGEMENTS[machines.length] ?? 'circle',
    }
  },
})
