// What the lessons admit about faults that last and about damaged disks. Each case quotes its lesson, and shows it in a run.
import { expect, test } from 'vitest'
import { countMessages, finalStates, type RunSpec, simulateSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import { readLessons, toPlainText } from './shape/lesson.ts'

/** Checks that the English lesson has the quotation, and plays the lines for 30 s. */
async function play(id: string, quotation: string, interventions: readonly string[], spec: Partial<RunSpec> = {}) {
  expect(toPlainText(readLessons(id).en)).toContain(quotation)
  const pattern = await loadPattern(id)
  if (!pattern) throw new Error(`There is no pattern ${id}.`)
  const result = simulateSpec(pattern, { untilMs: 30_000, interventions, ...spec })
  const eventsAfter = (seconds: number) => result.trace.filter(({ t }) => t >= seconds * US_PER_S)
  const outcomesAfter = (seconds: number) =>
    eventsAfter(seconds).flatMap((event) => (event.type === 'operation.completed' ? [event.outcome] : []))
  return { ...result, nodes: finalStates(result.trace), eventsAfter, outcomesAfter }
}

const NO_TRAFFIC = { parameters: { requestRate: 0 } }

const damage = (node: string, kind: 'lose' | 'corrupt') => [
  `crash ${node} at 3s`,
  `disk ${kind} ${node} at 3s`,
  `restart ${node} at 4s`,
]

test('quorum-store: clients keep returning to a dead coordinator', async () => {
  const quotation = 'avoids that coordinator for only 2 s, so requests keep failing while a replica is down'
  const { outcomesAfter } = await play('quorum-store', quotation, ['crash r1 at 3s'])
  expect(outcomesAfter(20)).toEqual(expect.arrayContaining(['ok', 'fail']))
})

test('cap: an update that only some ATMs have spreads once its author has restarted', async () => {
  const lines = ['cut a->c from 0s to 3s', 'ask a withdraw amount=30 at 1s', 'crash a at 2s']
  const balancesAfter = async (...more: string[]) => {
    const spec = { variant: 'ap', parameters: { machines: 3, requestRate: 0 } }
    const { nodes } = await play('cap', 'every crashed ATM has restarted', [...lines, ...more], spec)
    return [nodes.b?.balance, nodes.c?.balance]
  }
  expect(await balancesAfter()).toEqual([70, 100])
  expect(await balancesAfter('restart a at 20s')).toEqual([70, 70])
})

test.each([
  ['a worker cannot reach the others', ['w2', 'w3', 'w4'].map((other) => `cut w1--${other} from 0s`)],
  ['the store responds after the timeout', ['delay +2s on store->* from 0s']],
])('map-reduce: the job does not finish if %s', async (_, lines) => {
  const quotation = 'can all reach each other, the coordinator and the store within the timeout'
  const { nodes } = await play('map-reduce', quotation, lines)
  expect(nodes.coordinator?.state).toMatch(/^running/)
})

test('message-queue: after a restart of the queue, a message waits for a poll to time out', async () => {
  const lines = ['crash queue at 1s', 'restart queue at 1.5s', 'ask producer send at 2s']
  const { trace } = await play('message-queue', 'until its request times out, after about 6 s', lines, NO_TRAFFIC)
  const delivery = trace.find((event) => event.type === 'message.sent' && event.message.type === 'message')
  expect((delivery?.t ?? 0) / US_PER_S).toBeCloseTo(6, 0)
})

test.each([
  ['cut zk->c1 from 1.5s', 'a client’s attempts to reconnect keep its session alive, so its znode blocks the queue'],
  ['delay +2s on zk->c1 from 1.5s', 'a third of the timeout, it therefore keeps reconnecting, and its znode blocks'],
])('coordination-service: the lock is never passed on after “%s”', async (fault, quotation) => {
  const lines = ['ask c1 lock at 1s', fault, 'ask c2 lock at 2s']
  const { nodes } = await play('coordination-service', quotation, lines, {
    parameters: { requestRate: 0, holdTime: 5000 },
  })
  expect(nodes.zk?.znodes).toMatchObject([{ client: 'c1' }, { client: 'c2' }])
  expect(nodes.c2?.state).toBe('waiting')
})

test('coordination-service: a client stays connected until a round trip takes a third of the 6 s timeout', async () => {
  const connectsWith = async (delay: string) => {
    const quotation = 'Once a round trip takes a third of the timeout'
    const spec = { parameters: { requestRate: 0, latency: 20, jitter: 0 } }
    const { eventsAfter } = await play('coordination-service', quotation, [`delay +${delay} on zk->c1 from 1.5s`], spec)
    return countMessages(eventsAfter(2)).Connect ?? 0
  }
  expect(await connectsWith('1900ms')).toBe(0)
  expect(await connectsWith('2s')).toBeGreaterThan(5)
})

test('sidecar: a crash of the collector resets its count, but no line counts as lost', async () => {
  const lines = ['ask client request at 1s', 'crash collector at 10s', 'restart collector at 11s']
  const { nodes, trace, verdicts } = await play('sidecar', 'a crash resets the count that it shows', lines, NO_TRAFFIC)
  expect(countMessages(trace).stored).toBe(1)
  expect(nodes.collector?.received).toBe(0)
  expect(verdicts['logs-arrive']).toBe('held')
})

test('service-registry: the warm-up lasts 30 s, even if the clock jumps past it', async () => {
  const lines = ['crash registry at 1s', 'restart registry at 2s', 'skew registry +3600s at 3s']
  const spec = { ...NO_TRAFFIC, untilMs: 40_000 }
  const { eventsAfter } = await play('service-registry', 'our registry serves no list for 30 seconds', lines, spec)
  const list = eventsAfter(2).find((event) => event.type === 'message.sent' && event.message.type === 'servers')
  expect(list?.t).toBeGreaterThanOrEqual(32 * US_PER_S)
})

test('publish-subscribe: a slow client never reconnects, although the broker accepts each attempt', async () => {
  const quotation = 'a client whose messages are delayed by more than a second never reconnects'
  const parameters = { keepAlive: 60_000, requestRate: 0 }
  const { nodes, eventsAfter } = await play('publish-subscribe', quotation, ['delay +2s on sub1->* from 0s'], {
    parameters,
  })
  expect(nodes.sub1?.state).toBe('connecting')
  expect(countMessages(eventsAfter(10)).CONNACK).toBeGreaterThan(10)
})

test('chord: a slow node drops all its successors', async () => {
  const quotation = 'a slow one drops its healthy successors one by one'
  const { nodes } = await play('chord', quotation, ['delay +2s on n21->* from 1s'], NO_TRAFFIC)
  expect(nodes.n21?.state).toBe('member.stranded')
})

test.each([
  ['consensus', 's1', 's2', 'data'],
  ['leader-election', 'n1', 'n2', 'lastLogIndex'],
])('%s: a wiped server copies the log, and a corrupted one has a wrong term', async (id, node, other, field) => {
  const quotation = 'rejoins and copies the leader’s log'
  const lines = [...damage(node, 'lose'), 'traffic x0.001 from 6s']
  const { nodes } = await play(id, quotation, lines, { untilMs: 10_000 })
  expect([[], 0, undefined]).not.toContainEqual(nodes[node]?.[field])
  expect(nodes[node]?.[field]).toEqual(nodes[other]?.[field])

  const termAt = async (untilMs: number) =>
    (await play(id, 'restarts with a wrong term', damage(node, 'corrupt'), { untilMs })).nodes[node]?.term
  expect(Math.abs(Number(await termAt(4000)) - Number(await termAt(2999)))).toBe(1)
})

test('paxos: a corrupted acceptor forgets its promise and its vote', async () => {
  const quotation = 'wiped or corrupted restarts without its promises or votes'
  const { nodes } = await play('paxos', quotation, ['ask p1 propose at 1s', ...damage('a1', 'corrupt')], NO_TRAFFIC)
  expect([nodes.a1?.state, nodes.a2?.state]).toEqual(['idle', 'accepted'])
})

const TRANSFER = 'ask client transfer from=a to=b amount=100 at 1s'

test('two-phase-commit: a wiped bank is back at its opening balance', async () => {
  const quotation = 'A wiped bank is back at its opening balances'
  const { nodes } = await play('two-phase-commit', quotation, [TRANSFER, ...damage('p1', 'lose')], NO_TRAFFIC)
  expect([nodes.p1?.a, nodes.p2?.b]).toEqual([1000, 1100])
})

test.each([
  ['coordinator', 'lose', 'A wiped coordinator tells any bank in doubt to abort, even if another has committed'],
  ['p2', 'corrupt', 'a damaged log record is skipped'],
] as const)(
  'two-phase-commit: a bank in doubt misses the commit if the disk of %s is damaged',
  async (node, kind, quotation) => {
    const lines = [TRANSFER, 'cut coordinator->p2 from 1050ms to 4s', ...damage(node, kind)]
    const parameters = { requestRate: 0, latency: 20, jitter: 0, cooperativeTermination: false }
    const { nodes } = await play('two-phase-commit', quotation, lines, { parameters })
    expect([nodes.p1?.a, nodes.p2?.b]).toEqual([900, 1000])
  },
)

test('partitioned-log: a broker that can send but not receive stays leader', async () => {
  const quotation = 'a node that can send but not receive also keeps its role'
  const { nodes } = await play('partitioned-log', quotation, ['cut *->b1 from 3s'], NO_TRAFFIC)
  expect(nodes.controller?.part0).toMatchObject({ leader: 'b1' })
})

test('leader-follower: a wiped follower counts in a failover, so synchronous writes are lost', async () => {
  const quotation = 'a follower that has lost its disk still counts as an answer'
  const lines = ['cut leader--f2 from 1s', ...damage('f1', 'lose'), 'crash leader at 3.5s']
  const { verdicts } = await play('leader-follower', quotation, lines, { variant: 'sync', untilMs: 10_000 })
  expect(verdicts['acked-survives-failover']).toBe('violated')
})

test.each([
  ['keeps calling the old leader', ['cut monitor->client from 1s', 'crash leader at 3s', 'restart leader at 6s']],
  [
    'leaves the followers that it has reached without a leader',
    ['cut monitor--f2 from 1s', 'cut monitor--leader from 3s'],
  ],
  ['once both of the others have answered', ['crash f2 at 2s', ...damage('leader', 'lose')]],
])('leader-follower: requests go on failing, as in “%s”', async (quotation, lines) => {
  const { outcomesAfter } = await play('leader-follower', quotation, lines)
  expect(outcomesAfter(20).filter((outcome) => outcome !== 'ok').length).toBeGreaterThan(5)
})

test('leader-follower: synchronous replication carries on with the other follower, and never without one', async () => {
  const quotation = 'If that follower fails, another takes its place, but replication never becomes asynchronous'
  const writeAfter = async (...crashes: string[]) => {
    const spec = { ...NO_TRAFFIC, variant: 'sync' }
    const { outcomesAfter } = await play('leader-follower', quotation, [...crashes, 'ask client put x=1 at 2s'], spec)
    return outcomesAfter(2)
  }
  expect(await writeAfter('crash f1 at 1s')).toEqual(['ok'])
  expect(await writeAfter('crash f2 at 1s')).toEqual(['ok'])
  expect(await writeAfter('crash f1 at 1s', 'crash f2 at 1s')).toEqual(['unknown'])
})

test('split-brain: a duplicated request sells a second ticket', async () => {
  const lines = ['duplicate 100% on n1--* from 1s', 'ask client sell to=n1 at 2s']
  const { nodes } = await play(
    'split-brain',
    'a request that the network duplicates sells a second ticket',
    lines,
    NO_TRAFFIC,
  )
  expect(nodes.storage?.sold).toBe(2)
})

test('split-brain: the client keeps calling a follower that is down', async () => {
  const { outcomesAfter } = await play('split-brain', 'picks a server at random, even one that is down', [
    'crash n3 at 3s',
  ])
  expect(outcomesAfter(20)).toEqual(expect.arrayContaining(['ok', 'unknown']))
})
