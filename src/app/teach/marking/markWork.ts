// Reads and marks a class, and reports its rows as they become ready.
import type { Basis } from '../../../marking/adjustment.ts'
import { findConversions } from '../../../marking/formerHashes.ts'
import { type Item, loadItemsOf } from '../../../marking/items.ts'
import type { MarkingWork } from '../../../marking/markingFile.ts'
import type { Marks } from '../../../marking/marks.ts'
import type { ClassFile } from '../../../marking/reading/classFile.ts'
import { readClass } from '../../../marking/reading/classSource.ts'
import type { Student } from '../../../marking/student.ts'
import { ENGINE } from '../../../sim/run.ts'
import { markInWorkers, type WorkerOptions } from './markInWorkers.ts'

export interface Attempts {
  /** The number of students who attempted each item, whatever was assigned. */
  readonly counts: ReadonlyMap<string, number>
  /** True once the whole class has been marked without a list, which is how they are counted. */
  readonly isComplete: boolean
}

export const NO_ATTEMPTS: Attempts = { counts: new Map(), isComplete: false }

export interface MarkedClass {
  readonly file: ClassFile
  /** Its `challenges` are the assigned items. */
  readonly marks: Marks
  readonly attempts: Attempts
  readonly items: ReadonlyMap<string, Item>
  /** What becomes of the bases that an earlier version saved for these students. */
  readonly conversions: ReadonlyMap<Basis, Basis>
}

/** A class that is already read, and those of its students who need not be marked again. */
export interface Resumption {
  readonly file: ClassFile
  readonly kept: readonly Student[]
}

interface Options extends Pick<WorkerOptions, 'knownGrades' | 'signal' | 'onPhase'> {
  /** Those that earlier markings of the same answers found. */
  readonly attempts: Attempts
  readonly resumption: Resumption | undefined
  /** Gets the rows that are ready, and the attempts so far. It is not called once `markWork` has settled. */
  onPartial(partial: MarkedClass): void
}

export async function markWork(
  { source, choice, assigned, adjustments }: MarkingWork,
  { attempts, resumption, onPartial, ...options }: Options,
): Promise<MarkedClass> {
  let latestReport = 0
  /** A row of the first marking stays on screen until the second replaces it. */
  const shown = new Map<number, Student>()
  const conversions = new Map<Basis, Basis>()
  const converting = new Map<Student, Promise<void>>()

  async function convert(student: Student): Promise<void> {
    for (const [former, converted] of await findConversions(student, adjustments)) conversions.set(former, converted)
  }

  async function describe(file: ClassFile, marks: Omit<Marks, 'challenges'>): Promise<MarkedClass> {
    const found = attempts
    const items = await loadItemsOf([...found.counts.keys(), ...(assigned ?? [])].sort())
    for (const student of marks.students) if (!converting.has(student)) converting.set(student, convert(student))
    await Promise.all(converting.values())
    const challenges = assigned ?? [...items.keys()].filter((id) => found.counts.has(id))
    return { file, marks: { ...marks, challenges }, attempts: found, items, conversions }
  }

  /** With a null list, any item counts, and no program is matched with an exercise unless its name says so. */
  async function mark(list: readonly string[] | null, from?: Resumption): Promise<MarkedClass> {
    const { file, kept } = from ?? { file: await readClass(source, choice, list), kept: [] }
    const isShown = ({ doubts }: Student) =>
      list !== null || assigned?.length === 0 || !doubts.some((doubt) => doubt.needsAssignment)

    function report(finished: readonly Student[], counts: Attempts['counts']): void {
      const id = ++latestReport
      if (!attempts.isComplete) attempts = { counts: new Map([...attempts.counts, ...counts]), isComplete: false }
      for (const student of finished.filter(isShown)) shown.set(student.row, student)
      const students = file.submissions.flatMap(({ row }) => shown.get(row) ?? [])
      describe(file, { engine: ENGINE, students, identical: [] }).then(
        (partial) => id === latestReport && onPartial(partial),
        // The final list needs the same files, and reports the failure.
        () => {},
      )
    }

    report(kept, new Map())
    const marks = await markInWorkers(file.submissions, { ...options, assigned: list, kept, onRows: report })
    attempts = { ...attempts, isComplete: true }
    return describe(file, marks)
  }

  try {
    if (attempts.isComplete) return await mark(assigned?.length ? assigned : null, resumption)
    const survey = await mark(null)
    return survey.marks.challenges.length > 0 ? await mark(survey.marks.challenges) : survey
  } finally {
    latestReport += 1
  }
}
