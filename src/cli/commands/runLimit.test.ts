// Tests the exit code of `run` when a limit stops the run or a checker: a violation takes precedence. Uses the toy
// pattern, whose claims can be violated even when their assumptions hold.
import { expect, test, vi } from 'vitest'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import type { Monitor } from '../../sim/claim.ts'

const givesUp: Monitor<null> = { start: null, next: () => null, judge: () => ({ verdict: 'held', undecided: [] }) }
const claims = toyPattern.claims.flatMap((claim) =>
  claim.id === 'few-greetings' ? [claim, { ...claim, id: 'too-hard', monitor: () => givesUp }] : [claim],
)

vi.doMock('../../patterns/registry.ts', async (original) => ({
  ...(await original<object>()),
  registry: [{ id: toyPattern.card.id, load: async () => ({ default: { ...toyPattern, claims } }) }],
}))
const { runCommand } = await import('../testing.ts')

/** Runs the toy pattern, and makes a node's state machine throw at 2s, which stops the run. */
async function runUntilLimit(...extraArgs: string[]) {
  const { code, err } = await runCommand(['run', 'toy', '--until', '3s', '--do', 'do n1 fail at 2s', ...extraArgs])
  return { code, err }
}

const limitMessage = expect.stringMatching(
  /^The run stopped at 2s because the code of node “n1” threw an error[^\n]+\n$/,
)

test('exits with 2 if a limit stops the run and no claim was violated', async () => {
  expect(await runUntilLimit()).toEqual({ code: 2, err: limitMessage })
})

test('exits with 1 if a claim was violated although its assumptions held', async () => {
  expect(await runUntilLimit('--set', 'greetingsMax=3')).toEqual({ code: 1, err: limitMessage })
})

test('exits with 1 if an expectation fails, and with 2 if it is met', async () => {
  expect(await runUntilLimit('--expect', 'few-greetings=violated')).toEqual({
    code: 1,
    err: expect.stringMatching(/^Expected the claim “few-greetings”[^\n]+\nThe run stopped at 2s[^\n]+\n$/),
  })
  const violated = ['--set', 'greetingsMax=3', '--expect', 'few-greetings=violated']
  expect(await runUntilLimit(...violated)).toEqual({ code: 2, err: limitMessage })
})

test('exits with 2 if a claim that is expected to hold is undecided, and with 1 if another is violated', async () => {
  const command = 'run toy --until 3s --expect too-hard=held'
  const err = expect.stringMatching(/^Expected the claim “too-hard” to hold, but it is undecided since \w+\.\n$/)
  expect(await runCommand(command)).toMatchObject({ code: 2, err })
  expect(await runCommand(`${command} --set greetingsMax=3`)).toMatchObject({ code: 1, err })
})
