import { expect, test } from 'vitest'
import { grade } from '../runs/grading/grade.ts'
import { notJudged } from '../runs/grading/gradeResult.ts'
import { resultWithoutRun } from './linkResult.ts'
import { BUDGET, type MarkingOptions, markClass } from './marks.ts'
import { readSubmissions } from './reading/submissions.ts'
import { noLink } from './texts.ts'
import type { LinkJob } from './verifyLink.ts'

test('cheap links are marked first, identical links are replayed once, and only three links per row get the long budget', async () => {
  const expensive = [1, 2, 3, 4].map((seed) => `#/expensive?seed=${seed}&end`).join(' ')
  const { submissions } = readSubmissions(`Student A ${expensive}\nStudent B #/cheap\nStudent C #/cheap`)
  const log: string[] = []
  async function run({ link, maxEvents }: LinkJob) {
    log.push(`${link.id} ${maxEvents}`)
    return resultWithoutRun(link.id === 'expensive' && maxEvents === BUDGET.short ? 'too-long' : 'unsolved', noLink)
  }

  const { students } = await markClass(submissions, {
    startGraders: () => ({ run: grade, close: () => {} }),
    assigned: null,
    startWorkers: () => ({ run, close() {} }),
    onLongReplays: (finished, pending) => log.push(`finished ${finished.map(({ row }) => row)}, pending ${pending}`),
  })

  expect(log).toEqual([
    ...Array(4).fill(`expensive ${BUDGET.short}`),
    `cheap ${BUDGET.short}`,
    'finished 2,3, pending 1',
    ...Array(3).fill(`expensive ${BUDGET.long}`),
  ])
  expect(students.map(({ links }) => links.map(({ status }) => status))).toEqual([
    ['unsolved', 'unsolved', 'unsolved', 'too-long'],
    ['unsolved'],
    ['unsolved'],
  ])
})

test('a row is reported only once its marks are final, and a row that is kept is not marked again', async () => {
  const { submissions } = readSubmissions('Student A #/expensive\nStudent B #/program #/cheap\nStudent C #/cheap')
  const answer = { item: 'rate-limiter/token-bucket', exercise: 'token-bucket', program: '' }
  const replayed: string[] = []
  const options: MarkingOptions = {
    assigned: null,
    startGraders: () => ({ run: async () => ({ ...notJudged(noLink), passed: true, error: null }), close() {} }),
    startWorkers: () => ({
      close() {},
      async run({ link, maxEvents }) {
        replayed.push(link.id)
        const isTooLong = link.id === 'expensive' && maxEvents === BUDGET.short
        const result = resultWithoutRun(isTooLong ? 'too-long' : 'unsolved', noLink)
        return link.id === 'program' ? { ...result, answer } : result
      },
    }),
  }
  const reports = new Set<string>()

  const marks = await markClass(submissions, {
    ...options,
    onRows: (finished) =>
      reports.add(finished.map(({ row, links }) => `${row} ${links.map(({ status }) => status)}`).join('; ')),
  })
  expect([...reports]).toEqual([
    '',
    '3 unsolved',
    '2 solved,unsolved; 3 unsolved',
    '1 unsolved; 2 solved,unsolved; 3 unsolved',
  ])

  replayed.length = 0
  expect(await markClass(submissions, { ...options, kept: marks.students.slice(0, 2) })).toEqual(marks)
  expect(replayed).toEqual(['cheap'])
})
