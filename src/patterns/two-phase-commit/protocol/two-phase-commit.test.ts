// Tests the protocol against the literature: its costs, crashes at every step, cooperative termination, locks and duplicates.

import { describe, expect, it } from 'vitest'
import { statesOfInstance } from '../../../pattern-parts/testing/instances.ts'
import {
  countMessages,
  messagesSent,
  simulateSituation,
  simulateSpec,
} from '../../../pattern-parts/testing/simulate.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import { eventsOfType } from '../../../sim/testing.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { Outcome, TraceEvent } from '../../../sim/trace.ts'
import { TRANSFER } from '../content/situations.ts'
import pattern from '../pattern.ts'
import { ALL_HELD, forced, records, simulate, summarize, VARIANTS } from '../testing.ts'
import { accountsOf, OPENING_BALANCE, type Transfer } from './accounts.ts'

describe('what a transaction costs (Mohan, Lindsay and Obermarck 1986, §2.1, §3)', () => {
  // Accounts a and f are at the same bank.
  const RECEIVERS = ['f', 'b', 'b,c', 'b,c,d', 'b,c,d,e']

  describe.each([1, 2, 3, 4, 5])('with n = %i participants', (n) => {
    const ask = `ask client transfer from=a to=${RECEIVERS[n - 1]} amount=100 at 100ms`
    const transfer = (variant: string, ...faults: string[]) =>
      simulate(variant, [...faults, ask], 1000, { participants: 5 })

    it.each(VARIANTS)('%s: a commit takes 4n messages and 2n + 1 forced writes', (variant) => {
      const { trace, metrics } = transfer(variant)
      const protocol = { PREPARE: n, VOTE_COMMIT: n, GLOBAL_COMMIT: n, ACK: n }
      expect(countMessages(trace)).toEqual({ request: 1, response: 1, ...protocol })
      expect(forced(trace)).toEqual({ coordinator: 1, ...Object.fromEntries(ids('p', n).map((bank) => [bank, 2])) })
      expect(metrics).toMatchObject({ committed: 1, messagesPerCommit: 4 * n, forcedWritesPerCommit: 2 * n + 1 })
    })

    it('presumed nothing: an abort is forced by every node and acknowledged by the yes voters', () => {
      const { trace, metrics } = transfer('presumed-nothing', 'do p1 voteAbort at 50ms')
      const { GLOBAL_ABORT = 0, ACK = 0, PREPARE } = countMessages(trace)
      expect({ PREPARE, GLOBAL_ABORT, ACK }).toEqual({ PREPARE: n, GLOBAL_ABORT: n - 1, ACK: n - 1 })
      expect(Object.values(forced(trace)).reduce((a, b) => a + b)).toBe(1 + 1 + 2 * (n - 1))
      expect(metrics).toMatchObject({ aborted: 1, messagesPerAbort: 4 * n - 2, forcedWritesPerAbort: 2 * n })
    })

    it('presumed abort: only the prepared records are forced, and no ACK is sent', () => {
      const { trace, metrics } = transfer('presumed-abort', 'do p1 voteAbort at 50ms')
      const { GLOBAL_ABORT = 0, ACK = 0 } = countMessages(trace)
      expect({ GLOBAL_ABORT, ACK }).toEqual({ GLOBAL_ABORT: n - 1, ACK: 0 })
      expect(forced(trace).coordinator ?? 0).toBe(0)
      expect(metrics).toMatchObject({ aborted: 1, messagesPerAbort: 3 * n - 1, forcedWritesPerAbort: n - 1 })
    })
  })

  it('which records are written, and which of them are forced (!)', () => {
    const recordsOf = (variant: string, interventions: readonly string[]) =>
      records(simulate(variant, interventions, 1000).trace)
    const veto = ['do p2 voteAbort at 50ms', TRANSFER]
    const commit = ['p1 prepared!', 'p2 prepared!', 'coordinator commit!', 'p1 committed!', 'p2 committed!']
    for (const variant of VARIANTS) expect(recordsOf(variant, [TRANSFER])).toEqual([...commit, 'coordinator end'])
    expect(recordsOf('presumed-nothing', veto)).toEqual([
      'p1 prepared!',
      'p2 aborted!',
      'coordinator abort!',
      'p1 aborted!',
      'coordinator end',
    ])
    expect(recordsOf('presumed-abort', veto)).toEqual(['p1 prepared!', 'p2 aborted', 'coordinator abort', 'p1 aborted'])
  })

  it('no vote and no decision leaves a node before its record is on the disk', () => {
    const { trace } = simulate('presumed-nothing', [TRANSFER], 1000)
    for (const type of ['VOTE_COMMIT', 'GLOBAL_COMMIT', 'ACK']) {
      const at = trace.findIndex((event) => event.type === 'message.sent' && event.message.type === type)
      const { from } = trace[at] as Extract<TraceEvent, { type: 'message.sent' }>
      const before = trace.slice(0, at).filter((event) => 'node' in event && event.node === from)
      const written = before.findLastIndex(({ type: one }) => one === 'disk.written')
      expect(before.slice(written).map(({ type: one }) => one)).toContain('disk.synced')
    }
  })
})

