// Faults that last, and damaged disks.
import { describe, expect, test } from 'vitest'
import { createObserver } from '../../../impact/observer.ts'
import { finalStates, scriptRunner } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

const simulate = scriptRunner(pattern, { variant: 'async' })
const damage = (how: string, node: string, s: number) => [
  `crash ${node} at ${s}s`,
  `disk ${how} ${node} at ${s}s`,
  `restart ${node} at ${s + 1}s`,
]

describe('the monitor', () => {
  test('does not count its own pause against the leader', () => {
    const { metrics } = simulate(['pause monitor from 2s to 5s'], 8000, { parameters: { requestRate: 20 }, seed: 2 })
    expect(metrics).toMatchObject({ failovers: 0, savedLost: 0 })
  })

  test('still replaces a leader that crashed during that pause', () => {
    const { trace } = simulate(['pause monitor from 2s to 5s', 'crash leader at 3s'], 8000)
    expect(finalStates(trace).monitor).toMatchObject({ term: 2, leader: 'f1' })
  })

  test('replaces a healthy leader when its own messages become late, but only once', () => {
    const { metrics, trace } = simulate(['delay +3s on monitor->* from 1s'], 30_000, { parameters: { requestRate: 0 } })
    expect(finalStates(trace).monitor).toMatchObject({ state: 'watching', term: 2 })
    expect(metrics.failovers).toBeLessThanOrEqual(1)
  })

  test('keeps a leader that the client cannot reach', () => {
    const { metrics } = simulate(['cut client--leader from 0s'], 10_000)
    expect(metrics).toMatchObject({ failovers: 0, saved: 0 })
  })

  test('deposes the leader and chooses no other if it can send but not receive', () => {
    const { monitor, leader } = finalStates(simulate(['cut *->monitor from 1s'], 10_000).trace)
    expect([monitor?.state, leader?.state]).toEqual(['choosing', 'follower'])
  })

  test('is said to have forgotten the epoch after it loses its disk', () => {
    const failovers = ['crash leader at 1s', 'restart leader at 5s', 'crash f1 at 6s', 'restart f1 at 11s']
    const { run } = simulate([...failovers, ...damage('lose', 'monitor', 13)], 20_000)
    expect(createObserver(run, pattern)(run, run.until).history.statusAt(run.until)?.says.en).toBe(
      'The monitor has forgotten epoch 3, so the servers in that epoch ignore it. The last 10 requests succeeded.',
    )
  })
})

test('a leader that restarts before its first write resumes', () => {
  const { trace } = simulate(['crash leader at 1s', 'restart leader at 1.2s'], 5000, { parameters: { requestRate: 0 } })
  expect(finalStates(trace).leader).toMatchObject({ state: 'leader', term: 1 })
})

test.each([
  ['leader', ['lose']],
  ['leader', ['corrupt']],
  ['f2', ['lose']],
  ['f2', ['corrupt']],
  // After the loss, the oldest record is the epoch.
  ['leader', ['lose', 'corrupt']],
])('%s copies the log again after damage to its disk: %j', (server, damages) => {
  const lines = damages.flatMap((how, index) => damage(how, server, 2 + 4 * index))
  const writes = ['ask client put x=1 at 1s', 'ask client put x=2 at 10s']
  const states = finalStates(simulate([...lines, ...writes], 12_000, { parameters: { requestRate: 0 } }).trace)
  expect(states[server]).toMatchObject({ term: states.monitor?.term, log: states.f1?.log })
  expect(states.f1?.log).toEqual(expect.arrayContaining(['1 x=1', expect.stringContaining('x=2')]))
})
