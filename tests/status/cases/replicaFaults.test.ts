// Lost work, damaged disks, stalled failovers and strain, in the patterns that replicate data.
import { describe, expect, test } from 'vitest'
import { createObserver } from '../../../src/impact/observer.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { healthyRun, parseLines } from '../../recovery/repairedRuns.ts'

/** Plays the lines with the settings of “Your turn”, and returns a function that gives the status at a time (s). */
async function play(id: string, variant: string, lines: readonly string[], changes: Settings = {}, untilS = 10) {
  const pattern = await loadPattern(id)
  if (!pattern) throw new Error(`There is no pattern ${id}.`)
  const run = { ...healthyRun(pattern, variant, changes), until: untilS * US_PER_S, interventions: parseLines(lines) }
  const { history } = createObserver(run, pattern)(run, run.until)
  return (seconds = untilS, lang: 'en' | 'fr' = 'en') => {
    const status = history.statusAt(seconds * US_PER_S)
    return `${status?.kind ?? status?.level}: ${status?.says[lang]}`
  }
}

const wipe = (node: string) => [`disk lose ${node} at 3s`, `crash ${node} at 3s`, `restart ${node} at 4s`]

describe('leader-follower', () => {
  const statusOf = (lines: readonly string[], changes?: Settings, untilS?: number) =>
    play('leader-follower', 'async', lines, changes, untilS)

  test('a failover that loses writes is not working', async () => {
    expect((await statusOf(['crash leader at 3s']))()).toMatch(
      /^some-failed: 1 acknowledged write was lost\. Server B is the new leader/,
    )
  })

  test('a client that cannot learn of the new leader can only read', async () => {
    const lines = ['cut monitor->client from 1s', 'crash leader at 3s', 'restart leader at 6s']
    expect((await statusOf(lines, {}, 30))()).toMatch(
      /^partly-down: Server B is the new leader, but the monitor cannot tell the client\. Only reads can succeed\./,
    )
  })

  test('a stuck failover names the server that it has fenced off, and counts the failed reads', async () => {
    expect((await statusOf(['cut monitor--f2 from 1s', 'cut monitor--leader from 3s']))()).toMatch(
      /Server B waits for a failover, but the monitor hears 1 of the 2 servers needed.* reads failed\.$/,
    )
  })

  test('a wiped leader is no candidate in its own failover', async () => {
    const statusAt = await statusOf(['crash f2 at 1s', ...wipe('leader')], { failoverAfter: 2000 })
    expect(statusAt()).toContain('Server A lost its log and resigned. A failover needs 2 of the others, and finds 1.')
  })

  test('a wiped follower says what it must copy, and is working once it has', async () => {
    const statusAt = await statusOf(wipe('f1'))
    expect(statusAt(4)).toMatch(/^behind: Server B lost its log, so it must copy \d+ entries from the leader\./)
    expect(statusAt()).toBe(
      'working: The disk on Server B was wiped, but Server B has copied the log of the leader, Server A.',
    )
  })

  test('a slow monitor is working, since no request waits for it', async () => {
    expect((await statusOf(['delay +400ms on monitor->* from 3s']))()).toMatch(/^working: .*replace a healthy leader/)
  })
})

describe('quorum-store', () => {
  test('the French says which requests fail', async () => {
    const statusAt = await play('quorum-store', 'cassandra', ['crash r1 at 3s'])
    expect(statusAt(4, 'fr')).toContain('les requêtes confiées à ce réplica échouent')
  })

  test.each([
    [2, 1, 'reads'],
    [1, 2, 'writes'],
    [2, 2, 'requests'],
  ])('with R = %i and W = %i, a replica that only the clients reach fails its %s', async (R, W, failing) => {
    const cuts = ['r1', 'r3', 'r4', 'r5'].map((other) => `cut r2--${other} from 1s`)
    const statusAt = await play('quorum-store', 'cassandra', cuts, { R, W, nodes: 5 })
    expect(statusAt(4)).toContain(`but ${failing} that pick it as coordinator fail`)
  })

  test('a wiped replica lacks its key until anti-entropy brings it back', async () => {
    const lines = ['ask client put x=1 at 1s', ...wipe('r1')]
    const statusAt = await play('quorum-store', 'cassandra', lines, { requestRate: 0 })
    expect(statusAt(4)).toMatch(/^behind: Replica 1 lost data with its disk, and still lacks 1 key\./)
    expect(statusAt()).toMatch(/^working: .*has caught up/)
  })

  test('wiping every replica loses an acknowledged write', async () => {
    const lines = ['ask client put x=1 at 1s', ...['r1', 'r2', 'r3'].flatMap(wipe)]
    const statusAt = await play('quorum-store', 'cassandra', lines, { requestRate: 0 })
    expect(statusAt()).toMatch(/^some-failed: Acknowledged data was lost\./)
  })
})

test('a clean recovery does not hide what an earlier one lost', async () => {
  const lines = [...wipe('store'), 'crash store at 7s', 'restart store at 8s']
  const statusAt = await play('write-ahead-log', 'everyWrite', lines)
  expect(statusAt(6)).toMatch(/^some-failed: \d+ acknowledged writes were lost\. .*its disk was wiped/)
  expect(statusAt()).toBe(statusAt(6))
})

test('duplicates are not absorbed where a request is executed twice', async () => {
  const duplicate = ['duplicate 50% on client--* from 3s']
  expect((await play('write-ahead-log', 'everyWrite', duplicate, { changes: 'add' }))()).toMatch(/^degraded: .*twice/)
  expect((await play('split-brain', 'generation', duplicate))()).toMatch(/^degraded: .*two sales/)
})

test('a write whose reply is lost is not said to fail', async () => {
  expect((await play('chain-replication', 'tail', ['cut s3->writer from 3s']))()).toContain('no write is acknowledged')
})

test('two deposits that read the same balance lose an update', async () => {
  const lines = ['ask ann deposit x=10 at 1s', 'ask ben deposit x=10 at 1s']
  expect((await play('consistency-models', 'eventual', lines, { requestRate: 0 }))()).toMatch(
    /^some-failed: 1 committed update was overwritten\./,
  )
})

test('last write wins loses one of two concurrent writes', async () => {
  const lines = ['ask client put name=A at 1s', 'ask client2 put name=B at 1.1s']
  expect((await play('multi-leader', 'allToAll', lines, { requestRate: 0 }))()).toMatch(
    /^some-failed: 1 saved update was lost\./,
  )
})

test('a device that gets no response still sends its edits', async () => {
  expect((await play('data-sync', 'incremental', ['cut server->phone from 3s']))()).toContain(
    'The server still receives every edit, but cannot reach the phone.',
  )
})
