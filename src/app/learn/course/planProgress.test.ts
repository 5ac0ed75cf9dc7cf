import { expect, test } from 'vitest'
import { type LessonPart, untranslated } from '../../../runs/plans/plan.ts'
import { NO_PROGRESS, type Progress } from '../../../runs/progress/progress.ts'
import { hasStarted, indexToContinue, isPartDone } from './planProgress.ts'

const lesson: LessonPart = { kind: 'lesson', id: 'retry', title: untranslated('Retry'), minutes: 5 }
const parts = [{ ...lesson, section: 'the-problem' }, { ...lesson, section: 'in-short' }, lesson]

function readingOf(records: Partial<Progress>) {
  const progress = { ...NO_PROGRESS, ...records }
  return {
    done: parts.map((part) => isPartDone(part, progress)),
    next: indexToContinue(parts, progress),
    hasStarted: hasStarted(parts, progress),
  }
}

test('a finished section counts neither for the other sections nor for its lesson', () => {
  expect(readingOf({ done: { 'lesson:retry/in-short': { at: 1 } } })).toEqual({
    done: [false, true, false],
    next: 0,
    hasStarted: true,
  })
})

test('a finished lesson counts for all its sections, even one that was left', () => {
  const places = { 'lesson:retry/in-short': { at: 2, part: 'in-short' } }
  expect(readingOf({ done: { 'lesson:retry': { at: 1 } }, places })).toMatchObject({
    done: [true, true, true],
    next: -1,
  })
})

test.each([
  ['lesson:retry/in-short', 'in-short', 1],
  ['lesson:retry', 'in-short', 1],
  ['lesson:retry', 'jitter', 2],
])('a learner who left %s at %s continues with part %i', (key, part, next) => {
  expect(readingOf({ places: { [key]: { at: 1, part } } })).toMatchObject({ next, hasStarted: true })
})
