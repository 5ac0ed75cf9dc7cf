// The class that is being marked. It is personal data, so the browser never stores it: it lives in this store, and in a
// file if the teacher saves one.
import { create } from 'zustand'
import { type Adjustment, type Adjustments, type Entries, enter } from '../../../marking/adjustment.ts'
import { hasUnjudgedAnswer } from '../../../marking/doubts.ts'
import { applyConversions } from '../../../marking/formerHashes.ts'
import { hasTimedOut } from '../../../marking/gradeAll.ts'
import { InputError } from '../../../marking/inputError.ts'
import type { Item } from '../../../marking/items.ts'
import { type MarkingWork, writeMarkingFile } from '../../../marking/markingFile.ts'
import type { Marks } from '../../../marking/marks.ts'
import { DEFAULT_POINTS, EXPLANATION, type Points, parsePoints } from '../../../marking/points.ts'
import type { ClassFile, FileChoice } from '../../../marking/reading/classFile.ts'
import type { ClassSource } from '../../../marking/reading/classSource.ts'
import type { Student } from '../../../marking/student.ts'
import { changeAdjustment, enterForStudent } from '../../../marking/studentAdjustment.ts'
import type { ClassUpdate, RowCounts } from '../../../marking/update/classUpdate.ts'
import type { Losses } from '../../../marking/update/losses.ts'
import type { Pair } from '../../../marking/update/pairRows.ts'
import type { Grade } from '../../../runs/grading/gradeResult.ts'
import { browser } from '../../../session/navigation/browser.ts'
import { MARKING_LINK } from '../../../session/navigation/router.ts'
import { warnOfUnsavedWork } from '../../../session/persistence/storedValue.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import { askBeforeUpdate } from '../../ui/offline/offlineCopy.ts'
import type { Phase } from './markInWorkers.ts'
import { type Attempts, type MarkedClass, markWork, NO_ATTEMPTS, type Resumption } from './markWork.ts'
import { forgetReplay } from './replay.ts'
import { MARKING_FAILED } from './texts.ts'

/** An update that the teacher must agree to. */
export interface UpdateQuestion {
  readonly update: ClassUpdate
  readonly losses: Losses
  /** `moves` are the removed rows that the teacher has paired with new ones. */
  confirm(moves: readonly Pair[]): void
  openAsOtherClass(): void
}

interface MarkingState extends Omit<MarkingWork, 'source'> {
  readonly source: ClassSource | null
  readonly knownGrades: Map<string, Grade>
  /** True if the teacher has made a decision since the marking was opened or saved. */
  readonly isUnsaved: boolean
  /** What the teacher asked to do, while they confirm that it may discard the unsaved marking. */
  readonly pendingAction: (() => void) | null
  /** True while a newer file is compared with the open one. */
  readonly isComparing: boolean
  readonly updateQuestion: UpdateQuestion | null
  /** What the latest update did. */
  readonly updateResult: (RowCounts & Pick<ClassUpdate, 'newSheets'>) | null
  readonly file: ClassFile | null
  /** Until `phase` is null, these hold only the rows that are ready. */
  readonly marks: Marks | null
  readonly attempts: Attempts
  readonly items: ReadonlyMap<string, Item>
  readonly phase: Phase | null
  readonly error: LocalizedText | null
}

function createEmptyState(): MarkingState {
  return {
    source: null,
    choice: {},
    assigned: [],
    typedPoints: {},
    missingAsZero: false,
    adjustments: {},
    knownGrades: new Map(),
    isUnsaved: false,
    pendingAction: null,
    isComparing: false,
    updateQuestion: null,
    updateResult: null,
    file: null,
    marks: null,
    attempts: NO_ATTEMPTS,
    items: new Map(),
    phase: null,
    error: null,
  }
}

export const useMarking = create<MarkingState>()(createEmptyState)

// The store outlives the marking page, so going to another screen loses nothing. Only leaving the app does.
warnOfUnsavedWork(() => useMarking.getState().isUnsaved)

// An update reloads the page, and an iPad never shows the browser's own prompt.
askBeforeUpdate((update) => {
  if (!useMarking.getState().isUnsaved) return update()
  if (browser.hash() !== MARKING_LINK) location.assign(MARKING_LINK)
  useMarking.setState({
    pendingAction() {
      useMarking.setState({ isUnsaved: false, pendingAction: null })
      update()
    },
  })
})

let currentTask = new AbortController()

/** Cancels the work in progress, and returns the signal for the next task. */
function startTask(): AbortSignal {
  currentTask.abort()
  currentTask = new AbortController()
  return currentTask.signal
}

/** Replaces the open class, or closes it if `work` is null. The teacher is asked first if that would lose marking. */
export function replaceWork(work: MarkingWork | null): void {
  function replace(): void {
    forgetReplay()
    void markAgain({ ...createEmptyState(), ...work })
  }

  if (useMarking.getState().isUnsaved) useMarking.setState({ pendingAction: replace })
  else replace()
}

export function saveMarking(fileName: string): void {
  const { source, ...work } = useMarking.getState()
  if (!source) return
  saveFile(fileName, new Blob([writeMarkingFile({ ...work, source })], { type: 'application/json' }))
  useMarking.setState({ isUnsaved: false })
}

export function chooseInFile(choice: FileChoice): void {
  useMarking.setState({ isUnsaved: true, updateResult: null })
  void readAgain({ choice })
}

