// Accounts a and d are at p1, b and e at p2, and c and f at p3. Each starts with €1,000.

import type { TwoPhaseSettings } from '../../patterns/two-phase-commit/parameters.ts'
import type { TwoPhaseTrace } from '../../patterns/two-phase-commit/protocol/trace.ts'
import { delayCopy } from '../common/delayCopy.ts'
import { sendingTests } from '../common/sentBy.ts'
import type { Aim, AimedFault, Exercise } from '../exercise.ts'
import { transfer } from './transfer.ts'

const isYesVote = sendingTests<TwoPhaseTrace>().sentBy('p1', 'VOTE_COMMIT')

function afterYesVote(lines: (after: Aim['after']) => readonly string[]): AimedFault<TwoPhaseTrace> {
  return {
    linesFor: (event, { after }) => (isYesVote(event) ? lines(after) : undefined),
    ifMissed: { en: '@p1 never voted yes.', fr: '@p1 n’a jamais voté oui.' },
  }
}

export const scenes: Exercise<TwoPhaseSettings>['scenes'] = [
  {
    id: 'commit',
    title: { en: 'Commits valid transfers', fr: 'Valide les virements possibles' },
    untilMs: 2000,
    interventions: [transfer('a', 'b', 100, 100), transfer('b', 'c,e', 250, 500), transfer('c', 'a', 40, 900)],
  },
  {
    id: 'insufficient-funds',
    title: { en: 'Votes no if funds are insufficient', fr: 'Vote non si le solde est insuffisant' },
    parameters: { participants: 2 },
    untilMs: 2000,
    interventions: [transfer('a', 'b', 600, 100), transfer('a', 'b', 600, 500), transfer('a', 'b', 400, 900)],
  },
  {
    id: 'locks',
    title: { en: 'Keeps its locks, even across a crash', fr: 'Conserve ses verrous, même après un crash' },
    parameters: { voteTimeout: 1500 },
    untilMs: 3000,
    interventions: [
      'delay +1s on p2->coordinator from 0s to 300ms',
      transfer('a', 'b', 700, 100),
      transfer('a', 'c', 50, 200),
      transfer('a', 'c', 700, 600),
      transfer('d', 'f', 80, 750),
      transfer('a', 'c', 300, 2000),
    ],
    aimedFaults: [afterYesVote((after) => [`crash p1 at ${after(200)}`, `restart p1 at ${after(350)}`])],
  },
  {
    id: 'lost-decision',
    title: { en: 'Waits for the decision while in doubt', fr: 'Attend la décision en cas d’incertitude' },
    parameters: { decisionTimeout: 200 },
    untilMs: 5000,
    interventions: [transfer('a', 'b', 150, 100)],
    aimedFaults: [afterYesVote((after) => [`cut coordinator->p1 from ${after(1)} to ${after(4000)}`])],
  },
  {
    id: 'repeated-decision',
    title: { en: 'Applies a repeated decision only once', fr: 'N’applique qu’une fois une décision répétée' },
    untilMs: 3000,
    interventions: [
      transfer('a', 'b', 120, 100),
      'duplicate 100% on coordinator->* from 1s to 2s',
      transfer('b', 'c', 75, 1200),
    ],
    aimedFaults: [afterYesVote((after) => [`cut p1->coordinator from ${after(35)} to ${after(700)}`])],
  },
  {
    id: 'late-prepare',
    title: { en: 'Handles an abort that overtakes its PREPARE', fr: 'Gère une annulation arrivée avant son PREPARE' },
    untilMs: 2500,
    interventions: [
      'reorder on coordinator->p2 from 0s to 1s',
      'delay +800ms on coordinator->p2 from 0s to 200ms',
      transfer('a', 'b', 90, 100),
      transfer('b', 'a', 60, 1500),
    ],
  },
  {
    id: 'coordinator-crash',
    title: {
      en: 'Asks for the decision after the coordinator crashes',
      fr: 'Réclame la décision après un crash du coordinateur',
    },
    parameters: { decisionTimeout: 300 },
    untilMs: 6500,
    interventions: [transfer('a', 'b', 200, 100)],
    aimedFaults: [
      afterYesVote((after) => [
        `crash coordinator at ${after(1)}`,
        `crash p1 at ${after(100)}`,
        `restart p1 at ${after(300)}`,
        `restart coordinator at ${after(1500)}`,
      ]),
    ],
  },
  {
    id: 'duplicate-prepare',
    title: {
      en: 'Ignores a PREPARE that returns after the commit',
      fr: 'Ignore un PREPARE qui revient après la validation',
    },
    untilMs: 2000,
    interventions: [
      'duplicate 100% on coordinator->p1 from 0s to 150ms',
      'reorder on coordinator->p1 from 0s to 150ms',
      transfer('a', 'b', 100, 100),
    ],
    aimedFaults: [delayCopy<TwoPhaseTrace>('PREPARE', 600)],
  },
  {
    id: 'several-in-doubt',
    title: { en: 'Recovers several prepared transactions', fr: 'Reprend plusieurs transactions préparées' },
    parameters: { decisionTimeout: 250, voteTimeout: 1500 },
    untilMs: 2500,
    interventions: [
      'delay +1s on p2->coordinator from 0s to 300ms',
      transfer('a', 'b', 30, 100),
      transfer('e', 'd', 70, 110),
      'crash p1 at 250ms',
      'restart p1 at 350ms',
    ],
  },
  {
    id: 'two-accounts',
    title: { en: 'Handles two accounts in one transaction', fr: 'Gère deux comptes dans une même transaction' },
    parameters: { voteTimeout: 1000 },
    untilMs: 2000,
    interventions: [
      transfer('a', 'd', 1001, 100),
      'delay +400ms on p2->coordinator from 200ms to 400ms',
      transfer('a', 'd,b', 500, 250),
      transfer('c', 'd', 10, 400),
      transfer('a', 'c', 1, 1000),
      'delay +400ms on p2->coordinator from 1.1s to 1.3s',
      transfer('b', 'a', 20, 1150),
      transfer('d', 'a', 60, 1300),
    ],
  },
]
