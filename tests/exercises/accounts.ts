// What every account of a learner's violation must have.
import { expect } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { accountOf } from '../../src/runs/why/account.ts'
import type { Run } from '../../src/sim/run.ts'
import type { TraceEvent } from '../../src/sim/trace.ts'
import { MAX_ACCOUNT_STEPS } from '../../src/sim/violation.ts'
import type { LocalizedText } from '../../src/text/localizedText.ts'

/** The fallback sentences, and the holes that a missing value or node leaves in the others. */
const NOT_CONCRETE = /^Violated|was violated at|undefined|NaN|\[object|@\w| [ ,.]/

export function expectConcrete({ en, fr }: LocalizedText): void {
  for (const sentence of [en, fr]) expect(sentence).not.toMatch(NOT_CONCRETE)
}

/** Checks the account of every violation in the trace, and returns their sentences by claim. */
export function expectAccounts(run: Run, pattern: Pattern, trace: readonly TraceEvent[]): Map<string, LocalizedText> {
  const sentences = new Map<string, LocalizedText>()
  for (const [id, event] of trace.entries()) {
    if (event.type !== 'claim.violated') continue
    const { what, steps, marks, diagram } = accountOf(run, pattern, trace, id)
    for (const text of [what, ...steps.map(({ says }) => says)]) expectConcrete(text)
    expect(
      steps.filter((step) => step.event !== event),
      what.en,
    ).not.toEqual([])
    expect(steps.length).toBeLessThanOrEqual(MAX_ACCOUNT_STEPS)
    // A whole message or record belongs in a step.
    expect(what.en).not.toMatch(/(sent|received|saved|began|completed) `[^`]*\{/)
    for (const { brief } of steps) expect(brief?.en ?? '').not.toMatch(/^\S+( \S+)? \w+s `[^`]*\{/)
    expect(marks).toMatchObject([{ isWrong: true }])
    expect(diagram).toBeDefined()
    sentences.set(event.claim, what)
  }
  return sentences
}
