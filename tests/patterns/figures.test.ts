// The checks of a figure tell its author what is wrong.
import { expect, test } from 'vitest'
import type { FigureCheck } from '../../src/pattern-api/lessonChecks.ts'
import pattern from '../../src/patterns/circuit-breaker/pattern.ts'
import { findClaimProblems, forEachFigure, readFigureLines } from './figures.ts'

const WATCH: FigureCheck = { says: 'it opens', holds: ({ metrics }) => metrics.opens === 1 }

function problemsOf(spec: string, checks: readonly FigureCheck[] = [WATCH]): string {
  const lines = readFigureLines(`Soon **it opens**.\n\n![A breaker](figure:${spec})\n\nWithout it, calls fail.`)
  return forEachFigure(pattern, lines, (figure, line) => findClaimProblems(figure, line, checks)).join('\n')
}

const SPEC = 'outage?to=2s&speed=0.2'

test('a figure that shows what its text says has no problem', () => {
  expect(problemsOf(SPEC)).toBe('')
})

test.each([
  ['outrage?to=2s', 'Did you mean “outage”?'],
  ['outage', 'Say where the figure ends'],
  ['outage?to=2', '“to” needs a time with its unit'],
  ['outage?from=3s&to=2s', '“from” must come before “to”'],
  ['outage?to=2s&speed=2', 'It plays for 1.0 s'],
  [`${SPEC}&hid=states`, 'Did you mean “hide”?'],
  [`${SPEC}&to=3s`, '“to” is given twice'],
  [`${SPEC}&set=requestRate:-1`, 'out of range'],
  [`${SPEC}&faults=crash+nobody+at+1s`, 'nobody'],
  [`${SPEC}&control=braker`, 'Did you mean “breaker”?'],
  [`${SPEC}&control=variant:rate,timid`, 'Did you mean “timed”?'],
  [`${SPEC}&control=requestRate:20..40`, 'does not offer 10'],
  [`${SPEC}&control=breaker&control=latency&control=jitter`, 'at most 2 controls'],
  [`${SPEC}&button=crash+service`, 'needs a label'],
  [`${SPEC}&control=breaker`, 'Add a check that uses “breaker”'],
])('%s: %s', (spec, problem) => {
  expect(problemsOf(spec)).toContain(problem)
})

test('a check must quote the text, hold, and depend on its control', () => {
  const problemsWith = (check: Partial<FigureCheck>) =>
    problemsOf(`${SPEC}&control=breaker`, [WATCH, { ...WATCH, says: 'calls fail', set: { breaker: false }, ...check }])
  expect(problemsOf(SPEC, [])).toContain('quotes what the paragraph before the figure says')
  expect(problemsWith({ says: 'calls succeed' })).toContain('does not say “calls succeed”')
  expect(problemsWith({})).toContain('“calls fail” is false at 2000 ms')
  expect(problemsWith({ holds: () => true })).toContain('true even without touching the control')
})

test('a figure must be a paragraph of its own, with a valid address', () => {
  expect(() => readFigureLines(`Look: ![A breaker](figure:${SPEC})`)).toThrow('a paragraph of its own')
  expect(() => readFigureLines(`![A breaker](figure:${SPEC}&faults=fail+50%+at+service)`)).toThrow('%25')
})
