import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'two-phase-locking',
  family: 'transactions',
  title: { en: 'Two-phase locking', fr: 'Verrouillage à deux phases' },
  summary: {
    en: 'Isolates transactions with locks that they hold until commit, and deals with the deadlocks that follow.',
    fr: 'Isole les transactions par des verrous gardés jusqu’au commit, et traite les interblocages qui en découlent.',
  },
  synonyms: [
    '2PL',
    'strict 2PL',
    'deadlock',
    'distributed deadlock',
    'deadlock detection',
    'wait-for graph',
    'wait-die',
    'wound-wait',
    'edge chasing',
    'Chandy-Misra-Haas',
    'concurrency control',
    'pessimistic locking',
    'verrouillage en deux phases',
    'interblocage',
    'interblocage réparti',
    'verrou mortel',
    'étreinte fatale',
    'graphe d’attente',
    'contrôle de concurrence',
  ],
  symptoms: [
    {
      says: { en: 'Transactions wait for each other forever', fr: 'Des transactions s’attendent indéfiniment' },
      situation: 'deadlock',
    },
    {
      says: { en: 'A lock wait times out without a deadlock', fr: 'L’attente d’un verrou expire sans interblocage' },
      situation: 'paused-holder',
    },
    {
      says: { en: 'The same transaction is aborted again and again', fr: 'La même transaction est sans cesse annulée' },
      situation: 'starvation',
    },
  ],
}
