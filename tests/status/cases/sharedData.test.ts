// What a student reads after breaking the patterns that replicate or spread data.
import { expect, test } from 'vitest'
import { createObserver } from '../../../src/impact/observer.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { healthyRun, parseLines } from '../../recovery/repairedRuns.ts'

const END_US = 10 * US_PER_S

/** The status after 10 s with the settings of “Your turn”. */
async function statusAfter(id: string, variant: string, lines: readonly string[], changes: Settings = {}) {
  const pattern = await loadPattern(id)
  if (!pattern) throw new Error(`There is no pattern ${id}.`)
  const run = { ...healthyRun(pattern, variant, changes), interventions: parseLines(lines) }
  const status = createObserver(run, pattern)(run, END_US).history.statusAt(END_US)
  return `${status?.level}: ${status?.says.en}`
}

test.each(['crash a at 3s', 'crash b at 3s', 'partition a | b at 3s'])(
  'two ATMs have a primary, and no votes, after “%s”',
  async (line) => {
    const status = await statusAfter('cap', 'cp', [line])
    expect(status).toContain('the primary')
    expect(status).not.toContain('vote')
  },
)

test('three distant ATMs fail requests without any fault, because their rounds collide', async () => {
  expect(await statusAfter('cap', 'cp', [], { machines: 3 })).toMatch(/^degraded: .*rounds overlap.* failed\./)
})

test('nothing syncs once the server has crashed after a pause', async () => {
  const lines = ['pause server from 2s to 4s', 'crash server at 6s']
  expect(await statusAfter('data-sync', 'bidirectional', lines)).toMatch(/^degraded: .*is down, so nothing syncs/)
})

test('a filter that restarts without its store cannot answer alone', async () => {
  const lines = ['crash store at 2s', 'crash filter at 3s', 'restart filter at 4s']
  expect(await statusAfter('bloom-filter', 'cacheShield', lines)).toMatch(/^stopped: .*rebuild its bits/)
})

const wipe = (node: string, restartMs: number) => [
  `crash ${node} at 5s`,
  `disk lose ${node} at 5s`,
  `restart ${node} at ${restartMs}ms`,
]

test('a wiped ATM is not promised updates that nobody resends', async () => {
  const lines = ['ask a withdraw amount=30 at 1s', ...wipe('b', 6000)]
  expect(await statusAfter('cap', 'ap', lines, { requestRate: 0 })).toBe(
    'null: The balances still differ by €30, because an ATM is missing updates.',
  )
})

test('a wiped leader is said to lose its writes for as long as its counter is behind', async () => {
  const puts = (...seconds: number[]) => seconds.map((at) => `ask client put name=v${at} at ${at}s`)
  const statusWith = (conflict: string, later: readonly string[]) =>
    statusAfter('multi-leader', 'allToAll', [...puts(1, 2, 3), ...wipe('lyon', 5500), ...later], {
      requestRate: 0,
      conflict,
    })
  expect(await statusWith('versionVector', puts(6))).toMatch(/^null: Lyon lost its version counter/)
  expect(await statusWith('versionVector', puts(6, 7))).not.toMatch(/counter/)
  expect(await statusWith('lww', puts(6))).not.toMatch(/counter/)
})

test('a wiped device is said to lose its edits until it has synced', async () => {
  const statusWith = (restartMs: number) =>
    statusAfter('data-sync', 'incremental', ['ask laptop put oranges=2 at 1s', ...wipe('laptop', restartMs)])
  expect(await statusWith(9900)).toMatch(/^null: The laptop lost its edit counter/)
  expect(await statusWith(6000)).not.toMatch(/counter/)
})
