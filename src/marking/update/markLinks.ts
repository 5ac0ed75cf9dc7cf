// Only marking tells which part a link answers. An update marks the links that the open class does not have.
import type { MarkedRow } from '../hashAnswer.ts'
import type { LinkResult } from '../linkResult.ts'
import type { Submission } from '../reading/submission.ts'
import type { Student } from '../student.ts'

export interface Marker {
  /** The rows of the open class. */
  readonly students: readonly Student[]
  /** Marks rows of one file, for the same assignment. */
  mark(rows: readonly Submission[]): Promise<readonly Student[]>
}

/** Takes the rows of the open class, and those of each other file. Returns a function that accepts any of them. */
export async function markLinks(
  open: readonly Submission[],
  files: readonly (readonly Submission[])[],
  { students, mark }: Marker,
): Promise<(row: Submission) => MarkedRow> {
  const keys = new Map([open, ...files].flat().map((row) => [row, JSON.stringify([row.links, row.hashes])]))
  const results = new Map<string | undefined, readonly LinkResult[]>()

  function record(rows: readonly Submission[], marked: readonly Student[]): void {
    const linksByRow = new Map(marked.map(({ row, links }) => [row, links]))
    for (const row of rows) results.set(keys.get(row), linksByRow.get(row.row) ?? [])
  }

  record(open, students)
  for (const rows of files) {
    const unknown = rows.filter((row) => !results.has(keys.get(row)))
    if (unknown.length > 0) record(unknown, await mark(unknown))
  }
  return (row) => ({ ...row, links: results.get(keys.get(row)) ?? [] })
}
