// The start page's captions and stills rely on when the load balancer reacts, whenever the visitor clicks.
import { expect, test } from 'vitest'
import pattern from '../../../../patterns/load-balancing/pattern.ts'
import { simulateAndRecord } from '../../../../runs/walkthroughs/rehearsal.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import { AFTER_CRASH_MS, demoClip, phaseOf, START_MS } from './demoRun.ts'

test.each([
  { server: 's1', atMs: START_MS },
  { server: 's2', atMs: 2150 },
  { server: 's3', atMs: 2710 },
])('$server, crashed at $atMs ms, is removed and then returns', (crash) => {
  const { recording } = simulateAndRecord(demoClip(pattern, [crash]).run, pattern)
  const { removed, restart, recovered } = AFTER_CRASH_MS
  const phaseAfter = (ms: number) => phaseOf(recording.snapshotAt((crash.atMs + ms) * US_PER_MS), crash)
  expect([0, removed, restart, recovered].map(phaseAfter)).toEqual(['crashed', 'removed', 'restarted', 'recovered'])
})

test('the visitor can crash all the servers, which then return', () => {
  const last = { server: 's3', atMs: START_MS + 600 }
  const crashes = [{ server: 's1', atMs: START_MS }, { server: 's2', atMs: START_MS + 300 }, last]
  const { recording } = simulateAndRecord(demoClip(pattern, crashes).run, pattern)
  const { removed, restart, recovered } = AFTER_CRASH_MS
  const phaseAfter = (ms: number) => phaseOf(recording.snapshotAt((last.atMs + ms) * US_PER_MS), last)
  expect([0, removed, restart, recovered].map(phaseAfter)).toEqual(['allDown', 'removed', 'restarted', 'recovered'])
})
