// @module-tag long
import { expect, test, vi } from 'vitest'
import store from '../../tests/patterns/lateCopyStore.ts'
import { simulate } from '../api/simulate.ts'
import { defaultRun } from '../pattern-api/initialRuns.ts'
import { writeLink } from '../runs/links/link.ts'
import { shrink } from '../runs/shrinking/shrink.ts'
import type { Intervention } from '../sim/intervention.ts'
import type { Run } from '../sim/run.ts'
import { runAttempt } from './attempt.ts'
import { toPresentableRun } from './result.ts'
import { DEFAULT_BUDGET, search } from './search.ts'
import { loadTarget } from './target.ts'

vi.mock('../drafts/drafts.ts', () => ({
  drafts: [{ id: 'late-copy-store', load: () => import('../../tests/patterns/lateCopyStore.ts') }],
}))

const target = { run: defaultRun(store, 'draft'), claim: 'no-stale-reads', allFaults: false }

test.each([
  [2, ['delayMessage', 'duplicate']],
  [1, ['delayMessage', 'duplicate', 'reorder']],
])(
  'with %d clients, finds the late copy that undoes a newer write, and its link replays it',
  async (clients, kinds) => {
    const run = { ...target.run, parameters: { clients } }
    const { counterexample } = await search({ ...target, run }, { budget: DEFAULT_BUDGET, simulate: runAttempt })
    if (!counterexample) expect.unreachable('nothing was found')
    expect(counterexample.run.interventions.map(({ kind }) => kind).sort()).toEqual(kinds)
    const { hash } = await writeLink(toPresentableRun(counterexample, store, 'Why.'), store)
    const { report } = await simulate(hash)
    expect(report.claims).toMatchObject([{ verdict: 'violated', promised: true, at: counterexample.at / 1000 }])
  },
)

test.each([
  [['duplicate', 'delayMessage'], true],
  [['reorder', 'delayMessage'], true],
  [['duplicate', 'reorder', 'delay'], false],
  [['delay', 'delayMessage'], false],
] as const)('a claim that tolerates %j gets late messages: %s', async (tolerates, isTried) => {
  const narrowed = { ...store, claims: store.claims.map((claim) => ({ ...claim, tolerates })) }
  const { kinds } = await loadTarget(target, async () => narrowed)
  expect(kinds.includes('delayMessage')).toBe(isTried)
})

test('holding messages until the end of a run does not cut it short', async () => {
  const rules = [
    { kind: 'delayMessage', trigger: null, fromMs: 0, times: 30, withinMs: 0, durationMs: 10_000 },
  ] as const
  for (let seed = 1; seed <= 50; seed++)
    expect((await runAttempt({ ...target, run: { ...target.run, seed }, rules })).cutShort).toBe(false)
})

test('a design gets none, even with all faults', async () => {
  const run = { ...target.run, design: {} } as Run
  const { kinds } = await loadTarget({ ...target, run, allFaults: true }, async () => store)
  expect(kinds).not.toContain('delayMessage')
})

test('shrinking does not move a delay onto the link of an attached client', async () => {
  // Here, every replay without the `duplicate` still violates the claim, but by holding a client's message.
  const { counterexample } = await search(target, {
    budget: DEFAULT_BUDGET,
    async simulate(attempt) {
      const result = await runAttempt(attempt)
      const isShifted = attempt.run.interventions.map(({ kind }) => kind).join() === 'delayMessage'
      return isShifted ? { ...result, violation: { at: 1, why: { en: '', fr: '' } }, delaysClient: true } : result
    },
  })
  expect(counterexample?.run.interventions.map(({ kind }) => kind)).toContain('duplicate')
})

test('shrinking drops a copy whose original does the same harm', async () => {
  const link = { a: 'c1', b: 'store', way: 'one' } as const
  const interventions: Intervention[] = [
    { kind: 'duplicate', percent: 100, link, from: 1_000_000, to: 2_000_000 },
    { kind: 'delayMessage', message: 6, byUs: 1000, at: 1_500_000 },
  ]
  // Message 6 is the copy of message 5 only as long as the `duplicate` is there.
  const holds = (lines: readonly Intervention[], id: number) =>
    lines.some((line) => 'message' in line && line.message === id)
  const replay = async ({ interventions: lines }: Run) =>
    holds(lines, 5) || (holds(lines, 6) && lines.length === 2) ? { at: 3_000_000 } : null
  let { run } = target
  const options = { pattern: store, preferredSeed: 1, replaysMax: 100, allows: () => true, replay }
  await shrink({ run: { ...run, interventions }, at: 3_000_000 }, options, (smaller) => ({ run } = smaller))
  expect(run.interventions).toMatchObject([{ kind: 'delayMessage', message: 5 }])
})
