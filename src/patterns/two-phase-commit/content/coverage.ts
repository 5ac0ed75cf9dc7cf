// Short runs for the transitions that no situation takes, and for the late and repeated messages that no chart shows.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'
import { TRANSFER } from './situations.ts'

/** A request whose duplicate, message 2, can be delayed. */
const DUPLICATED_REQUEST = [
  'duplicate 100% on client->coordinator from 0s to 5ms',
  'ask client transfer from=a to=b amount=100 at 0s',
]

/** The duplicate arrives after a restart, and after a hundred more transactions. */
const VERY_LATE_DUPLICATE = [
  'reorder on client->coordinator from 0s',
  ...DUPLICATED_REQUEST,
  'delay message 2 +2.5s at 10ms',
  'cut coordinator->client from 0s to 2.5s',
  'cut coordinator->* from 500ms to 2.5s',
  'traffic x100 from 600ms to 1.8s',
  'crash coordinator at 2.3s',
  'restart coordinator at 2.4s',
]

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        coordinatorInstance: ['waiting: on voteTimeout -> aborting', 'aborting: on ACK', 'aborting: on resend'],
      },
      parameters: { voteTimeout: 1 },
      interventions: ['fail 100% at p2 from 980ms to 1.03s', 'cut coordinator->* from 1.2s to 1.4s'],
      untilMs: 2000,
    },
    {
      // A stale request, and late messages while a bank is in doubt.
      parameters: { participants: 2, cooperativeTermination: true, lockTimeout: 0, latency: 0 },
      interventions: [
        'delay +3s on p2->* from 100ms to 200ms',
        TRANSFER,
        'crash coordinator at 200ms',
        'pause p2 from 500ms to 1.5s',
        'restart coordinator at 1s',
      ],
      untilMs: 2000,
    },
    {
      // Every message of the coordinator arrives twice.
      variant: 'presumed-abort',
      seed: 8,
      interventions: ['reorder on coordinator->* from 0s', 'duplicate 100% on coordinator--* from 0s'],
      untilMs: 500,
    },
    {
      // The coordinator restarts with an abort to finish.
      parameters: { requestRate: 9 },
      interventions: ['do p2 voteAbort at 0s', 'crash coordinator at 200ms', 'restart coordinator at 500ms'],
      untilMs: 1000,
    },
    {
      reaches: {
        coordinatorInstance: ['waiting: on voteTimeout [presumedAbort] -> aborted'],
        participantInstance: ['notVoted: on GLOBAL_ABORT -> aborted'],
      },
      variant: 'presumed-abort',
      parameters: { voteTimeout: 1 },
      interventions: ['reorder on coordinator->p2 from 0s'],
      untilMs: 500,
    },
    {
      reaches: { participantInstance: ['notVoted: on DECISION_REQUEST -> aborted'] },
      parameters: { requestRate: 9, participants: 2, cooperativeTermination: true },
      interventions: [
        'crash p1 at 0s',
        'ask client transfer from=a to=b amount=100 at 0s',
        'crash coordinator at 200ms',
        'restart p1 at 1s',
      ],
      untilMs: 1500,
    },
    {
      // Stale and repeated requests reach an idle coordinator.
      parameters: { requestRate: 10 },
      interventions: [
        'reorder on * from 0s',
        ...DUPLICATED_REQUEST,
        'delay message 2 +3.5s at 10ms',
        'cut coordinator->client from 0s to 3.5s',
        'crash coordinator at 3.3s',
        'restart coordinator at 3.4s',
        'traffic x0.001 from 2.5s',
      ],
      untilMs: 4000,
    },
    {
      // A request is repeated after its decision.
      variant: 'presumed-abort',
      parameters: { jitter: 500, voteTimeout: 181 },
      interventions: ['duplicate 100% on *->coordinator from 0s'],
      untilMs: 500,
    },
    {
      // A bank votes no after a commit.
      variant: 'presumed-abort',
      interventions: ['do p3 voteAbort at 500ms'],
      untilMs: 1000,
    },
    {
      // A bank is told to abort a transaction whose PREPARE was lost.
      variant: 'presumed-abort',
      parameters: { latency: 0 },
      interventions: ['drop 50% on coordinator--* from 2.38s'],
      untilMs: 3500,
    },
    {
      // A bank restarts in doubt.
      parameters: { requestRate: 0, jitter: 0 },
      interventions: [TRANSFER, 'crash p1 at 190ms', 'restart p1 at 200ms'],
      untilMs: 500,
    },
    {
      // A request is repeated while its decision is being acknowledged.
      parameters: { requestRate: 0 },
      interventions: ['reorder on * from 0s', ...DUPLICATED_REQUEST, 'delay message 2 +150ms at 10ms'],
      untilMs: 500,
    },
    {
      // After a commit, a bank is asked about a transaction that it has not met.
      parameters: { cooperativeTermination: true },
      interventions: [
        TRANSFER,
        'ask client transfer from=a to=b amount=100 at 120ms',
        'cut coordinator->p2 from 160ms to 180ms',
        'crash coordinator at 200ms',
      ],
      untilMs: 1000,
    },
    {
      // A restarted bank gets the PREPARE of a transaction that it has aborted.
      parameters: { requestRate: 0 },
      interventions: [
        TRANSFER,
        'reorder on * from 0s',
        'delay +1s on coordinator->p1 from 0s to 300ms',
        'crash p1 at 800ms',
        'restart p1 at 900ms',
      ],
      untilMs: 1500,
    },
    {
      // A restarted bank answers a peer from its log.
      parameters: { requestRate: 0, cooperativeTermination: true },
      interventions: [
        TRANSFER,
        'do p2 voteAbort at 0s',
        'delay +1s on p1--* from 120ms to 420ms',
        'crash p2 at 200ms',
        'restart p2 at 500ms',
      ],
      untilMs: 1000,
    },
    {
      // A restarted bank gets a decision again.
      parameters: { requestRate: 0 },
      interventions: [
        'do p2 voteAbort at 50ms',
        TRANSFER,
        'cut p1->coordinator from 0s to 500ms',
        'crash p1 at 400ms',
        'restart p1 at 450ms',
      ],
      untilMs: 1000,
    },
    {
      // End records are not synced. This one reaches the disk when a hundred more transactions reserve new ids.
      // The duplicate is then answered from the log.
      parameters: { requestRate: 1, voteTimeout: 5000 },
      interventions: VERY_LATE_DUPLICATE,
      untilMs: 3000,
    },
    {
      // The duplicate is ignored, because its record has been overwritten.
      variant: 'presumed-abort',
      parameters: { requestRate: 1 },
      seed: 2,
      interventions: VERY_LATE_DUPLICATE,
      untilMs: 3000,
    },
    {
      // Both accounts are at the same bank.
      reaches: { coordinatorInstance: ['aborting: on check [noOtherAwaited] -> aborted'] },
      parameters: { requestRate: 0, participants: 2 },
      interventions: ['ask client transfer from=a to=c amount=5000 at 0s'],
      untilMs: 500,
    },
    {
      // The first transfer empties the account for which the second is waiting.
      reaches: { participantInstance: ['notVoted: on lockFreed -> aborted'] },
      parameters: { requestRate: 0 },
      interventions: [
        'ask client transfer from=a to=b amount=900 at 0s',
        'ask client transfer from=a to=c amount=900 at 20ms',
      ],
      untilMs: 500,
    },
  ],
}
