// Runs in which a true explanation could still miss the cause, the mechanism or the remedy that an expert would give.
import { expect, test } from 'vitest'
import { type RunDescription, readInput } from '../../src/api/simulate.ts'
import { reportViolations } from '../../src/runs/why/violationReport.ts'

interface Case {
  readonly title: string
  readonly claim: string
  readonly run: RunDescription
  readonly says: readonly string[]
  readonly omits?: string
}

const CASES: readonly Case[] = [
  {
    title: 'api-gateway does not blame a pause that only postponed the violation',
    claim: 'answers',
    run: {
      pattern: 'api-gateway',
      variant: 'direct',
      parameters: { authentication: false },
      interventions: ['pause client from 5s to 7s', 'crash orders at 4s'],
    },
    says: ['The Orders service crashes'],
    omits: 'is paused',
  },
  {
    title: 'api-gateway does not blame traffic that only postponed the violation',
    claim: 'answers',
    run: {
      pattern: 'api-gateway',
      variant: 'direct',
      interventions: ['partition orders | client,bot,users,products at 5s', 'heal at 10s', 'traffic x3 from 4s to 9s'],
    },
    says: ['A network partition'],
    omits: 'Traffic changes',
  },
  {
    title: 'chord blames the loss that broke the ring, and not one that only put off the deadline',
    claim: 'ring-converges',
    run: {
      pattern: 'chord',
      variant: 'successorOnly',
      interventions: ['drop 50% on * from 2s to 4s', 'drop 50% on n1--* from 7s to 12s'],
    },
    says: ['Every link now drops 50% of messages, until 4'],
    omits: 'to and from n1',
  },
  {
    title: 'chain-replication tells when the stale server was removed',
    claim: 'linearizable',
    run: {
      pattern: 'chain-replication',
      variant: 'craq',
      interventions: ['pause s1 from 3s to 4s', 'slow s3 x5 from 5s to 8s'],
    },
    says: ['removes it from the chain'],
  },
  {
    title: 'publish-subscribe names the bus even if the run cannot be replayed with it',
    claim: 'handlers-isolated',
    run: {
      pattern: 'publish-subscribe',
      variant: 'inTurn',
      interventions: ['crash gift at 12s', 'restart gift at 22s'],
    },
    says: ['the job of an event bus'],
  },
  {
    title: 'backend-for-frontend does not speak of a crash when the network failed',
    claim: 'others-unharmed',
    run: {
      pattern: 'backend-for-frontend',
      variant: 'generic',
      interventions: ['partition backend,iot | web,phone,prices at 3s'],
    },
    says: ['the network between this client and its own backend'],
  },
  {
    title: 'leader-election shows the crash that erased the vote, among many others',
    claim: 'votes-survive-restart',
    run: {
      pattern: 'leader-election',
      variant: 'raft',
      parameters: { votesOnDisk: false },
      seed: 84487,
      until: '2s',
      interventions: [
        'crash n3 at 225ms',
        'crash n1 at 308ms',
        'crash n2 at 354ms',
        'crash n5 at 495ms',
        'crash client at 526ms',
        'crash n4 at 590ms',
        'restart n3 at 701ms',
        'restart n5 at 755ms',
        'restart n2 at 765ms',
        'crash n3 at 897ms',
        'restart n4 at 2.451s',
      ],
    },
    says: ['n3 crashes'],
  },
  {
    title: 'bulkhead blames the crash that made this violation',
    claim: 'a-unharmed',
    run: {
      pattern: 'bulkhead',
      interventions: ['crash app at 2s', 'restart app at 4s', 'crash a at 5s'],
      variant: 'threadPool',
    },
    says: ['The Checkout service crashes'],
    omits: 'The shop crashes',
  },
  {
    title: 'distributed-cache names the partition that emptied the cache',
    claim: 'one-loader-per-key',
    run: {
      pattern: 'distributed-cache',
      interventions: ['partition db | client,app1,app2,cache at 4s', 'traffic x3 from 14s to 24s'],
      variant: 'deleteFirst',
    },
    says: ['A network partition', 'is not refilled'],
  },
  {
    title: 'distributed-cache offers leases, although a later pause defeats them',
    claim: 'one-loader-per-key',
    run: {
      pattern: 'distributed-cache',
      interventions: ['pause cache from 14s to 20s', 'crash app2 at 10s', 'restart app2 at 12s'],
      variant: 'deleteFirst',
    },
    says: ['Use leases', 'is still violated, at'],
  },
  {
    title: 'partitioned-log offers acks=all, although nothing is then acknowledged',
    claim: 'acked-not-lost',
    run: {
      pattern: 'partitioned-log',
      parameters: { acks: '0' },
      interventions: ['partition p1 | p2,b1,b2,b3,controller,c1,c2,c3,c4,db at 5s'],
    },
    says: ['acks=all'],
  },
  {
    title: 'byzantine-agreement turns the relay back on first',
    claim: 'validity',
    run: {
      pattern: 'byzantine-agreement',
      parameters: { relay: false },
      interventions: ['crash g1 at 4s', 'restart g1 at 6s', 'drop 20% on g2--* from 2s'],
    },
    says: ['First remedy: Relay the order'],
  },
  {
    title: 'bulkhead says that Checkout itself is down',
    claim: 'a-unharmed',
    run: {
      pattern: 'bulkhead',
      parameters: { walls: false },
      interventions: ['crash a at 1s', 'restart a at 6s'],
      variant: 'semaphore',
    },
    says: ['the Checkout service itself is down'],
  },
  {
    title: 'circuit-breaker says that the breaker was never on',
    claim: 'failing-service-shielded',
    run: {
      pattern: 'circuit-breaker',
      parameters: { breaker: false },
      interventions: ['crash service at 10s'],
      variant: 'count',
    },
    says: ['off from the start', 'In this run, the '],
    omits: 'forced',
  },
  {
    title: 'load-shedding says that the request waited for the paused server',
    claim: 'timely',
    run: { pattern: 'load-shedding', interventions: ['pause server from 2s to 4s'], until: '10s' },
    says: ['held up by a pause', 'is not read'],
    omits: 's in the queue',
  },
  {
    title: 'load-shedding offers a shorter interval',
    claim: 'timely',
    run: { pattern: 'load-shedding', interventions: ['slow server x8 from 2s'], variant: 'codel', until: '12s' },
    says: ['Shorten the interval'],
  },
  {
    title: 'stream-windows waits for every source, at the cost of progress',
    claim: 'completeness',
    run: { pattern: 'stream-windows', interventions: ['skew s1 +20s at 3s', 'cut s2->op from 3s to 8s'], until: '16s' },
    says: ['Wait for every source', 'violates “Watermark progress”'],
  },
  {
    title: 'stream-windows says that the timestamp is wrong',
    claim: 'correct-window',
    run: {
      pattern: 'stream-windows',
      interventions: ['drop 50% on * from 1s to 4s', 'skew s1 +5s at 9s'],
      variant: 'processingTime',
    },
    says: ['The timestamp is what is wrong'],
    omits: 'Assign events',
  },
  {
    title: 'load-balancing expects the shares to shift',
    claim: 'shares-follow-weights',
    run: {
      pattern: 'load-balancing',
      interventions: ['crash s2 at 3s', 'restart s2 at 8s'],
      variant: 'weightedRoundRobin',
    },
    says: ['expected to shift'],
    omits: 'First remedy',
  },
  {
    title: 'physical-clocks gives the drift',
    claim: 'accuracy',
    run: { pattern: 'physical-clocks', variant: 'unsynchronised' },
    says: ['runs 4% fast'],
  },
  {
    title: 'rate-limiter says that the requests piled up',
    claim: 'within-limit',
    run: {
      pattern: 'rate-limiter',
      parameters: { limiter: false },
      interventions: ['pause limiter from 4s to 6s'],
      variant: 'slidingLog',
    },
    says: ['piled up during its pause'],
    omits: 'in 0',
  },
  {
    title: 'multi-leader gives both timestamps',
    claim: 'no-update-silently-lost',
    run: {
      pattern: 'multi-leader',
      interventions: ['skew lyon -5s at 7s', 'skew lyon +500ms at 8s', 'crash oslo at 5s', 'restart oslo at 7s'],
    },
    says: ['s against 5.1'],
  },
  {
    title: 'map-reduce names the backup task',
    claim: 'sequential-equivalence',
    run: {
      pattern: 'map-reduce',
      parameters: { outputCommit: false },
      interventions: ['slow w3 x10 from 3s'],
      until: '30s',
    },
    says: ['as a backup task'],
    omits: 'another attempt',
  },
]

test.each(CASES)('$title', { tags: 'long' }, async ({ claim, run: description, says, omits }) => {
  const { run, pattern } = await readInput(description)
  const { violations } = await reportViolations(run, pattern)
  const text = violations
    .filter((violation) => violation.claim === claim)
    .flatMap(({ what, steps, remedies, remediesNote }) => [
      what.en,
      ...steps.map((step) => step.says.en),
      remedies[0] && `First remedy: ${remedies[0].text.en}`,
      ...remedies.flatMap((remedy) => [remedy.text, remedy.gain, ...remedy.caveats].map(({ en }) => en)),
      remediesNote?.en,
    ])
    .join('\n')
  for (const words of says) expect(text).toContain(words)
  if (omits) expect(text).not.toContain(omits)
})