describe('a crash at every step', () => {
  const moments = Array.from({ length: 27 }, (_, step) => 97 + 5 * step)

  /** Checks that all nodes agree on the transfer, and returns whether it committed. */
  function ending(...spec: Parameters<typeof simulate>) {
    const { verdicts, ends, outcomes } = simulate(...spec)
    const committed = ends.p1?.a === 900
    expect(verdicts, JSON.stringify(spec)).toEqual(ALL_HELD)
    expect(ends).toMatchObject({
      coordinator: { open: 0 },
      p1: { a: committed ? 900 : 1000, inDoubt: [], 'lock a': null },
      p2: { b: committed ? 1100 : 1000, inDoubt: [], 'lock b': null },
    })
    expect(outcomes[0] ?? 'open', JSON.stringify(spec)).toMatch(committed ? /^(ok|open)/ : /^(fail|open)/)
    return committed
  }

  for (const variant of VARIANTS) {
    it.each(['coordinator', 'p1', 'p2'])(`${variant}: %s`, { tags: 'long' }, (node) => {
      const endings = moments.map((ms, step) => {
        const interventions = [TRANSFER, `crash ${node} at ${ms}ms`, `restart ${node} at ${ms + 300}ms`]
        return ending(variant, interventions, 1600, { cooperativeTermination: step % 2 === 1 })
      })
      // The transfer commits only if the node's record reached the disk before the crash.
      const turn = endings.indexOf(true, 2)
      expect(moments[turn]).toBe({ coordinator: 172, p1: 147, p2: 147 }[node])
      expect(endings.slice(turn)).not.toContain(false)
    })

    it(`${variant}: two nodes, at all pairs of moments`, { tags: 'long' }, () => {
      for (const first of moments.filter((_, at) => at % 5 === 0)) {
        for (const second of moments.filter((_, at) => at % 5 === 1)) {
          const interventions = [
            TRANSFER,
            `crash coordinator at ${first}ms`,
            `restart coordinator at ${first + 350}ms`,
            `crash p2 at ${second}ms`,
            `restart p2 at ${second + 520}ms`,
          ]
          ending(variant, interventions, 1900, { cooperativeTermination: true })
        }
      }
    })
  }
})