/** Marks the class after a change that can give other answers. */
export function readAgain(change: Partial<MarkingState>): Promise<void> {
  return markAgain({ ...change, marks: null, attempts: NO_ATTEMPTS })
}

export function declareNoAttachments(noAttachments: boolean): void {
  const choice = { ...useMarking.getState().choice, noAttachments }
  void markAgain({ choice, missingAsZero: noAttachments, isUnsaved: true })
}

export function countMissingAsZero(missingAsZero: boolean): void {
  useMarking.setState({ missingAsZero, isUnsaved: true })
}

export function assignItems(assigned: readonly string[], added?: Item): void {
  const { items } = useMarking.getState()
  void markAgain({ assigned, items: added ? new Map(items).set(added.id, added) : items, isUnsaved: true })
}

/** Marks again the rows with an answer that was not judged. The other rows and the teacher's entries stay. */
export function checkUnjudgedAgain(): void {
  const { knownGrades, file, marks } = useMarking.getState()
  if (!file || !marks) return
  const finished = [...knownGrades].filter(([, grade]) => !hasTimedOut(grade))
  const kept = marks.students.filter((student) => !hasUnjudgedAnswer(student))
  void markAgain({ knownGrades: new Map(finished) }, { file, kept })
}

export function setPoints(part: string, text: string): void {
  useMarking.setState(({ typedPoints }) => ({ typedPoints: { ...typedPoints, [part]: text }, isUnsaved: true }))
}

/** Merges the entries into what the teacher has entered for this student. */
export function adjust(student: Student, entries: Entries): void {
  const { marks, typedPoints, adjustments } = useMarking.getState()
  const points = marks && pointsOf(marks.challenges, typedPoints)
  if (points)
    useMarking.setState({ adjustments: enterForStudent(student, adjustments, entries, points), isUnsaved: true })
}

export function updateAdjustment(student: Student, change: (adjustment: Adjustment, row: Student) => Adjustment): void {
  useMarking.setState(({ adjustments }) => ({
    adjustments: changeAdjustment(student, adjustments, change),
    isUnsaved: true,
  }))
}

/** Bases the entries of a version 1 file on the answers and the weights that were saved with them. */
function addMissingBases(students: readonly Student[], typedPoints: MarkingWork['typedPoints']): Adjustments {
  const { adjustments } = useMarking.getState()
  const entries = Object.entries(adjustments).map(([key, adjustment]) => {
    const student = !adjustment.bases && students.find(({ keys }) => keys.includes(key))
    const points = pointsOf(Object.keys(adjustment.points), typedPoints)
    return [key, student && points ? enter(adjustment, adjustment, student, points) : adjustment]
  })
  return Object.fromEntries(entries)
}

export function typedPointsOf(part: string, typedPoints: MarkingWork['typedPoints']): string {
  return typedPoints[part] ?? String(part === EXPLANATION ? 0 : DEFAULT_POINTS)
}

/** Returns null if one of the typed values is not a number. The explanation is a part only if it is worth points. */
export function pointsOf(items: readonly string[], typedPoints: MarkingWork['typedPoints']): Points | null {
  const points = new Map<string, number>()
  for (const part of [...items, EXPLANATION]) {
    const value = parsePoints(typedPointsOf(part, typedPoints))
    if (value === null) return null
    if (part !== EXPLANATION || value > 0) points.set(part, value)
  }
  return points
}

export function describeError(error: unknown): LocalizedText {
  return error instanceof InputError ? error.text : MARKING_FAILED
}

/** Applies the change, then reads and marks the class. Each row is shown as soon as it is ready. */
export async function markAgain(change: Partial<MarkingState> = {}, resumption?: Resumption): Promise<void> {
  const signal = startTask()
  const update = (next: Partial<MarkingState>) => !signal.aborted && useMarking.setState(next)
  const { source, marks, knownGrades, attempts, ...work } = { ...useMarking.getState(), ...change }
  const remaining = marks && {
    ...marks,
    challenges: work.assigned ?? [],
    students: resumption?.kept ?? [],
    identical: [],
  }
  update({ ...change, marks: remaining, phase: source && 'reading', error: null })
  if (!source) return

  const toState = ({ conversions, ...marked }: MarkedClass) => ({
    ...reuseLists(marked),
    adjustments: applyConversions(addMissingBases(marked.marks.students, work.typedPoints), conversions),
  })
  try {
    const marked = await markWork(
      { ...work, source },
      {
        knownGrades,
        signal,
        resumption,
        attempts,
        onPhase: (phase) => update({ phase }),
        onPartial: (partial) => update(toState(partial)),
      },
    )
    update({ ...toState(marked), assigned: marked.marks.challenges, phase: null })
  } catch (error) {
    update({ marks: null, phase: null, error: describeError(error) })
  }
}

/** Keeps the store's lists of items if they are equal, so that a new row does not render all the others again. */
function reuseLists({ marks, items, ...rest }: Omit<MarkedClass, 'conversions'>): Omit<MarkedClass, 'conversions'> {
  const shown = useMarking.getState()
  const challenges =
    shown.marks?.challenges.join() === marks.challenges.join() ? shown.marks.challenges : marks.challenges
  const hasNewItem = [...items.keys()].some((id) => !shown.items.has(id))
  return {
    ...rest,
    marks: { ...marks, challenges },
    items: hasNewItem ? new Map([...shown.items, ...items]) : shown.items,
  }
}
