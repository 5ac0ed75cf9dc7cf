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

const BROADCASTS = {
  pattern: 'logical-clocks',
  variant: 'causalBroadcast',
  parameters: { requestRate: 1, arrivals: 'regular', latency: 400, jitter: 50 },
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
      interventions: ['pause s1 from 3s to 4s', 'ask reader get by=s1 at 9s'],
    },
    says: ['removes it from the chain'],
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
      ],
    },
    says: ['n3 crashes'],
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
    title: 'partitioned-log tells a record that was not flushed from one that was not copied',
    claim: 'acked-not-lost',
    run: {
      pattern: 'partitioned-log',
      parameters: { partitions: 1, groups: 1, consumers: 1, flushInterval: 30_000, uncleanLeaderElection: true },
      interventions: ['crash b2 at 4s', 'crash b3 at 6s', 'crash b1 at 10s', 'restart b3 at 11s'],
      until: '14s',
    },
    says: ['which Broker 3 had copied, but not flushed'],
    omits: 'has not copied',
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
  {
    title: 'load-shedding counts the queue, and not the requests that a paused server has yet to read',
    claim: 'critical-first',
    run: {
      pattern: 'load-shedding',
      variant: 'bounded',
      seed: 1,
      interventions: ['slow server x5 from 8s', 'pause server from 5s to 7s'],
    },
    says: ['with 5 waiting', '7000 Sheddable request 31 joins'],
  },
  {
    title: 'publish-subscribe shows the loss that broke the connection',
    claim: 'at-most-once',
    run: { pattern: 'publish-subscribe', variant: 'mqtt', seed: 1, interventions: ['drop 10% on * from 12s to 22s'] },
    says: ['A PINGREQ packet from Subscriber 1', 'breaks their connection'],
  },
  {
    title: 'chain-replication says that the lost version is not resent along the new link',
    claim: 'writes-resume',
    run: {
      pattern: 'chain-replication',
      variant: 'anyNode',
      parameters: { resend: false },
      seed: 1,
      interventions: ['crash s2 at 4s'],
    },
    says: ['links Server 1 directly to Server 3, but version 4 is never resent'],
  },
  {
    title: 'scatter-gather follows the retry',
    claim: 'answers-in-time',
    run: {
      pattern: 'scatter-gather',
      variant: 'all',
      parameters: { gaps: 'refused' },
      seed: 1,
      interventions: [
        'partition w2 | client,root,w1,w3,w4,w5 at 5s',
        'heal at 10s',
        'crash w3 at 6s',
        'restart w3 at 8s',
        'crash root at 1s',
        'restart root at 6s',
      ],
    },
    says: ['the same part from Leaf 3', 'because Leaf 3 is down'],
  },
  {
    title: 'distributed-snapshot accounts for the whole gap',
    claim: 'conservation',
    run: {
      pattern: 'distributed-snapshot',
      variant: 'chandyLamport',
      parameters: { recordChannels: false },
      seed: 1,
      interventions: ['partition n3 | n1,n2 at 5s', 'heal at 7s'],
    },
    says: ['€50 short. It misses transfers of €20, '],
  },
  {
    title: 'publish-subscribe leaves out a call that succeeded',
    claim: 'handlers-isolated',
    run: {
      pattern: 'publish-subscribe',
      variant: 'inTurn',
      seed: 1,
      interventions: ['crash gift at 2s', 'restart gift at 12s'],
    },
    says: ['The call to the Gifts service fails'],
    omits: 'Email',
  },
  {
    title: 'leader-follower tells both failovers',
    claim: 'acked-survives-failover',
    run: {
      pattern: 'leader-follower',
      variant: 'async',
      seed: 1,
      interventions: [
        'crash leader at 4s',
        'restart leader at 7s',
        'partition f1,client | leader,f2,monitor at 7s',
        'heal at 12s',
      ],
    },
    says: ['Server B is promoted', 'no longer hears from Server B'],
  },
  {
    title: 'crdt says that the edits were concurrent',
    claim: 'strong-convergence',
    run: {
      pattern: 'crdt',
      variant: 'byIndex',
      parameters: { antiEntropy: false },
      seed: 1,
      interventions: ['traffic x2 from 10s to 15s', 'drop 50% on e1--* from 10s to 11s', 'pause e1 from 9s to 14s'],
    },
    says: ['Cleo types “s” at index 3, without having seen the insertion of “u” by Ben'],
  },
  {
    title: 'physical-clocks blames the drift, and not harmless delays',
    claim: 'monotonic-time',
    run: {
      pattern: 'physical-clocks',
      variant: 'ntp',
      parameters: { slewing: false },
      seed: 1,
      interventions: ['slow n2 x10 from 1s to 3s', 'skew n2 +1s at 4s', 'partition n2 | n1,n3,server at 4s'],
    },
    says: ['ahead. The clock runs 4% fast, which adds 47'],
    omits: 'reaches the time server',
  },
  {
    title: 'transactional-outbox does not blame a pause that only shifted the timing',
    claim: 'no-lost-event',
    run: {
      pattern: 'transactional-outbox',
      variant: 'logTailing',
      parameters: { awaitAck: false },
      seed: 1,
      interventions: ['pause broker from 7s to 10s', 'drop 10% on * from 9s to 11s', 'slow service x10 from 9s to 10s'],
    },
    says: ['9000 Every link now drops', 'only shifts the timing'],
    omits: '7000 The broker is paused',
  },
  {
    title: 'multi-leader does not call a later write concurrent',
    claim: 'no-update-silently-lost',
    run: {
      pattern: 'multi-leader',
      variant: 'allToAll',
      seed: 1,
      interventions: ['slow lyon x2 from 5s', 'skew lyon -5s at 1s', 'drop 20% on * from 1s'],
    },
    says: ['Lyon has already seen that write', 'First remedy: Order writes with version vectors'],
    omits: 'had not seen',
  },
  {
    title: 'logical-clocks guarantees causal order although messages are lost',
    claim: 'causal-order',
    run: {
      pattern: 'logical-clocks',
      variant: 'causalBroadcast',
      parameters: { holdBack: false },
      seed: 1,
      interventions: ['drop 50% on n1--* from 3s to 5s'],
    },
    says: ['First remedy: Hold messages back'],
    omits: 'does not guarantee',
  },
  {
    title: 'heartbeat offers an acceptable pause, at the cost of slower detection',
    claim: 'accuracy',
    run: {
      pattern: 'heartbeat',
      variant: 'phiAccrual',
      seed: 1,
      interventions: ['pause n2 from 14s to 20s', 'traffic x2 from 2s to 8s'],
    },
    says: ['accept pauses of up to 10 s', 'detected 10 s later'],
  },
  {
    title: 'consistency-models turns anti-entropy back on first, even without a guarantee',
    claim: 'causal',
    run: {
      pattern: 'consistency-models',
      variant: 'eventual',
      parameters: { antiEntropy: false },
      seed: 1,
      interventions: ['crash cleo at 2s', 'restart cleo at 4s'],
    },
    says: ['First remedy: Turn on anti-entropy'],
  },
  {
    title: 'api-gateway does not count rejected forgeries as a cost',
    claim: 'only-authenticated-pass',
    run: { pattern: 'api-gateway', variant: 'gateway', parameters: { authentication: false } },
    says: ['First remedy: Check the token'],
    omits: 'successful requests falls',
  },
  {
    title: 'consistency-models tells the restart, and that nothing resends a lost update',
    claim: 'linearizable',
    run: {
      pattern: 'consistency-models',
      variant: 'eventual',
      parameters: { antiEntropy: false },
      seed: 1,
      interventions: ['slow cleo x10 from 2s to 3s', 'crash dan at 1s', 'restart dan at 4s'],
    },
    says: ['Dan crashes, and restarts at 4', 'nothing resends it', 'Needed: crash dan at 1s, restart dan at 4s'],
  },
  {
    title: 'timeout tells that a paused server reads a call late, and starts its budget afresh',
    claim: 'no-work-for-nobody',
    run: { pattern: 'timeout', variant: 'deadline', seed: 1, interventions: ['pause bank from 5s to 10s'] },
    says: ['waits there unread', 'afresh'],
    omits: 'worker busy',
  },
  {
    title: 'timeout links a partition to the busy worker',
    claim: 'no-work-for-nobody',
    run: {
      pattern: 'timeout',
      variant: 'fixed',
      seed: 1,
      interventions: ['partition payment | client,shop,bank at 6s', 'heal at 11s'],
    },
    says: ['is lost in the partition', 'waiting for the Payments service'],
  },
  {
    title: 'timeout follows the chain of waits to a crashed server',
    claim: 'no-work-for-nobody',
    run: { pattern: 'timeout', variant: 'fixed', seed: 1, interventions: ['crash bank at 1s', 'restart bank at 4s'] },
    says: ['lose it in a crash', 'which is waiting for the bank'],
    omits: 'restarts',
  },
  {
    title: 'distributed-cache names request coalescing when the cache is down',
    claim: 'one-loader-per-key',
    run: { pattern: 'distributed-cache', variant: 'cacheAside', seed: 1, interventions: ['crash cache at 6s'] },
    says: ['Request coalescing'],
  },
  {
    title: 'heartbeat offers a longer timeout before another detector',
    claim: 'accuracy',
    run: {
      pattern: 'heartbeat',
      variant: 'fixed',
      seed: 1,
      interventions: ['crash n4 at 10s', 'pause n2 from 8s to 14s'],
    },
    says: ['First remedy: Use a fixed timeout of 10', 'Use phi accrual as the detector'],
  },
  {
    title: 'transactional-outbox offers the outbox beside a safeguard that only dual writes have',
    claim: 'no-phantom-event',
    run: {
      pattern: 'transactional-outbox',
      variant: 'dualWrite',
      parameters: { publishAfterCommit: false },
      seed: 1,
      interventions: ['drop 20% on * from 3s to 8s'],
    },
    says: ['Write events to an outbox'],
  },
  {
    title: 'api-composition shows the call that used up the time',
    claim: 'answers-in-time',
    run: {
      pattern: 'api-composition',
      variant: 'sequential',
      parameters: { gaps: 'refused' },
      seed: 1,
      interventions: ['slow order x10 from 5s'],
    },
    says: ['calls the Orders service, and waits for its part. This uses 8'],
  },
  {
    title: 'chord tells that one lost request evicted a live node',
    claim: 'ring-converges',
    run: {
      pattern: 'chord',
      variant: 'fingerTable',
      seed: 1,
      interventions: ['drop 20% on * from 5s to 10s', 'crash n56 at 4s'],
    },
    says: ['n14 is alive, but one lost request'],
  },
  {
    title: 'backend-for-frontend says that BFFs could not be tested with a crash of the shared backend',
    claim: 'others-unharmed',
    run: {
      pattern: 'backend-for-frontend',
      variant: 'generic',
      parameters: { mayMiss: false },
      seed: 1,
      interventions: ['crash backend at 1s'],
    },
    says: ['could not test it with this fault'],
  },
  {
    title: 'physical-clocks expects no reply when no request is sent',
    claim: 'accuracy',
    run: { pattern: 'physical-clocks', variant: 'unsynchronised', seed: 1 },
    says: ['never synchronized'],
    omits: 'no reply',
  },
  {
    title: 'commit-timestamps blames the skew that its steps show, although another violation needs none',
    claim: 'external-consistency',
    run: { pattern: 'commit-timestamps', variant: 'wallClock', interventions: ['skew b +500ms at 2s'] },
    says: ['Its clock is 500', 'Needed: skew b +500ms at 2s'],
    omits: 'even without a fault',
  },
  {
    title: 'commit-timestamps quotes the violation that a crash only postponed',
    claim: 'external-consistency',
    run: { pattern: 'commit-timestamps', variant: 'wallClock', interventions: ['crash b at 2s', 'restart b at 4s'] },
    says: ['Needed: \n', 'even without a fault, with other details', '“Write 4 began after write 3'],
  },
  {
    title: 'leader-election does not blame a crash that only changes who leads',
    claim: 'one-leader',
    run: {
      pattern: 'leader-election',
      variant: 'ring',
      interventions: ['crash n5 at 1s', 'partition n1,n3 | n2,n4,n5,client at 3s'],
    },
    says: ['Needed: partition', 'the same kind of violation', '“n5 and n3 were both'],
    omits: 'n5 crashes',
  },
  {
    title: 'partitioned-log offers three replicas before a flush',
    claim: 'acked-not-lost',
    run: {
      pattern: 'partitioned-log',
      parameters: { replicationFactor: 1 },
      until: '31s',
      interventions: ['crash b2 at 4s', 'restart b2 at 20s'],
    },
    says: ['the partition’s only replica', 'First remedy: Keep three replicas', 'Flush each record'],
  },
  {
    title: 'heartbeat first undoes the setting that removed the guarantee, although it is no safeguard',
    claim: 'accuracy',
    run: { pattern: 'heartbeat', parameters: { interval: 4900 } },
    says: ['First remedy: Set “Heartbeat interval” to', 'Use a fixed timeout'],
  },
  {
    title: 'idempotence does not call a late response missing',
    claim: 'applied-once',
    run: { pattern: 'idempotence', parameters: { oneKey: false }, interventions: ['pause service from 3s to 5s'] },
    says: ['The response reaches the client after its timeout, and is ignored'],
    omits: 'no confirmation',
  },
  {
    title: 'retry tells of a response that arrives during the backoff',
    claim: 'no-double-effect',
    run: {
      pattern: 'retry',
      variant: 'exponential',
      parameters: {
        idempotencyKey: false,
        requestRate: 1,
        arrivals: 'regular',
        serviceTime: 10,
        callTimeout: 100,
        latency: 48,
        jitter: 0,
      },
      until: '4s',
    },
    says: ['The response reaches the client after its timeout, and is ignored'],
    omits: 'no response',
  },
  {
    title: 'multi-leader tells which lost update made two sites write the same total',
    claim: 'no-update-silently-lost',
    run: { pattern: 'multi-leader', parameters: { ownRows: false }, interventions: ['drop 10% on lyon--* from 2s'] },
    says: [
      'The update from Oslo to Lyon is lost',
      'Lyon has not received that update',
      'First remedy: Count likes with a CRDT',
      'keep any siblings. Also, count likes',
    ],
  },
  {
    title: 'publish-subscribe offers the bus whichever handler crashes',
    claim: 'handlers-isolated',
    run: {
      pattern: 'publish-subscribe',
      variant: 'inTurn',
      interventions: ['crash gift at 12s', 'restart gift at 14s'],
    },
    says: ['First remedy: Publish events on a bus', 'missed events falls from 2 to 0'],
  },
  {
    title: 'logical-clocks tells how a reset vector makes a broadcast look like a duplicate',
    claim: 'causal-order',
    run: { ...BROADCASTS, interventions: ['crash n2 at 2.46s', 'restart n2 at 5.662s'] },
    says: ['its vector goes back from [0,1,1] to [0,0,0]', 'n3 takes G for a duplicate'],
  },
  {
    title: 'logical-clocks tells how a reset vector blocks a queue',
    claim: 'eventual-delivery',
    run: { ...BROADCASTS, interventions: ['crash n1 at 6.95s', 'restart n1 at 6.96s'] },
    says: ['its vector goes back from [1,2,3] to [0,0,0]', 'already delivered before its crash'],
  },
  {
    title: 'logical-clocks tells that a restart emptied a queue',
    claim: 'causal-order',
    run: {
      ...BROADCASTS,
      variant: 'totalOrderBroadcast',
      interventions: ['crash n2 at 2.46s', 'restart n2 at 5.662s'],
    },
    says: ['n2 restarts without B'],
    omits: 'goes back',
  },
]

test.each(CASES)('$title', { tags: 'long' }, async ({ claim, run: description, says, omits }) => {
  const { run, pattern } = await readInput(description)
  const { violations } = await reportViolations(run, pattern)
  const text = violations
    .filter((violation) => violation.claim === claim)
    .flatMap(({ what, steps, neededFaults, faultsNote, remedies, remediesNote }) => [
      what.en,
      ...steps.map((step) => `${step.at} ${step.says.en}`),
      `Needed: ${neededFaults.join(', ')}`,
      faultsNote?.en,
      remedies[0] && `First remedy: ${remedies[0].text.en}`,
      ...remedies.flatMap((remedy) => [remedy.text, remedy.gain, remedy.cost, ...remedy.caveats].map(({ en }) => en)),
      remediesNote?.en,
    ])
    .join('\n')
  for (const words of says) expect(text).toContain(words)
  if (omits) expect(text).not.toContain(omits)
})
