// Joins Moodle's two downloads. Only the ZIP archive has everything that the students wrote, and only the grading
// worksheet has their statuses and can be uploaded again.

import type { ExtractedLink } from '../../runs/links/findLinks.ts'
import * as doubtTexts from '../doubtTexts.ts'
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'
import { isSameName, wordsIn } from './names.ts'
import { hasSubmitted } from './rowDoubts.ts'
import type { StudentFolder } from './studentFolders.ts'
import type { ClassTable, Doubt, Submission } from './submission.ts'
import { indexOfHeading, participantNumberOf } from './worksheet.ts'

export interface FolderSubmission {
  readonly folder: StudentFolder
  readonly submission: Submission
}

/** A folder that belongs to no row is listed after the rows, with a warning. */
export function joinWorksheet(
  rows: readonly Submission[],
  table: ClassTable,
  folders: readonly FolderSubmission[],
): { readonly submissions: readonly Submission[]; readonly warnings: readonly texts.Advice[] } {
  const matches = rows.map((row) => findFolder(row, table, folders))
  const unmatched = folders.filter((folder) => !matches.includes(folder)).map(({ submission }) => submission)
  if (unmatched.length === folders.length) throw new InputError(texts.differentAssignments)
  const lastRow = rows.at(-1)?.row ?? 0
  return {
    submissions: [
      ...rows.map((row, index) => joinRow(row, matches[index]?.submission, table)),
      ...unmatched.map((submission, index) => ({ ...submission, row: lastRow + index + 1 })),
    ],
    warnings: unmatched.length > 0 ? [texts.notInWorksheet(unmatched.map(({ name }) => name))] : [],
  }
}

/** A group's id can equal a student's participant number, so the name must agree too. */
function findFolder(
  { row, name, id }: Submission,
  { rows, columns }: ClassTable,
  folders: readonly FolderSubmission[],
): FolderSubmission | undefined {
  const cells = rows.find((candidate) => candidate.row === row)?.cells ?? []
  const number = participantNumberOf(cells, columns)
  const group = wordsIn(cells[indexOfHeading(columns, 'group')] ?? '').join(' ')
  // With anonymous submissions, the worksheet has no names and every folder is named "Participant".
  const ownName = name === id ? 'Participant' : name
  const groupFolders = folders.filter(({ folder }) => group !== '' && wordsIn(folder.name).join(' ') === group)
  return (
    folders.find(
      ({ folder }) => number !== '' && folder.number === number && isSameName(wordsIn(folder.name), wordsIn(ownName)),
    ) ?? (groupFolders.length === 1 ? groupFolders[0] : undefined)
  )
}

function joinRow(row: Submission, folder: Submission | undefined, table: ClassTable): Submission {
  if (!folder) {
    const hasWritten = row.links.length > 0 || row.explanation !== ''
    if (!hasWritten && !hasSubmitted(row, table)) return row
    const why = doubtTexts.notInZip
    const doubt: Doubt = hasWritten ? { when: 'unsolved', why, unread: 'folder' } : { when: 'missing', why }
    return { ...row, doubts: [...row.doubts, doubt] }
  }
  const { explanation, written, raw, links, hashes, hasAddress, files } = folder
  const isInFolder = (link: ExtractedLink) => links.some((other) => String(other.params) === String(link.params))
  const hasChanged = row.links.some((link) => link.hasEndMarker && !isInFolder(link))
  const doubts: Doubt[] = [
    // The other doubts are about what the worksheet may have lost, which the folder has.
    ...row.doubts.filter(({ when }) => when === 'always'),
    ...(hasChanged ? [{ when: 'always', why: doubtTexts.changedBetweenDownloads } as const] : []),
    ...folder.doubts,
  ]
  const work = { explanation, written, ...(raw && { raw }), links, hashes, hasAddress, files }
  return { ...row, ...work, keys: [...row.keys, ...folder.keys], doubts }
}
