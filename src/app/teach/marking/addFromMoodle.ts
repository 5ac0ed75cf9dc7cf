// Adds Moodle's worksheet or archive to the open class, or replaces the one that it has. Moodle numbers its participants,
// so nothing has to be asked.
import { InputError } from '../../../marking/inputError.ts'
import { toUploadDate } from '../../../marking/moodleDate.ts'
import type { ClassFile } from '../../../marking/reading/classFile.ts'
import { type ClassSource, isFromMoodle, readClass } from '../../../marking/reading/classSource.ts'
import type { Submission } from '../../../marking/reading/submission.ts'
import * as texts from '../../../marking/texts.ts'
import { prepareMoodleUpdate } from '../../../marking/update/moodleUpdate.ts'
import type { Action } from './attempt.ts'
import { compareWithOpen } from './compareWithOpen.ts'
import { readAgain, useMarking } from './markingStore.ts'

/** Returns the action that does it. Rejects with an InputError if the files do not belong together. */
export async function prepareToAddFromMoodle(added: ClassSource, signal: AbortSignal): Promise<Action> {
  signal.throwIfAborted()
  const open = useMarking.getState()
  if (!open.source) return () => {}
  const source = { ...open.source, ...added }
  if (!source.table) throw new InputError(texts.notAWorksheet)
  const sheet = !added.table && open.file?.sheet ? { sheet: open.file.sheet } : {}
  const file = await readClass(source, sheet)
  if (source.folder && !added.folder) requireSameSubmissions(file, open.file)
  if (!source.folder) requireSameAssignment(file, open.file)
  const choice = source.folder ? sheet : { noAttachments: open.choice.noAttachments ?? false }
  if (Object.keys(useMarking.getState().adjustments).length === 0) return () => void readAgain({ source, choice })

  const work = { ...open, source: open.source }
  const carry = await compareWithOpen(work, signal, (marker) => prepareMoodleUpdate(work, { source, choice }, marker))
  if (!carry) return prepareToAddFromMoodle(added, signal)
  return () =>
    void readAgain({ source, choice, adjustments: carry(useMarking.getState().adjustments), isUnsaved: true })
}

/** Moodle gives a student another participant number in each assignment. */
function requireSameAssignment(newer: ClassFile, older: ClassFile | null): void {
  if (!isFromMoodle({}, newer)) throw new InputError(texts.notAWorksheet)
  const isKnown = newer.submissions.some(({ keys, name }) =>
    older?.submissions.some((other) => other.keys[0] === keys[0] && other.name === name),
  )
  if (!isKnown) throw new InputError(texts.otherWorksheet)
}

/** The open archive may have the former work of a student who has submitted since. */
function requireSameSubmissions(newer: ClassFile, older: ClassFile | null): void {
  // Each language writes the same date differently.
  const dateOf = ({ submittedAt = '' }: Submission) => toUploadDate(submittedAt)
  const formerDates = new Map(older?.submissions.map((row) => [row.keys[0], dateOf(row)]))
  const changed = newer.submissions.filter((row) => {
    const [former, date] = [formerDates.get(row.keys[0]), dateOf(row)]
    return former && date && former !== date
  })
  if (changed.length > 0) throw new InputError(texts.submittedSince(changed.map(({ name }) => name)))
}
