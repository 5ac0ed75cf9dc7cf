// Updates a marking as the page does, for a teacher who agrees to everything.
import type { MarkingWork } from '../../src/marking/markingFile.ts'
import { type ClassSource, isFromMoodle, readClass } from '../../src/marking/reading/classSource.ts'
import { countRows, prepareToCarry, prepareUpdate } from '../../src/marking/update/classUpdate.ts'
import { listLosses, needsConsent, type RemovedRow } from '../../src/marking/update/losses.ts'
import type { Marker } from '../../src/marking/update/markLinks.ts'
import { prepareMoodleUpdate } from '../../src/marking/update/moodleUpdate.ts'
import { markSource, markSubmissions } from './markSource.ts'

/** `targetOf` gives the number of the new row to which the teacher moves a removed row's entries. */
export async function updateWork(
  work: MarkingWork,
  source: ClassSource,
  targetOf: (removed: RemovedRow, index: number) => number | undefined = () => undefined,
) {
  const prepared = await prepareUpdate(work, source)
  const losses = listLosses(prepared, work.adjustments)
  const moves = losses.removed.flatMap((removed, index) => {
    const target = removed.candidates.find(({ submission }) => submission.row === targetOf(removed, index))
    return target && removed.entries !== 'none' ? { former: removed.submission, newer: target.submission } : []
  })
  const carry = await prepareToCarry(prepared, moves, await createMarker(work))
  const updated = { ...work, source, choice: prepared.choice, adjustments: carry(work.adjustments) }
  const counts = countRows(prepared, moves)
  return { ...prepared, ...losses, work: updated, moves, counts, isAsked: needsConsent(prepared, losses) }
}

export async function addFromMoodle(work: MarkingWork, added: ClassSource): Promise<MarkingWork> {
  const updated = { ...work, source: { ...work.source, ...added } }
  const carry = await prepareMoodleUpdate(work, updated, await createMarker(work))
  return { ...updated, adjustments: carry(work.adjustments) }
}

export async function isMoodleWork({ source, choice }: MarkingWork): Promise<boolean> {
  return isFromMoodle(source, await readClass(source, choice))
}

async function createMarker({ source, choice, assigned }: MarkingWork): Promise<Marker> {
  return {
    students: await markSource(source, choice, assigned),
    mark: async (rows) => (await markSubmissions(rows, assigned)).students,
  }
}
