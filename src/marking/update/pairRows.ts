// Finds each row of a class again in a newer file, by its content. Its position says nothing, since a sheet may be sorted.
import { listUnread } from '../hashAnswer.ts'
import { type Identity, isAddress, isFullNumber, listByKey, readIdentities } from '../identity.ts'
import { areToldApart } from '../people.ts'
import { isSameName } from '../reading/names.ts'
import type { Submission, Submissions } from '../reading/submission.ts'

export interface Pair {
  readonly former: Submission
  readonly newer: Submission
}

/** Each row is in exactly one of the first five lists. */
export interface Pairing {
  readonly unchanged: readonly Pair[]
  /** The same name and identifiers, with other answers. */
  readonly edited: readonly Pair[]
  /** The same answers, with a corrected name or identifier. */
  readonly corrected: readonly Pair[]
  readonly removed: readonly Submission[]
  readonly added: readonly Submission[]
  /** A removed and an added row that no others share their answers with. Only the teacher can say if they are one. */
  readonly possible: readonly Pair[]
}

type Rows = Pick<Submissions, 'submissions' | 'table'>

/** What is compared of a row. Each text is empty if the row has nothing of the kind. */
interface Row {
  readonly submission: Submission
  readonly identity: Identity
  readonly nameAndIds: string
  readonly answers: string
  readonly cells: string
}

/** Pairs some of the former and newer rows that have one key. */
type Match = (former: readonly Row[], newer: readonly Row[]) => (readonly [Row, Row])[]

export function pairRows(formerFile: Rows, newerFile: Rows): Pairing {
  const hasChosenIds = [formerFile, newerFile].every(({ submissions }) => submissions[0]?.chosenIds)
  const formerRows = new Set(describeRows(formerFile, hasChosenIds))
  const newerRows = new Set(describeRows(newerFile, hasChosenIds))

  /** Takes the rows that it pairs out of the two sets. A row without a key pairs with none. */
  function pairBy(keyOf: (row: Row) => string, match: Match): Pair[] {
    const group = (rows: Set<Row>) => listByKey([...rows], (row) => [keyOf(row)].filter(Boolean))
    const newerByKey = group(newerRows)
    const matches = [...group(formerRows)].flatMap(([key, rows]) => match(rows, newerByKey.get(key) ?? []))
    for (const [former, newer] of matches) {
      formerRows.delete(former)
      newerRows.delete(newer)
    }
    return matches.map(([former, newer]) => ({ former: former.submission, newer: newer.submission }))
  }

  // The other cells, such as a date or an identifier that is yet to be chosen, may tell two such rows apart.
  const identical = pairBy(({ nameAndIds, answers, cells }) => JSON.stringify([nameAndIds, answers, cells]), inOrder)
  const alike = pairBy(({ nameAndIds, answers }) => JSON.stringify([nameAndIds, answers]), inOrder)
  const edited = pairBy(({ nameAndIds }) => nameAndIds, ifAlone)
  const corrected = pairBy(({ answers }) => answers, ifOneStudent)
  const removed = [...formerRows].map(({ submission }) => submission)
  const added = [...newerRows].map(({ submission }) => submission)
  const possible = pairBy(({ answers }) => answers || 'none', ifAlone)
  return { unchanged: [...identical, ...alike], edited, corrected, removed, added, possible }
}

export function listPairs({ unchanged, edited, corrected }: Pairing): Pair[] {
  return [...unchanged, ...edited, ...corrected]
}

export function hasAnswer(submission: Submission): boolean {
  return answersOf(submission) !== ''
}

const inOrder: Match = (former, newer) =>
  former.flatMap((row, index) => (newer[index] ? [[row, newer[index]] as const] : []))

const ifAlone: Match = (former, newer) => (former.length === 1 && newer.length === 1 ? inOrder(former, newer) : [])

/** Many students hand in the same link, so two rows pair only if they are each other's one candidate. */
const ifOneStudent: Match = (former, newer) =>
  former.flatMap((row) => {
    const candidates = newer.filter((other) => mayBeOneStudent(row.identity, other.identity))
    const [first] = candidates
    return first
      ? ifAlone(
          former.filter((other) => mayBeOneStudent(other.identity, first.identity)),
          candidates,
        )
      : []
  })

function mayBeOneStudent(a: Identity, b: Identity): boolean {
  const idsOf = ({ identifiers, chosen }: Identity) => [...identifiers, ...(chosen?.values ?? [])]
  const others = idsOf(b)
  if (idsOf(a).some((value) => others.includes(value) && (isAddress(value) || isFullNumber(value)))) return true
  return a.name !== '' && b.name !== '' && isSameName(a.words, b.words) && !areToldApart(a, b)
}

function describeRows({ submissions, table }: Rows, hasChosenIds: boolean): Row[] {
  const submissionsByRow = new Map(submissions.map((submission) => [submission.row, submission]))
  const cellsByRow = new Map(table?.rows.map(({ row, cells }) => [row, cells]))
  return readIdentities(submissions).flatMap((identity) => {
    const submission = submissionsByRow.get(identity.row)
    if (!submission) return []
    const { name, identifiers, chosenIds = [] } = submission
    return {
      submission,
      identity,
      nameAndIds: toKey([name, ...identifiers, ...(hasChosenIds ? chosenIds : [])]),
      answers: answersOf(submission),
      cells: toKey(cellsByRow.get(identity.row) ?? []),
    }
  })
}

function answersOf(submission: Submission): string {
  const links = submission.links.map(({ id, params }) => JSON.stringify([id, params]))
  return toKey([...links, submission.explanation, ...listUnread(submission)])
}

/** Ignores blanks and the order, because columns come, go and move. */
function toKey(values: readonly string[]): string {
  return values.filter(Boolean).toSorted().join('\0')
}
