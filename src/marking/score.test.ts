import { expect, test } from 'vitest'
import { notJudged, TOO_SLOW_TO_JUDGE } from '../runs/grading/gradeResult.ts'
import { type Adjustment, clearEntries, confirmOutdated, enter, NO_ADJUSTMENT } from './adjustment.ts'
import { countUnjudged } from './doubts.ts'
import { fileNotRead } from './doubtTexts.ts'
import { writeFeedback } from './feedback.ts'
import { COMMENT } from './hashAnswer.ts'
import { type LinkResult, withGrade } from './linkResult.ts'
import { marksAsCsv } from './marksAsCsv.ts'
import { EXPLANATION, type Points } from './points.ts'
import { scoreOf } from './score.ts'
import type { Student } from './student.ts'
import { adjustmentOf } from './studentAdjustment.ts'

const CHALLENGE = 'saga/step-done-twice'
const EXERCISE = 'rate-limiter/token-bucket'
const POINTS = new Map([
  [CHALLENGE, 2],
  [EXERCISE, 4],
])

const solved: LinkResult = { status: 'solved', solved: [CHALLENGE], why: null, link: '#/saga', interventions: [] }
const answer = { item: EXERCISE, exercise: 'token-bucket', program: '' }
const tooSlow = withGrade({ ...solved, solved: [], answer }, notJudged(TOO_SLOW_TO_JUDGE))

const ada: Student = {
  row: 1,
  name: 'Ada',
  id: '',
  otherIds: [],
  keys: ['row 1'],
  explanation: '',
  written: [],
  otherCells: [],
  files: [],
  submissionStatus: '',
  doubts: [],
  solved: [CHALLENGE],
  links: [solved, tooSlow],
}

function scoreWith(student: Student, points: Points, adjustment: Adjustment) {
  return scoreOf(student, points, false, adjustmentOf(student, { 'row 1': adjustment }))
}

test('a program that was too slow to judge has an empty mark, and the student has no total', () => {
  const csv = marksAsCsv({ engine: '4', challenges: [...POINTS.keys()], students: [ada], identical: [] }, 'en', {
    missingAsZero: true,
    points: POINTS,
  })
  expect(csv).toContain('\r\n1,Ada,,1,1,,')
  expect(scoreOf(ada, POINTS, true)).toMatchObject({ earned: null, parts: [{ earned: 2 }, { earned: null }] })
  expect([countUnjudged([ada], EXERCISE), countUnjudged([ada], CHALLENGE)]).toEqual([1, 0])
})

test.each([
  ['2,5', 4.5],
  ['0', 2],
  [' ', null],
  ['4.1', null],
  ['-1', null],
  ['two', null],
])('with “%s” typed for that program, the total is %s', (typed, earned) => {
  expect(scoreWith(ada, POINTS, { points: { [EXERCISE]: typed }, comment: '' }).earned).toBe(earned)
})

test('an explanation that is worth points holds back the total until the teacher marks it', () => {
  const points = new Map([
    [CHALLENGE, 2],
    [EXPLANATION, 3],
  ])
  const feedbackWith = (typed: string) => {
    const score = scoreWith(ada, points, { points: { [EXPLANATION]: typed }, comment: 'Name the fault.' })
    return [score.earned, writeFeedback(ada, score, new Map(), 'en')]
  }
  expect(feedbackWith('')).toEqual([null, 'Name the fault.'])
  expect(feedbackWith('1.5')).toEqual([3.5, `${CHALLENGE}: 2 / 2\n\nExplanation: 1.5 / 3\n\nName the fault.`])
})

test('points entered by hand follow a change of weight, and come back exactly', () => {
  const adjustment = enter(NO_ADJUSTMENT, { points: { [EXERCISE]: '3' } }, ada, POINTS)
  const earnedOutOf = (weight: number) => scoreWith(ada, new Map([[EXERCISE, weight]]), adjustment).earned
  expect([10, 1, 0, 4].map(earnedOutOf)).toEqual([7.5, 0.75, 0, 3])
})

test('entries made for an earlier answer hold back the grade until they are confirmed or cleared', () => {
  const points = new Map([[CHALLENGE, 2]])
  const failed: LinkResult = {
    ...solved,
    status: 'unsolved',
    solved: [],
    link: '#/saga?challenge=step-done-twice',
    source: 'first',
  }
  const before = { ...ada, solved: [], links: [failed] }
  const adjustment = enter(NO_ADJUSTMENT, { points: { [CHALLENGE]: '0.5' }, comment: 'Close.' }, before, points)
  expect(scoreWith(before, points, adjustment)).toMatchObject({ earned: 0.5, isOutdated: false })
  expect(scoreWith(ada, points, adjustment)).toMatchObject({ earned: null, isOutdated: true, comment: '' })
  expect(scoreWith(ada, points, confirmOutdated(adjustment, ada))).toMatchObject({
    earned: 0.5,
    comment: 'Close.',
  })
  expect(scoreWith(ada, points, clearEntries(adjustment, [CHALLENGE, COMMENT]))).toMatchObject({
    earned: 2,
    comment: '',
  })
})

const unread = [{ when: 'unsolved', why: fileNotRead('report.pdf'), unread: 'file report.pdf' }] as const
const reworded = [{ ...unread[0], why: { en: 'Not read.', fr: 'Non lu.' } }]
test.each<[string, Partial<Student>, Partial<Student>, boolean]>([
  ['a new text', {}, { explanation: 'It runs once.' }, true],
  ['other spacing', {}, { explanation: 'It runs\ntwice.' }, false],
  ['another link', {}, { links: [solved] }, false],
  ['a new file that cannot be read', {}, { doubts: unread }, true],
  ['other words for that doubt', { doubts: unread }, { doubts: reworded }, false],
  ['a later date alone', { submittedAt: 'Monday' }, { submittedAt: 'Friday' }, false],
  ['a later date with such a file', { submittedAt: 'Monday', doubts: unread }, { submittedAt: 'Friday' }, true],
])('whether the points for an explanation are outdated by %s', (_, start, change, isOutdated) => {
  const points = new Map([[EXPLANATION, 3]])
  const before = { ...ada, explanation: 'It runs twice.', ...start }
  const adjustment = enter(NO_ADJUSTMENT, { points: { [EXPLANATION]: '2' } }, before, points)
  expect(scoreWith({ ...before, ...change }, points, adjustment).isOutdated).toBe(isOutdated)
})
