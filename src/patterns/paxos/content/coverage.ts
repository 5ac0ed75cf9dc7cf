// Short runs for the transitions that no situation takes.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { proposer: ['any state: on invoke', 'accepting: after timeout -> backingOff'] },
      parameters: { jitter: 0 },
      interventions: ['ask p1 propose at 100ms', 'ask p1 propose at 110ms', 'cut p1->* from 120ms to 200ms'],
      untilMs: 1000,
    },
    {
      reaches: { proposer: ['preparing: on Nack [currentBallot] -> backingOff'] },
      interventions: ['ask p2 propose at 100ms', 'ask p1 propose at 200ms'],
      untilMs: 500,
    },
    {
      reaches: { acceptorInstance: ['idle: on Accept -> accepted'] },
      parameters: { jitter: 0 },
      interventions: ['ask p1 propose at 100ms', 'cut p1->a3 from 0s to 110ms'],
      untilMs: 500,
    },
    {
      reaches: { acceptorInstance: ['promised: on Prepare', 'accepted: on Prepare', 'accepted: on Accept'] },
      interventions: ['duplicate 100% on * from 0s', 'ask p1 propose at 100ms', 'ask p2 propose at 500ms'],
      untilMs: 1000,
    },
    {
      // Acceptor 3 gets the lower ballot's Prepare after a promise, and its Accept after a vote.
      reaches: { acceptorInstance: ['promised: on Prepare [lowerBallot]', 'accepted: on Accept [lowerBallot]'] },
      parameters: { jitter: 0, latency: 50 },
      interventions: ['delay +250ms on p1->a3 from 0s', 'ask p1 propose at 100ms', 'ask p2 propose at 300ms'],
      untilMs: 1000,
    },
  ],
}
