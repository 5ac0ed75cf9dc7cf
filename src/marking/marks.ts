// Grades a class: verifies every link and groups identical solutions. The caller supplies the workers.

import type { Runner } from '../runs/workers/workerPool.ts'
import { ENGINE } from '../sim/run.ts'
import { type GradingOptions, gradeAll } from './gradeAll.ts'
import { itemsOf, type LinkResult, resultWithoutRun, withGrade } from './linkResult.ts'
import { reconcile } from './otherRows.ts'
import { findPeople } from './people.ts'
import type { Submission, SubmittedLink } from './reading/submission.ts'
import { personOf, type Student } from './student.ts'
import * as texts from './texts.ts'
import type { LinkJob } from './verifyLink.ts'

/** Students who handed in the same solution. */
interface IdenticalGroup {
  readonly challenge: string
  readonly rows: readonly number[]
}

export interface Marks {
  readonly engine: string
  /** The assigned challenges and exercises or, if none were assigned, those for which someone earned a mark or may have. */
  readonly challenges: readonly string[]
  readonly students: readonly Student[]
  readonly identical: readonly IdenticalGroup[]
}

/**
 * The maximum number of trace events per replay. Budgets count events rather than time so that every machine gives the
 * same marks. Every link is first replayed with the short budget, which is enough for ordinary solutions. Links that
 * exceed it are replayed again with the long budget, after all the others.
 */
export const BUDGET = { short: 20_000, long: 300_000 }
/**
 * The maximum number of links per row that get the long budget, so that one student's list of expensive links cannot
 * take hours.
 */
const MAX_LONG_REPLAYS = 3

export interface MarkingOptions extends GradingOptions {
  /** The assigned challenges and exercises, or null if any of them counts. */
  readonly assigned: readonly string[] | null
  /**
   * Starts workers for `count` replays. It is called once for the short-budget round and, if needed, once for the
   * long-budget round.
   */
  startWorkers(count: number, round: keyof typeof BUDGET): Runner<LinkJob, LinkResult>
  /** The students of an earlier marking of these submissions. Their rows are not marked again, unless they depend on one that is. */
  readonly kept?: readonly Student[]
  /**
   * Called after each replay and each grade, with the students whose marks are final, in order, and the number of
   * students who attempt each item in the links read so far.
   */
  onRows?(finished: readonly Student[], attempts: ReadonlyMap<string, number>): void
  /** Called before the long replays start, if there are any, with the students whose marks are already final. */
  onLongReplays?(finished: readonly Student[], pendingRows: readonly number[]): void
}

type Job = Omit<LinkJob, 'maxEvents'>

export async function markClass(submissions: readonly Submission[], options: MarkingOptions): Promise<Marks> {
  const { assigned, kept = [] } = options
  const keptRows = new Set(kept.map(({ row }) => row))
  const studentsByRow = new Map(kept.map((student) => [student.row, student]))
  const rowsByNumber = new Map(
    submissions.map((submission) => [submission.row, { submission, jobs: jobsOf(submission, assigned) }]),
  )
  let groups = findPeople(submissions)
    .filter((people) => !people.flat().every(({ row }) => keptRows.has(row)))
    .map((people) => ({
      people,
      rows: people.flatMap((person) =>
        person.flatMap(({ row }) => rowsByNumber.get(row) ?? []).map((row) => ({ ...row, person })),
      ),
    }))
  const rows = groups.flatMap((group) => group.rows)
  const results = new Map<Job, LinkResult>()
  /** The jobs whose result is missing or may still change. */
  const open = new Set(rows.flatMap(({ jobs }) => jobs))
  const owners = new Map(rows.flatMap(({ person, jobs }) => jobs.map((job) => [job, person])))
  const attempts = new Map<string, Set<unknown>>()

  /** A group's rows become students once, when all their results are final. */
  function listFinished(): Student[] {
    const isOpen = (group: (typeof groups)[number]) => group.rows.some(({ jobs }) => jobs.some((job) => open.has(job)))
    for (const group of groups.filter((other) => !isOpen(other))) {
      const students = group.rows.map(({ submission, jobs }) => {
        const links = jobs.flatMap((job) => withSource(results.get(job), job.link))
        return toStudent(submission, links, assigned !== null)
      })
      for (const student of reconcile(group.people, students, assigned)) studentsByRow.set(student.row, student)
    }
    groups = groups.filter(isOpen)
    return submissions.flatMap(({ row }) => studentsByRow.get(row) ?? [])
  }

  function record(job: Job, result: LinkResult, isFinal = true): void {
    results.set(job, result)
    if (isFinal) open.delete(job)
    for (const item of itemsOf(result)) {
      const people = attempts.get(item) ?? new Set()
      attempts.set(item, result.isUntouched ? people : people.add(owners.get(job)))
    }
    options.onRows?.(listFinished(), new Map([...attempts].map(([item, { size }]) => [item, size])))
  }

  await replay([...open], 'short', options, (job, result) =>
    record(job, result, !result.answer && result.status !== 'too-long'),
  )
  const answered = [...open].flatMap((job) => {
    const result = results.get(job)
    return result?.answer ? [{ job, result, ...result.answer }] : []
  })
  const answers = answered.map(({ exercise, program }) => ({ exercise, program }))
  await gradeAll(answers, options, (index, grade) => {
    const graded = answered[index]
    if (graded) record(graded.job, withGrade(graded.result, grade))
  })

  // Only the links that exceeded the short budget are still open.
  const pending = rows.filter(({ jobs }) => jobs.some((job) => open.has(job)))
  if (pending.length > 0) {
    options.onLongReplays?.(
      listFinished(),
      pending.map(({ submission }) => submission.row).sort((a, b) => a - b),
    )
    const skipped = pending.flatMap(({ jobs }) => jobs.filter((job) => open.has(job)).slice(MAX_LONG_REPLAYS))
    for (const job of skipped) open.delete(job)
    await replay([...open], 'long', options, record)
  }
  const students = listFinished()
  return { engine: ENGINE, challenges: assigned ?? markedItems(students), students, identical: findIdentical(students) }
}

