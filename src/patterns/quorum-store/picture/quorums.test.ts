// Tests that the picture's fold finds the replicas that formed each quorum.
import { expect, test } from 'vitest'
import type { RunResult } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { QuorumSettings } from '../parameters.ts'
import { simulate, situation } from '../testing.ts'
import { quorumOf, quorumsFold, type TrackedRequest } from './quorums.ts'

function activityOf(run: RunResult) {
  const settings = run.settings as QuorumSettings
  const { write, read } = foldTrace(quorumsFold(settings), run.trace).byKey.x ?? {}
  const membersOf = (request?: TrackedRequest) => request && quorumOf(request, 'x', settings).map(({ node }) => node)
  return { writers: membersOf(write)?.sort(), readers: membersOf(read)?.sort(), read }
}

function withRandomQuorums(size: number) {
  const parameters = { requestRate: 0, fanOut: 'quorum', readRepair: 'off', R: size, W: size }
  const interventions = ['ask client put x=5 at 100ms', 'ask client put x=7 at 5200ms', 'ask client get at 5400ms']
  return activityOf(simulate({ parameters, interventions, untilMs: 5800 }))
}

test('quorums of two out of three share a replica', () => {
  expect(withRandomQuorums(2)).toMatchObject({
    writers: ['r4', 'r5'],
    readers: ['r3', 'r4'],
    read: { values: [7], isStale: false },
  })
})

test('with quorums of one, the read is stale unless both are the same replica', () => {
  const { writers, readers, read } = withRandomQuorums(1)
  expect([writers?.length, readers?.length]).toEqual([1, 1])
  expect(read).toMatchObject(writers?.[0] === readers?.[0] ? { values: [7] } : { values: [5], isStale: true })
})

test('a stand-in counts towards a sloppy quorum', () => {
  expect(activityOf(situation('stands-in')).writers).toEqual([expect.stringMatching(/r[12]/), 'r3'])
})

test('the picture stays on one of the generated keys, and turns to a key that the user writes', () => {
  const followedKeyOf = (interventions: readonly string[]) => {
    const { settings, trace } = simulate({ interventions, untilMs: 2000 })
    return foldTrace(quorumsFold(settings as QuorumSettings), trace).followedKey
  }
  expect(followedKeyOf([])).toBe('a')
  expect(followedKeyOf(['ask client put y=1 at 500ms'])).toBe('y')
})

test('the picture turns to the key of a violation', () => {
  const interventions = ['partition r1 | r2,r3 at 1s']
  const { settings, trace } = simulate({ parameters: { R: 1, W: 1 }, interventions, untilMs: 3000 })
  const followedKeyAfter = (count: number) =>
    foldTrace(quorumsFold(settings as QuorumSettings), trace.slice(0, count)).followedKey
  const violation = trace.findIndex(({ type }) => type === 'claim.violated')
  expect([violation, violation + 1, trace.length].map(followedKeyAfter)).toEqual(['a', 'c', 'c'])
})