describe('cooperative termination (Bernstein, Hadzilacos and Goodman 1987, §7.4)', () => {
  const down = ['crash coordinator at 200ms']
  const silent = 'cut coordinator->p2 from 160ms to 180ms'
  const runWith = (cooperativeTermination: boolean, interventions: readonly string[]) =>
    simulate('presumed-nothing', [TRANSFER, ...interventions], 3000, { cooperativeTermination })

  it('a participant learns the decision from a peer, without the coordinator', () => {
    expect(runWith(true, [silent, ...down]).ends.p2).toMatchObject({ state: 'committed', b: 1100, 'lock b': null })
    expect(runWith(false, [silent, ...down]).ends.p2).toMatchObject({ state: 'prepared', b: 1000, 'lock b': 't1' })
  })

  it('a participant that has not voted aborts unilaterally and durably', () => {
    const late = 'cut coordinator->p2 from 110ms to 125ms'
    const { ends, trace } = runWith(true, [late, 'crash coordinator at 150ms', 'restart coordinator at 1500ms'])
    expect([ends.p1, ends.p2]).toMatchObject([{ state: 'aborted' }, { state: 'aborted' }])
    expect(records(trace)).toContain('p2 aborted!')
  })

  it('a unilateral abort survives a crash and a late PREPARE', () => {
    const interventions = [
      TRANSFER,
      'delay +1500ms on coordinator->p2 from 110ms to 130ms',
      'crash p2 at 700ms',
      'restart p2 at 800ms',
    ]
    const parameters = { cooperativeTermination: true, voteTimeout: 5000 }
    const { ends, outcomes, verdicts } = simulate('presumed-abort', interventions, 3000, parameters)
    expect(verdicts.atomic).toBe('held')
    expect([ends.p1, ends.p2]).toMatchObject([{ state: 'aborted' }, { 'lock b': null, b: 1000 }])
    expect(outcomes).toEqual(['fail asked @1680'])
  })

  it('if all participants are in doubt, they block until the coordinator restarts', () => {
    const crash = 'crash coordinator at 160ms'
    const { ends, trace } = runWith(true, [crash])
    expect([ends.p1, ends.p2]).toMatchObject([{ state: 'prepared' }, { state: 'prepared' }])
    expect(countMessages(trace).DECISION_REQUEST).toBeGreaterThan(10)
    expect(countMessages(trace).GLOBAL_ABORT).toBeUndefined()
    const back = runWith(true, [crash, 'restart coordinator at 1s'])
    expect([back.ends.p1, back.ends.p2]).toMatchObject([{ state: 'aborted' }, { state: 'aborted' }])
  })

  it('a restarted participant recovers its locks and asks for the decision immediately', () => {
    const { ends, trace } = runWith(false, ['crash coordinator at 160ms', 'crash p1 at 500ms', 'restart p1 at 600ms'])
    expect(ends.p1).toMatchObject({ state: 'prepared', 'lock a': 't1', inDoubt: ['t1'] })
    const asked = trace.filter(({ type, t }) => type === 'message.sent' && t === 600 * US_PER_MS)
    expect(asked).toMatchObject([{ from: 'p1', to: 'coordinator', message: { type: 'DECISION_REQUEST', tx: 1 } }])
  })
})

describe('votes', () => {
  describe.each(VARIANTS)('%s', (variant) => {
    it.each([
      ['insufficient funds', ['ask client transfer from=a to=b amount=1001 at 100ms'], /^fail funds/],
      ['a fault', ['fail 100% at p2 from 0s to 1s', TRANSFER], /^fail failed/],
      ['an operator’s veto', ['do p1 voteAbort at 50ms', TRANSFER], /^fail operator/],
      ['a missing vote', ['crash p2 at 50ms', TRANSFER], /^fail timeout @44[05]$/],
      ['an unknown account', ['ask client transfer from=a to=zz amount=1 at 100ms'], /^fail nonsense @100$/],
      ['a repeated account', ['ask client transfer from=a to=a amount=1 at 100ms'], /^fail nonsense @100$/],
    ])('a transfer aborts on %s', (_, script, outcome) => {
      expect(simulate(variant, script, 1000).outcomes[0]).toMatch(outcome)
    })
  })

  it('an operator’s no is for the next vote only', () => {
    const interventions = ['do p1 voteAbort at 50ms', TRANSFER, 'ask client transfer at 500ms']
    const { outcomes } = simulate('presumed-abort', interventions, 1000)
    expect(outcomes.map((one) => one.split(' ')[0])).toEqual(['fail', 'ok'])
  })
})

