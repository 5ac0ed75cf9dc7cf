// The text in the editor. It is saved on every change, follows the changes made in other tabs, and becomes the run's
// program after a pause in typing.
import { create } from 'zustand'
import { isTemplate } from '../../../exercises/template.ts'
import { PROGRAM_TOO_LONG } from '../../../runs/reading/exerciseDraft.ts'
import { onStorageChange, warnOfUnsavedWork } from '../../../session/persistence/storedValue.ts'
import { playhead, usePlayback } from '../../../session/playback/playback.ts'
import { approveProgram } from '../../../session/programs/approval.ts'
import {
  deleteVersions,
  isDraftSaved,
  isOwnProgram,
  readDraft,
  recordLastRun,
  saveDraft,
  switchToVersion,
} from '../../../session/programs/drafts.ts'
import { useSession } from '../../../session/store.ts'
import { PROGRAM_LENGTH_MAX } from '../../../sim/limits.ts'
import type { Run } from '../../../sim/run.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { persistStorage } from '../../ui/state/persistStorage.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'

interface AnswerState {
  /** The learner's draft for the open exercise, or null if they have none. */
  readonly draft: string | null
  /** Increases whenever the draft gets a text that was not written in this tab's editor. Undo cannot go back past that. */
  readonly revision: number
  /** The texts that were kept because two tabs changed the draft, or shared code displaced them. */
  readonly otherVersions: readonly string[]
  /** False if the run's program is not the draft, in which case the editor shows that program read-only. */
  readonly isOwn: boolean
  /** False if the browser refused to store the draft. */
  readonly isSaved: boolean
  /** The draft that was replaced as a whole, until the learner types again. */
  readonly replacedDraft: string | null
}

export const useAnswer = create<AnswerState>()(() => ({
  draft: null,
  revision: 0,
  otherVersions: [],
  isOwn: false,
  isSaved: true,
  replacedDraft: null,
}))

/** Returns the text that the editor shows. */
export function useShownProgram({ program = '' }: Run): string {
  return useAnswer(({ draft, isOwn }) => (isOwn && draft !== null ? draft : program))
}

const PAUSE_MS = 700
/** Code that does not parse is probably half typed, so its error is reported later. */
const PAUSE_AFTER_SYNTAX_ERROR_MS = 2000

let pauseTimer: ReturnType<typeof setTimeout> | undefined

/** The draft of each exercise as this tab last saw it. */
const shownDrafts = new Map<string, Pick<AnswerState, 'draft' | 'revision'>>()
const editedExercises = new Set<string>()

const openExerciseId = () => useSession.getState().run?.exercise

export function editDraft(text: string, hasSyntaxError = false): void {
  const id = openExerciseId()
  if (id === undefined || !saveText(id, text, false)) return
  if (isDraftSaved(id)) persistStorage()
  clearTimeout(pauseTimer)
  pauseTimer = setTimeout(runDraft, hasSyntaxError ? PAUSE_AFTER_SYNTAX_ERROR_MS : PAUSE_MS)
}

/** With `canUndo`, the learner's code can be restored until they type again. */
export function replaceDraft(text: string, { canUndo = true } = {}): void {
  const id = openExerciseId()
  if (id === undefined) return
  // This comes first, so that the blank page sees which draft a shared program replaces.
  useAnswer.setState({ isOwn: true })
  saveText(id, text, canUndo)
  recordLastRun(id, text)
  runDraft()
  if (useSession.getState().status === 'unapproved') approveAndPlay()
}

/**
 * Brings in code that the learner wrote for another exercise. It replaces an unedited template. Any other draft stays,
 * and the code is shown read-only until the learner chooses between the two.
 */
export function bringOwnCode(code: string, template: LocalizedText): void {
  // A draft that has not run yet would otherwise take the place of the code.
  runDraft()
  const { draft, replacedDraft } = useAnswer.getState()
  if (draft === null || isTemplate(draft, template)) return replaceDraft(code, { canUndo: replacedDraft !== null })
  if (code.length > PROGRAM_LENGTH_MAX) return useSession.getState().showToast(PROGRAM_TOO_LONG)
  approveProgram(code)
  useSession.getState().setProgram(code)
}

export function showOtherVersion(version: string): void {
  const id = openExerciseId()
  if (id !== undefined) switchToVersion(id, version)
  runDraft()
}

