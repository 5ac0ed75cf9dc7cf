// Carries the teacher's entries over to a class in which one of Moodle's downloads is added or replaced. Moodle numbers its
// participants, so rows pair by their keys, and the entries of a student who is no longer listed stay stored.
import { type Adjustment, NO_ADJUSTMENT, OUTDATED, storedAdjustmentOf } from '../adjustment.ts'
import { wordsFor } from '../hashAnswer.ts'
import type { MarkingWork } from '../markingFile.ts'
import { toUploadDate } from '../moodleDate.ts'
import { EXPLANATION } from '../points.ts'
import type { ClassFile } from '../reading/classFile.ts'
import { readClass } from '../reading/classSource.ts'
import { explanationOf } from '../reading/explanation.ts'
import { isOnlineText, wordsOf } from '../reading/headings.ts'
import type { StudentFile } from '../reading/studentFolders.ts'
import type { RawWork, Submission } from '../reading/submission.ts'
import type { CarryEntries } from './classUpdate.ts'
import { createFileKey, describeHandedIn, type HandedIn, lacksChecksum, listAddresses } from './handedIn.ts'
import { type Marker, markLinks } from './markLinks.ts'
import { outdateEntries } from './outdateEntries.ts'
import { createNormalize } from './spelling.ts'

type Downloads = Pick<MarkingWork, 'source' | 'choice'>

/** A row, with the work in its folder or else in the worksheet. */
interface Side extends RawWork {
  readonly row: Submission
  /** When it was submitted, or '' if no worksheet says so. */
  readonly date: string
  /** True if the student may have attached files that we do not have. */
  readonly hidesFiles: boolean
}

export async function prepareMoodleUpdate(work: MarkingWork, newer: Downloads, marker: Marker): Promise<CarryEntries> {
  const read = ({ source, choice }: Downloads) =>
    readClass(source, choice, work.assigned?.length ? work.assigned : null)
  const [formerFile, newerFile] = [await read(work), await read(newer)]
  const markedOf = await markLinks(formerFile.submissions, [newerFile.submissions], marker)
  const formerSides = new Map(listSides(formerFile, work).map((side) => [side.row.keys[0], side]))

  /** Whether the files are known to be the same, even if a marking of version 6 or older lacks their sizes. */
  function hasSameFiles(former: Side, side: Side, { bases = {} }: Adjustment): boolean {
    if (newer.source.folder === work.source.folder) return true
    // The open worksheet says nothing about a newer archive.
    if (newer.source.table === work.source.table || side.date === '' || side.date !== former.date) return false
    return Object.values(bases).every(({ submittedAt }) => toUploadDate(submittedAt) === side.date)
  }

  return (adjustments) => {
    const carried = listSides(newerFile, newer).flatMap((side) => {
      const { row } = side
      const [key = ''] = row.keys
      const former = row.keys.map((other) => formerSides.get(other)).find(Boolean)
      const formerEntries = former && storedAdjustmentOf(former.row, adjustments)
      const stored = row.keys.some((other) => other in adjustments)
        ? storedAdjustmentOf(row, adjustments)
        : formerEntries
      if (!stored || stored === NO_ADJUSTMENT) return []
      // The work for which these entries were made is no longer there to compare.
      if (!former || stored !== formerEntries) return [[key, outdateAll(stored)]]
      const [before, after] = describeSides(former, side, hasSameFiles(former, side, stored))
      const rowOf = (one: Submission) => ({ ...(one === row ? after : before), joined: [one] })
      const comparison = { formerRows: new Map([[row, former.row]]), rowOf, markedOf }
      return Object.entries(outdateEntries([row], comparison, { [key]: stored }))
    })
    return { ...adjustments, ...Object.fromEntries(carried) }
  }
}

function outdateAll(adjustment: Adjustment): Adjustment {
  if (!adjustment.bases) return adjustment
  const bases = Object.entries(adjustment.bases).map(([id, basis]) => [id, { ...basis, answer: OUTDATED }])
  return { ...adjustment, bases: Object.fromEntries(bases) }
}

function listSides({ submissions, table, columns }: ClassFile, { source, choice }: Downloads): Side[] {
  const cellsByRow = new Map(table?.rows.map(({ row, cells }) => [row, cells]))
  const read = [...(columns?.links ?? []), ...(columns?.explanations ?? [])].map(({ index }) => index)
  const answers = table?.columns.filter(({ index, heading }) => read.includes(index) || isOnlineText(wordsOf(heading)))
  return submissions.map((row) => ({
    ...(row.raw ?? { texts: answers?.map(({ index }) => cellsByRow.get(row.row)?.[index] ?? '') ?? [], files: [] }),
    row,
    date: toUploadDate(row.submittedAt ?? ''),
    hidesFiles: !source.folder && !choice.noAttachments,
  }))
}

function describeSides(former: Side, newer: Side, hasSameFiles: boolean): readonly [HandedIn, HandedIn] {
  const sides = [former, newer]
  const files = sides.flatMap((side) => side.files)
  const isUnsized = files.some(({ bytes, size }) => !bytes && size === undefined)
  const keyOfFile = isUnsized && hasSameFiles ? ({ name }: StudentFile) => name : createFileKey(files)
  const normalize = createNormalize(sides.map(({ texts }) => texts))
  // Moodle's two downloads space and punctuate the same text differently.
  const isMixed = Boolean(former.row.raw) !== Boolean(newer.row.raw)
  // The date of submission stands for whatever cannot be compared in full.
  const isPartial =
    isMixed ||
    files.some(lacksChecksum) ||
    sides.some(({ texts, hidesFiles }) => hidesFiles || listAddresses(texts).length > 0)
  const isResubmitted = isPartial && former.date !== '' && newer.date !== '' && former.date !== newer.date

  function describe({ row: { links }, texts, files: own, date }: Side): HandedIn {
    const unread = [...own.map(keyOfFile), ...(isResubmitted ? [date] : [])]
    if (!isMixed) return describeHandedIn({ texts: [texts.join('\n')], links, unread }, normalize)
    const letters = wordsFor(explanationOf(texts), EXPLANATION)
    // The worksheet may join the next line to an address.
    const addresses = listAddresses(texts).length > 0 ? [letters] : []
    return describeHandedIn({ texts: [letters], links, unread: [...unread, ...addresses] }, normalize)
  }

  return [describe(former), describe(newer)]
}