describe('locks', () => {
  it('a transfer that finds its account locked waits for the lock holder’s decision', () => {
    const asks = [100, 101].map((ms) => `ask client transfer amount=10 at ${ms}ms`)
    const { outcomes, ends } = simulate('presumed-abort', asks, 1000)
    // p1 receives the decision 90 ms after the request, and forces it together with its next prepared record.
    expect(outcomes).toEqual(['ok @190', 'ok @240'])
    expect(ends.p1?.a).toBe(980)
  })

  it.each(VARIANTS)('%s: a participant changes state and frees its locks only once the record is forced', (variant) => {
    // p1 receives PREPARE at 140 ms and GLOBAL_COMMIT at 190, and forces a record for 5 ms each time.
    const at = (ms: number) => simulate(variant, [TRANSFER], ms).ends.p1
    expect(at(144)).toMatchObject({ state: 'working', 'lock a': null, a: 1000 })
    expect(at(146)).toMatchObject({ state: 'prepared', 'lock a': 't1', a: 1000 })
    expect(at(194)).toMatchObject({ state: 'prepared', 'lock a': 't1', a: 1000 })
    expect(at(196)).toMatchObject({ state: 'committed', 'lock a': null, a: 900 })
    const crashed = ['crash p1 at 194ms', 'restart p1 at 300ms']
    const { trace, verdicts } = simulate(variant, [TRANSFER, ...crashed], 1000)
    const states = trace.flatMap((event) => (event.type === 'node.state' && event.node === 'p1' ? event.state : []))
    expect(states).toEqual(['working', 'prepared', 'prepared', 'committed'])
    expect(verdicts.atomic).toBe('held')
  })

  it('waits no longer than the lock timeout, and not at all if it is 0', () => {
    const blocked = ['crash coordinator at 160ms', 'restart coordinator at 200ms', 'ask client transfer at 300ms']
    const outcomesWith = (lockTimeout: number) =>
      simulate('presumed-abort', [TRANSFER, ...blocked], 1500, { lockTimeout, decisionTimeout: 2000 }).outcomes
    // The client must resend after the restart: 300 + 40, then 40 to reach p1, 150 of waiting, and 40 back.
    expect(outcomesWith(150)).toEqual(['fail locked @570'])
    expect(outcomesWith(0)).toEqual(['fail locked @420'])
  })
})

describe('duplicated and late messages', () => {
  const noise = [
    'duplicate 100% on * from 0s to 6s',
    'reorder on * from 0s to 6s',
    'delay +700ms on * from 1s to 1200ms',
    'delay +3s on coordinator--p1 from 2s to 2300ms',
  ]
  const crashes = [
    'crash coordinator at 1500ms',
    'restart coordinator at 1800ms',
    'crash p1 at 2500ms',
    'restart p1 at 2900ms',
  ]

  it.each(VARIANTS)('%s: a successful transfer is applied exactly once, and a failed one never', (variant) => {
    for (let seed = 1; seed <= 2; seed++) {
      const parameters = { requestRate: 8, clientTimeout: 4000 }
      const interventions = [...noise, ...crashes, 'traffic x0.001 from 3500ms to 20s']
      const spec = { variant, parameters, interventions, seed, untilMs: 9000 }
      const { trace, verdicts, ends } = summarize(simulateSpec(pattern, spec))
      expect(verdicts).toEqual(ALL_HELD)
      const certain = transfersEnding(trace, 'ok')
      const possible = transfersEnding(trace, 'unknown')
      const balance = (account: string) => Number(Object.values(ends).find((end) => account in end)?.[account])
      // Transfers with an unknown outcome may have been applied, so some subset of them must explain the balances.
      const off = accountsOf(3).map((account) => balance(account) - expected(account, certain))
      expect(isSumOf(off, possible), `seed ${seed}: ${off} by ${possible.length}`).toBe(true)
      expect(certain.length).toBeGreaterThan(10)
    }
  })
})

function transfersEnding(trace: readonly TraceEvent[], outcome: Outcome): Transfer[] {
  const ended = eventsOfType(trace, 'operation.completed').filter((event) => event.outcome === outcome)
  const invoked = eventsOfType(trace, 'operation.invoked').filter(({ id }) => ended.some((end) => end.id === id))
  return invoked.map(({ operation }) => operation as unknown as Transfer)
}

