// Describes each row of two tables, lists or folders by its own cells, and not by what we read in them.
import type { ClassFile } from '../reading/classFile.ts'
import type { Column } from '../reading/columns.ts'
import { keyOfName } from '../reading/names.ts'
import type { Submission } from '../reading/submission.ts'
import { createFileKey, describeHandedIn, type HandedIn, toKey } from './handedIn.ts'
import { type ComparedColumns, listAnswerColumns, matchColumns } from './matchColumns.ts'
import { createNormalize } from './spelling.ts'

export type Rows = Pick<ClassFile, 'submissions' | 'table' | 'columns'>

export interface RowContent extends HandedIn {
  /** The same in two rows whose cells are equal, as far as both files have them. */
  readonly cells: string
  /** The same without the name. */
  readonly rest: string
  /** The same in two rows of one file that nothing tells apart. */
  readonly all: string
}

export function describeRows(former: Rows, newer: Rows): ReadonlyMap<Submission, RowContent> {
  const files = [former, newer]
  const normalize = createNormalize(files.map(listTexts))
  const keyOfFile = createFileKey(
    files.flatMap(({ submissions }) => submissions.flatMap(({ raw }) => raw?.files ?? [])),
  )
  const compared = former.table && newer.table ? matchColumns(former.table, newer.table) : []
  const nameIndexes = listNameColumns(former).map(({ index }) => index)
  const isName = compared[0]?.shared.map(({ index }) => nameIndexes.includes(index)) ?? []
  // A name may have been split into two columns.
  const sharesNames = isName.filter(Boolean).length === nameIndexes.length

  function describeInTable(row: Submission, cells: readonly string[], columns: ComparedColumns): RowContent {
    const cellOf = ({ index }: Column) => cells[index] ?? ''
    const filled = (list: readonly Column[]) => list.map(cellOf).filter((cell) => cell.trim() !== '')
    const texts = row.raw?.texts ?? [...columns.answers.map(cellOf), ...filled(columns.ownAnswers)]
    const shared = columns.shared.map(cellOf).map(normalize)
    const rest = toKey([...shared.filter((_, index) => !isName[index]), ...filled(columns.renamed).map(normalize)])
    const name = sharesNames ? toKey(shared.filter((_, index) => isName[index])) : keyOfName(row.name)
    const handedIn = describeHandedIn({ texts, links: [], unread: [] }, normalize)
    return { ...handedIn, cells: toKey([name, rest]), rest, all: toKey(cells.map(normalize)) }
  }

  function describeWhole(row: Submission, cells: readonly string[], answers: readonly Column[]): RowContent {
    const { texts, files: own = [] } = row.raw ?? { texts: answers.map(({ index }) => cells[index] ?? '') }
    const pieces = { texts: [texts.join('\n')], links: row.links, unread: own.map(keyOfFile) }
    const handedIn = describeHandedIn(pieces, normalize)
    const key = toKey([normalize(row.name), handedIn.work])
    // An older marking knows too little of its files for them to tell two rows apart.
    const rest = describeHandedIn({ ...pieces, unread: [] }, normalize).work
    return { ...handedIn, cells: key, rest, all: toKey([key, ...cells]) }
  }

  const entries = files.flatMap(({ submissions, table }, side) => {
    const cellsByRow = new Map(table?.rows.map(({ row, cells }) => [row, cells]))
    const columns = compared[side]
    const answers = table && !columns ? listAnswerColumns(table) : []
    return submissions.map((row) => {
      const cells = cellsByRow.get(row.row) ?? []
      return [row, columns ? describeInTable(row, cells, columns) : describeWhole(row, cells, answers)] as const
    })
  })
  return new Map(entries)
}

function listTexts({ table, submissions }: Rows): string[] {
  return (
    table?.rows.flatMap(({ cells }) => cells) ?? submissions.flatMap(({ name, raw }) => [name, ...(raw?.texts ?? [])])
  )
}

/** Without a column of names, the identifier stands for the name. */
function listNameColumns({ columns }: Rows): readonly Column[] {
  return columns?.id && columns.names.length === 0 ? [columns.id] : (columns?.names ?? [])
}