function jobsOf({ links, hashes }: Submission, assigned: Job['assigned']): Job[] {
  const distinct = [...new Set(hashes)]
  // Skip the hash check if there are fewer hashes than links, because we cannot tell which link each hash belongs to.
  return links.map((link) => ({ link, assigned, hashes: distinct.length >= links.length ? distinct : [] }))
}

/** Replays the jobs with the round's budget. Equal jobs are replayed only once. */
async function replay(
  jobs: readonly Job[],
  round: keyof typeof BUDGET,
  options: MarkingOptions,
  onResult: (job: Job, result: LinkResult) => void,
): Promise<void> {
  const workers = options.startWorkers(new Set(jobs.map((job) => JSON.stringify(job))).size, round)
  const resultsByKey = new Map<string, Promise<LinkResult>>()
  let done = 0

  async function run(job: Job): Promise<void> {
    const key = JSON.stringify(job)
    const running = resultsByKey.get(key) ?? workers.run({ ...job, maxEvents: BUDGET[round] })
    resultsByKey.set(key, running)
    onResult(job, await running)
    done += 1
    options.onProgress?.(done, jobs.length, round)
  }

  await Promise.all(jobs.map(run)).finally(() => workers.close())
}

function withSource(result: LinkResult | undefined, { id, params, file }: SubmittedLink): LinkResult[] {
  return result ? [{ ...result, source: JSON.stringify([id, params]), ...(file && { file }) }] : []
}

function markedItems(students: readonly Student[]): string[] {
  const links = students.flatMap((student) => student.links)
  return solvedBy(
    links.map(({ solved, answer, grade }) => ({
      solved: answer && (grade?.mark || grade?.error) ? [answer.item] : solved,
    })),
  )
}

/** No answer can be missing unless something was assigned. */
function toStudent(submission: Submission, results: readonly LinkResult[], isAssigned: boolean): Student {
  const { row, name, id, otherIds, explanation, written, otherCells, submissionStatus, submittedAt, files, keys } =
    submission
  const doubts = submission.doubts.filter(({ when }) => isAssigned || when !== 'missing')
  return {
    row,
    name,
    id,
    solved: solvedBy(results),
    links: results.length > 0 ? results.map(({ doubt: _, ...result }) => result) : [explainMissingLink(submission)],
    otherIds,
    ...(submission.chosenIds && { chosenIds: submission.chosenIds }),
    explanation,
    written,
    otherCells,
    submissionStatus,
    ...(submittedAt && { submittedAt }),
    files,
    keys,
    doubts: [...doubts, ...results.flatMap(({ doubt }) => doubt ?? [])],
  }
}

function explainMissingLink({ hasAddress, doubts }: Submission): LinkResult {
  if (hasAddress) return resultWithoutRun('foreign', texts.notAFaultlineLink)
  // If there is a doubt, the student may well have handed in a link.
  return resultWithoutRun('missing', doubts.find(({ when }) => when !== 'always')?.why ?? texts.noLink)
}

function solvedBy(results: readonly { readonly solved: readonly string[] }[]): string[] {
  return [...new Set(results.flatMap(({ solved }) => solved))].sort()
}

/**
 * Groups the students who handed in the same solution, unless it is a common one. A challenge fixes the setup, so only the
 * interventions are compared. Notes, run length and line order are ignored. Programs are compared without their white space, and designs
 * without their names and layout.
 */
function findIdentical(students: readonly Student[]): IdenticalGroup[] {
  const groups = new Map<string, { readonly challenge: string; readonly members: Set<Student> }>()
  for (const student of students)
    for (const { solved, interventions, answer, design } of student.links.filter(({ isCommon }) => !isCommon))
      for (const challenge of solved) {
        const work = answer?.program.replace(/\s/g, '') ?? design?.wiring ?? interventions.toSorted().join('\n')
        const key = `${challenge}\n${work}`
        const group = groups.get(key) ?? { challenge, members: new Set() }
        group.members.add(student)
        groups.set(key, group)
      }
  return [...groups.values()].flatMap(({ challenge, members }) => {
    const people = new Set([...members].map(personOf))
    return people.size > 1 ? [{ challenge, rows: [...members].map(({ row }) => row) }] : []
  })
}