function changes(account: string, { from, to, amount }: Transfer): number {
  return account === from ? -amount : account === to ? amount : 0
}

function expected(account: string, transfers: readonly Transfer[]): number {
  return transfers.reduce((all, transfer) => all + changes(account, transfer), OPENING_BALANCE)
}

/** True if some subset of the transfers changes the accounts by exactly these amounts. */
function isSumOf(off: readonly number[], [first, ...rest]: readonly Transfer[]): boolean {
  if (off.every((one) => one === 0)) return true
  if (!first) return false
  const without = accountsOf(3).map((account, at) => (off[at] as number) - changes(account, first))
  return isSumOf(without, rest) || isSumOf(off, rest)
}

describe.each(VARIANTS)('%s: a late duplicate', (variant) => {
  it('of a request that an earlier session committed is answered, not repeated', () => {
    const interventions = [
      TRANSFER,
      'duplicate 100% on client->coordinator from 99ms to 101ms',
      'delay message 2 +600ms at 110ms',
      'crash coordinator at 300ms',
      'restart coordinator at 400ms',
      'cut coordinator->client from 160ms to 500ms',
    ]
    const { outcomes, ends } = simulate(variant, interventions, 1500)
    // The duplicate arrives at 720 ms and is rejected as stale, so the client resends in the new session.
    expect(outcomes).toEqual(['ok @780'])
    expect([ends.p1?.a, ends.p2?.b]).toEqual([900, 1100])
  })

  it('of a request whose record is overwritten is not repeated, even if an older record remains', () => {
    const script = [
      // Operation 1 stays in the log: p4 does not acknowledge it.
      'ask client transfer from=a to=d amount=1 at 100ms',
      'cut coordinator->p4 from 169ms to 8s',
      // Operation 2 is carried out, and its response is lost.
      'ask client transfer from=b to=c amount=10 at 1s',
      'cut coordinator->client from 1020ms to 1200ms',
      'duplicate 100% on client->coordinator from 1s to 1001ms',
      'reorder on client->coordinator from 990ms to 8s',
      ...Array.from({ length: 14 }, (_, at) => `ask client transfer from=b to=c amount=1 at ${1500 + 150 * at}ms`),
      'crash coordinator at 5s',
      'restart coordinator at 5200ms',
    ]
    const runWith = (...more: readonly string[]) =>
      simulate(variant, [...script, ...more], 18_000, { participants: 4, clientTimeout: 10_000 })
    const copy = eventsOfType(runWith().trace, 'message.duplicated').find(({ message }) => message.op === 2)
    const { trace, verdicts, ends, outcomes } = runWith(`delay message ${copy?.id} +5s at 1001ms`)
    const responses = messagesSent(trace, 'response').filter(({ message }) => message.op === 2)
    expect(responses.map(({ message }) => [message.outcome, message.session])).toEqual([
      ['committed', 1],
      ['stale', 101],
    ])
    expect(outcomes).toContain('unknown @11000')
    expect(ends.p3?.c).toBe(1024)
    expect(verdicts.atomic).toBe('held')
  })

  it('of a PREPARE that was decided and forgotten long ago changes nothing', () => {
    const interventions = [
      'reorder on coordinator--p1 from 0s to 10s',
      'duplicate 100% on coordinator->p1 from 0s to 100ms',
      'ask client transfer from=a to=b amount=100 at 1ms',
      'delay message 3 +2500ms at 25ms',
    ]
    const { trace } = simulate(variant, interventions, 3000, { requestRate: 12 })
    const about = (event: TraceEvent) => 'message' in event && event.message.tx === 1
    const copy = trace.filter((event) => event.type === 'message.delivered' && event.id === 3)
    expect(copy).toMatchObject([{ to: 'p1', message: { type: 'PREPARE', tx: 1 } }])
    expect(copy[0]?.t).toBeGreaterThan(2_500_000)
    expect(trace.filter((event) => event.type === 'message.sent' && about(event) && event.t > 1_000_000)).toEqual([])
  })
})

