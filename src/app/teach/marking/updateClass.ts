// Updates the open class with a newer table, list or folder, and asks first if that could lose anything.
import { InputError } from '../../../marking/inputError.ts'
import type { ClassSource } from '../../../marking/reading/classSource.ts'
import type { Submission } from '../../../marking/reading/submission.ts'
import {
  applyUpdate,
  type ClassUpdate,
  listLosses,
  needsConsent,
  prepareUpdate,
} from '../../../marking/update/classUpdate.ts'
import { markInWorkers } from './markInWorkers.ts'
import { readAgain, useMarking } from './markingStore.ts'
import { forgetReplay } from './replay.ts'
import { MARKING_FAILED } from './texts.ts'

/** Returns the action that does it. Rejects with an InputError if the source cannot be read, or is another class. */
export async function prepareToUpdate(
  newer: ClassSource,
  signal: AbortSignal,
  openAsOtherClass: () => void,
): Promise<() => void> {
  signal.throwIfAborted()
  const { source, knownGrades, ...work } = useMarking.getState()
  if (!source) return () => {}
  useMarking.setState({ isComparing: true })
  const update = await prepareUpdate({ ...work, source }, newer, (submissions, assigned) =>
    markInWorkers(submissions, { assigned, knownGrades, signal, onPhase: () => {} }),
  )

  // The hashes of an older marking are converted against its own answers, as its rows are marked.
  await waitUntilMarked()
  const now = useMarking.getState()
  if (now.source !== source || now.choice !== work.choice || String(now.assigned) !== String(work.assigned))
    return prepareToUpdate(newer, signal, openAsOtherClass)
  if (!now.marks) throw new InputError(MARKING_FAILED)
  return () => {
    const losses = listLosses(update, useMarking.getState().adjustments)
    if (needsConsent(update, losses)) useMarking.setState({ updateQuestion: { update, losses, openAsOtherClass } })
    else confirmUpdate(update, [])
  }
}

/** `moved` are the removed rows whose entries go to their partners. */
export function confirmUpdate(update: ClassUpdate, moved: readonly Submission[]): void {
  const { source, choice, file, newSheets } = update
  const { adjustments, counts } = applyUpdate(update, useMarking.getState().adjustments, moved)
  const updateResult = { ...counts, newSheets }
  forgetReplay()
  void readAgain({ source, choice, file, adjustments, updateResult, updateQuestion: null, isUnsaved: true })
}

function waitUntilMarked(): Promise<void> {
  return new Promise((resolve) => {
    if (useMarking.getState().phase === null) return resolve()
    const unsubscribe = useMarking.subscribe(({ phase }) => {
      if (phase !== null) return
      unsubscribe()
      resolve()
    })
  })
}
