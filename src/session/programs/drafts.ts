// Stores the learner's own answer to each exercise in the browser. Only the editor changes a draft, so opening a link
// or a file never does. A tab only replaces a text that it has shown: if two tabs disagree, both texts are kept.
import type { Run } from '../../sim/run.ts'
import { PRIVATE_RUN_HASH } from '../navigation/privateRun.ts'
import { createStoredValues } from '../persistence/storedValue.ts'
import { type Fields, versionedFormat } from '../persistence/versionedFormat.ts'

export interface Draft {
  /** What the editor holds. It is saved on every keystroke. */
  readonly text: string
  /** The latest version that was run. After a reload during typing, the restored run still has this one. */
  readonly lastRun: string
  /** Texts that conflicted with `text`, or that shared code displaced. They are kept until the learner deletes them. */
  readonly otherVersions: readonly string[]
  /** What the learner had written before `text` replaced it as a whole, as a reset does. It is kept until they write again. */
  readonly replaced?: string | undefined
}

const storedDraft = createStoredValues('faultline.draft.', () =>
  versionedFormat({ version: 2, parse: parseDraft, merge: mergeDrafts }),
)

/** The first format had no `otherVersions`. */
function parseDraft({ text, lastRun, otherVersions = [], replaced }: Fields): Draft | null {
  if (typeof text !== 'string' || typeof lastRun !== 'string' || !Array.isArray(otherVersions)) return null
  return {
    text,
    lastRun,
    otherVersions: otherVersions.filter((version) => typeof version === 'string'),
    replaced: typeof replaced === 'string' ? replaced : undefined,
  }
}

/** Unsaved code stays in the editor, and the other tab's latest text becomes another version. */
function mergeDrafts(mine: Draft | null, theirs: Draft | null, base: Draft | null): Draft | null {
  if (!mine || !theirs) return mine ?? theirs
  const addedHere = mine.otherVersions.filter((text) => text !== base?.text && !base?.otherVersions.includes(text))
  const versions = [...theirs.otherVersions, ...addedHere]
  if (mine.text === base?.text) return withVersions(theirs, versions)
  const hasTheirText = theirs.text !== base?.text || mine.otherVersions.includes(theirs.text)
  return withVersions(mine, hasTheirText ? [theirs.text, ...versions] : versions)
}

function withVersions(draft: Draft, versions: readonly string[]): Draft {
  return { ...draft, otherVersions: [...new Set(versions)].filter((text) => text !== draft.text) }
}

/** A draft made while replaying a student's run may be a copy of their program, so it is only used there. */
const privateDrafts = new Map<string, Draft | null>()

export const isPrivate = () => typeof location !== 'undefined' && location.hash === PRIVATE_RUN_HASH

export function readDraft(exercise: string): Draft | null {
  return (isPrivate() && privateDrafts.get(exercise)) || storedDraft(exercise).read()
}

/** False if the draft will not survive a reload, because storage is full or unavailable, or the run is private. */
export function isDraftSaved(exercise: string): boolean {
  return !(isPrivate() && privateDrafts.has(exercise)) && storedDraft(exercise).isSaved()
}

function updateDraft(exercise: string, change: (draft: Draft | null) => Draft | null): void {
  if (isPrivate()) privateDrafts.set(exercise, change(readDraft(exercise)))
  else storedDraft(exercise).update(change)
}

const newDraft = (text: string): Draft => ({ text, lastRun: text, otherVersions: [] })

/** Returns the draft's text, which is about to be run. A learner who has no draft gets one that holds the template. */
export function openDraft(exercise: string, template: string): string {
  updateDraft(exercise, (draft) => (draft ? { ...draft, lastRun: draft.text } : newDraft(template)))
  return readDraft(exercise)?.text ?? template
}

/**
 * Replaces `shownText`, the draft as this tab last saw it, with `text`. If another tab has changed the draft since, its
 * text stays, and `text` becomes another version. `keepsReplaced` is for a text that the learner has not just written.
 */
export function saveDraft(exercise: string, text: string, shownText: string | null, keepsReplaced = false): void {
  updateDraft(exercise, (draft) => {
    if (!draft) return newDraft(text)
    if (draft.text !== shownText)
      return text === shownText ? draft : withVersions(draft, [text, ...draft.otherVersions])
    // After several replacements in a row, only the first has displaced the learner's own code.
    const replaced = [draft.replaced, draft.text].find((code) => keepsReplaced && code !== undefined && code !== text)
    return withVersions({ ...draft, text, replaced }, draft.otherVersions)
  })
}

export function recordLastRun(exercise: string, program: string): void {
  updateDraft(exercise, (draft) => (draft?.text === program ? { ...draft, lastRun: program } : draft))
}

/** Makes `version` the draft, and keeps the current text, and any that it replaced, as the last of the other versions. */
export function switchToVersion(exercise: string, version: string): void {
  updateDraft(exercise, (draft) => {
    if (!draft) return null
    const { text, lastRun, otherVersions, replaced = text } = draft
    return withVersions({ text: version, lastRun, otherVersions }, [...otherVersions, replaced, text])
  })
}

/** If there is no draft, the first version becomes its text. */
export function addVersions(exercise: string, versions: readonly string[]): void {
  const [first] = versions
  if (first === undefined) return
  updateDraft(exercise, (draft) =>
    withVersions(draft ?? newDraft(first), [...versions, ...(draft?.otherVersions ?? [])]),
  )
}

export function deleteVersions(exercise: string, versions: readonly string[]): void {
  updateDraft(
    exercise,
    (draft) => draft && { ...draft, otherVersions: draft.otherVersions.filter((text) => !versions.includes(text)) },
  )
}

export function isOwnProgram({ exercise, program }: Pick<Run, 'exercise' | 'program'>): boolean {
  const draft = exercise === undefined ? null : readDraft(exercise)
  return draft !== null && (program === draft.text || program === draft.lastRun)
}
