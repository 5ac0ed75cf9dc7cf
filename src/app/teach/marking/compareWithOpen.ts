// Lets an update use the marks of the open class, on which the teacher can go on working meanwhile.
import { InputError } from '../../../marking/inputError.ts'
import type { MarkingWork } from '../../../marking/markingFile.ts'
import type { Marker } from '../../../marking/update/markLinks.ts'
import { markInWorkers } from './markInWorkers.ts'
import { useMarking } from './markingStore.ts'
import { MARKING_FAILED } from './texts.ts'

/** Resolves to null if the open class is no longer read as in `work`. */
export async function compareWithOpen<Result>(
  work: MarkingWork,
  signal: AbortSignal,
  compare: (marker: Marker) => Promise<Result>,
): Promise<Result | null> {
  signal.throwIfAborted()
  useMarking.setState({ isComparing: true })
  // The hashes of an older marking are converted against its own answers, as its rows are marked.
  await waitUntilMarked()
  if (!isOpen(work)) return null
  const { marks, knownGrades } = useMarking.getState()
  if (!marks) throw new InputError(MARKING_FAILED)
  const options = { assigned: work.assigned?.length ? work.assigned : null, knownGrades, signal, onPhase: () => {} }
  const result = await compare({
    students: marks.students,
    mark: async (rows) => (await markInWorkers(rows, options)).students,
  })
  return isOpen(work) ? result : null
}

function isOpen({ source, choice, assigned }: MarkingWork): boolean {
  const now = useMarking.getState()
  return now.source === source && now.choice === choice && String(now.assigned) === String(assigned)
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