/** Deletes the versions that this tab knows of, but not one that has just been added. */
export function deleteOtherVersions(): void {
  const id = openExerciseId()
  if (id !== undefined) deleteVersions(id, useAnswer.getState().otherVersions)
  followStorage()
}

/** Returns false if the text did not become the draft, because another tab had changed the draft first. */
function saveText(id: string, text: string, keepsReplaced: boolean): boolean {
  const { draft, revision } = useAnswer.getState()
  saveDraft(id, text, draft, keepsReplaced)
  editedExercises.add(id)
  shownDrafts.set(id, { draft: text, revision })
  followStorage()
  return useAnswer.getState().draft === text
}

/** Shows the stored draft. Returns true if its text is new to this tab. */
function showDraft(id: string): boolean {
  const { text: draft = null, otherVersions = [], replaced: replacedDraft = null } = readDraft(id) ?? {}
  const shown = shownDrafts.get(id) ?? { draft, revision: 0 }
  const isNew = draft !== shown.draft
  const revision = isNew ? shown.revision + 1 : shown.revision
  shownDrafts.set(id, { draft, revision })
  useAnswer.setState({ draft, revision, otherVersions, replacedDraft, isSaved: isDraftSaved(id) })
  return isNew
}

export function followStorage(): void {
  const id = openExerciseId()
  if (id === undefined) return
  const { draft } = useAnswer.getState()
  // If storage was cleared, the editor has the only copy. The next keystroke saves it again.
  if (draft !== null && readDraft(id) === null) return useAnswer.setState({ isSaved: false })
  if (!showDraft(id)) return
  clearTimeout(pauseTimer)
  pauseTimer = setTimeout(() => requestAnimationFrame(runFollowedDraft), PAUSE_MS)
}

/**
 * Runs a text that came from another tab. It waits for a frame, so a hidden tab simulates nothing. It writes nothing to
 * storage, where it could cross the other tab's next keystroke.
 */
function runFollowedDraft(): void {
  followStorage()
  const program = programToRun()
  if (program !== null && useAnswer.getState().isOwn) useSession.getState().setProgram(program)
}

/** Makes the draft the run's program. The run replays, unless the learner has paused it to study one moment. */
function runDraft(): void {
  followStorage()
  clearTimeout(pauseTimer)
  const { run, limit, setProgram } = useSession.getState()
  const program = programToRun()
  if (run?.exercise === undefined || program === null) return
  const t = playhead()
  const isPausedMidway = !usePlayback.getState().playing && t > 0 && t < run.until && t !== limit?.t
  recordLastRun(run.exercise, program)
  setProgram(program)
  if (!isPausedMidway) replay()
}

/** Returns the draft, unless it is already the run's program or is too long to run. */
function programToRun(): string | null {
  const { run } = useSession.getState()
  const { draft } = useAnswer.getState()
  if (run?.exercise === undefined || draft === null) return null
  return draft === run.program || draft.length > PROGRAM_LENGTH_MAX ? null : draft
}

/** Runs the program that is shown, from the start, even if its last run was stopped. */
export function runAndReplay(): void {
  if (useSession.getState().status === 'unapproved') return approveAndPlay()
  if (useAnswer.getState().isOwn) runDraft()
  const { status, retry } = useSession.getState()
  if (status === 'failed') retry?.()
  replay()
}

/** A link that points to one moment stays paused there. */
function approveAndPlay(): void {
  useSession.getState().runProgram()
  if (playhead() === 0) usePlayback.getState().play()
}

function replay(): void {
  const { seekToStart, play } = usePlayback.getState()
  seekToStart()
  play()
}

function followRun(run: Run | null): void {
  clearTimeout(pauseTimer)
  if (run?.exercise === undefined) return
  const isOwn = isOwnProgram(run)
  showDraft(run.exercise)
  useAnswer.setState({ isOwn })
  // After a reload during typing, the draft is ahead of the restored run.
  if (isOwn) pauseTimer = setTimeout(runDraft)
}

followRun(useSession.getState().run)
useSession.subscribe(({ run }, before) => {
  if (run?.exercise !== before.run?.exercise || run?.program !== before.run?.program) followRun(run)
})
// A dialog that shares or saves the run must not wait for the pause in typing.
useUiStore.subscribe(({ dialog }, before) => {
  if (dialog && !before.dialog && useAnswer.getState().isOwn) runDraft()
})
onStorageChange(followStorage)
warnOfUnsavedWork(() => ![...editedExercises].every(isDraftSaved))
