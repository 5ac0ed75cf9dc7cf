// The results of a class: every link verified, on all cores, and identical solutions grouped. `verify --json` prints this.
import { ENGINE } from '../../sim/run.ts'
import type { Io } from '../io.ts'
import { threadsFor } from '../threads.ts'
import type { Submission } from './submissions.ts'
import * as texts from './texts.ts'
import { type LinkResult, withoutRun } from './verifyLink.ts'

export interface Student extends Pick<Submission, 'row' | 'name' | 'id'> {
  readonly solved: readonly string[]
  /** At least one: where there is no link, a result says so. */
  readonly links: readonly LinkResult[]
}

/** Students who solved a challenge with the same interventions. */
interface Identical {
  readonly challenge: string
  readonly rows: readonly number[]
}

export interface Marks {
  readonly engine: string
  /** Those that were set, or else those that somebody solved. */
  readonly challenges: readonly string[]
  readonly students: readonly Student[]
  readonly identical: readonly Identical[]
}

export async function markClass(
  submissions: readonly Submission[],
  assigned: readonly string[] | null,
  io: Io,
): Promise<Marks> {
  const pool = threadsFor('verifyLink', submissions.flatMap(({ links }) => links).length, io.cores)
  let done = 0

  async function mark({ row, name, id, links, hashes, hasAddress }: Submission): Promise<Student> {
    // With fewer hashes than links, nobody knows which links they are of.
    const job = { assigned, hashes: hashes.length >= links.length ? hashes : [] }
    const results = await Promise.all(links.map((link) => pool.run({ ...job, link })))
    if (links.length === 0)
      results.push(hasAddress ? withoutRun('foreign', texts.notFaultline) : withoutRun('missing', texts.noLink))
    io.progress?.(`${++done}/${submissions.length}`)
    return { row, name, id, solved: solvedBy(results), links: results }
  }

  const students = await Promise.all(submissions.map(mark)).finally(pool.close)
  io.progress?.('')
  return { engine: ENGINE, challenges: assigned ?? solvedBy(students), students, identical: findIdentical(students) }
}

function solvedBy(results: readonly { readonly solved: readonly string[] }[]): string[] {
  return [...new Set(results.flatMap(({ solved }) => solved))].sort()
}

/** A challenge fixes the setup, so only interventions matter: notes, length and the order of lines disguise nothing. */
function findIdentical(students: readonly Student[]): Identical[] {
  const groups = new Map<string, { readonly challenge: string; readonly members: Set<Student> }>()
  for (const student of students)
    for (const { solved, interventions } of student.links)
      for (const challenge of solved) {
        const key = [challenge, ...interventions.toSorted()].join('\n')
        const group = groups.get(key) ?? { challenge, members: new Set() }
        group.members.add(student)
        groups.set(key, group)
      }
  return [...groups.values()].flatMap(({ challenge, members }) => {
    // Somebody who sent the form twice has copied from nobody.
    const people = new Set([...members].map(({ row, name, id }) => name + id || row))
    return people.size > 1 ? [{ challenge, rows: [...members].map(({ row }) => row) }] : []
  })
}
