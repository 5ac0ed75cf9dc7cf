import type { LocalizedText } from '../text/localizedText.ts'
import type { Submissions } from './reading/submission.ts'
import { COLUMN_ROLES, listColumns, readAsFolders, readAsFoldersWithWorksheet, readAsLines } from './texts.ts'

/** Says how the class was read. For a table, there is one line for each role that a column can have. */
export function describeColumns({ columns, submissions }: Submissions): LocalizedText[] {
  const hasFiles = submissions.some(({ files }) => files.length > 0)
  if (!columns) return [hasFiles ? readAsFolders : readAsLines]
  if (hasFiles) return [readAsFoldersWithWorksheet]
  const identifier = columns.chosenIds.length > 0 ? 'chosenIds' : 'id'
  return (['names', identifier, 'links', 'hashes', 'explanations', 'ignored'] as const).flatMap((role) => {
    const roleColumns = [columns[role] ?? []].flat()
    if (roleColumns.length === 0 && role !== 'names' && role !== 'links') return []
    const label = COLUMN_ROLES[role]
    const list = listColumns(roleColumns)
    return { en: `${label.en} ${list.en}`, fr: `${label.fr} ${list.fr}` }
  })
}