describe('the coordinator', () => {
  it.each(VARIANTS)('%s: its state is that of the oldest unfinished transaction', (variant) => {
    const faults = [
      'drop 30% on * from 500ms to 2s',
      'crash p1 at 1s',
      'restart p1 at 1500ms',
      'fail 40% at p2 from 0s to 3s',
    ]
    const { trace } = simulate(variant, faults, 3000, { participants: 3, jitter: 3, requestRate: 20, latency: 40 })
    let state = ''
    let oldest = 'none'
    const seen = new Set<string>()
    trace.forEach((event, at) => {
      if (event.type === 'node.state' && event.node === 'coordinator') state = event.state
      if (event.type === 'node.context' && event.node === 'coordinator' && Array.isArray(event.changes.transactions)) {
        const [first] = event.changes.transactions as { state: string }[]
        oldest = first?.state ?? 'none'
      }
      const next = trace[at + 1]
      if (next?.type === 'node.context' && next.node === 'coordinator') return
      seen.add(`${state} ${oldest}`)
    })
    const states = [...(variant === 'presumed-nothing' ? ['aborting'] : []), 'committing', 'waiting']
    const busy = [...seen].filter((one) => !['init none', 'done none', ' none'].includes(one))
    expect(busy.sort()).toEqual(states.map((name) => `${name} ${name}`))
  })

  it('never reuses a transaction id, however often it crashes', () => {
    const restarts = [1, 2, 3].flatMap((second) => [
      `ask client transfer from=a to=b amount=1 at ${second * 1000}ms`,
      `crash coordinator at ${second * 1000 + 500}ms`,
      `restart coordinator at ${second * 1000 + 600}ms`,
    ])
    const { trace } = simulate('presumed-abort', restarts, 4000)
    const prepares = messagesSent(trace, 'PREPARE').filter(({ to }) => to === 'p1')
    expect(prepares.map(({ message }) => message.tx)).toEqual([1, 101, 201])
  })
})

it('termination allows for a forced write that started on a slow disk', () => {
  const { trace, verdicts } = simulate('presumed-abort', [TRANSFER, 'disk slow p1 x1000 from 130ms to 150ms'], 10_000)
  const forcedAt = trace.find((event) => event.type === 'disk.synced' && event.node === 'p1')?.t ?? 0
  expect(forcedAt).toBeGreaterThan(5_000_000)
  expect(verdicts.decides).toBe('held')
})

describe('the statecharts of a transaction', () => {
  it('a bank that commits one transfer and aborts the next has a chart for each', () => {
    const lines = [TRANSFER, 'ask client transfer from=a to=b amount=5000 at 300ms']
    const { trace } = simulate('presumed-nothing', lines, 1000)
    expect(statesOfInstance(trace, 'p1', 1)).toEqual(['notVoted', 'prepared', 'committed'])
    expect(statesOfInstance(trace, 'p1', 2)).toEqual(['notVoted', 'aborted'])
  })

  it('a bank in doubt stays prepared however often it asks', () => {
    const { trace } = simulateSituation(pattern, 'commit-then-block')
    const [first, ...later] = statesOfInstance(trace, 'p1', 2)
    expect([first, ...new Set(later)]).toEqual(['notVoted', 'prepared'])
    expect(later.length).toBeGreaterThan(3)
  })

  // The last vote arrives at 165 ms, and the commit record reaches the disk 5 ms later.
  it.each([
    [169, 'waiting'],
    [171, 'committed'],
  ])('the log write is the commit point: after a crash at %i ms, the last state is %s', (ms, last) => {
    const lines = [TRANSFER, `crash coordinator at ${ms}ms`, 'restart coordinator at 300ms']
    const states = statesOfInstance(simulate('presumed-nothing', lines, 1000).trace, 'coordinator', 1)
    expect(states.at(-1)).toBe(last)
    expect(states.includes('recovered committing')).toBe(last === 'committed')
  })
})
