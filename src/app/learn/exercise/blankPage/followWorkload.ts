// Keeps the blank page's draft in step with the workload, which an undo or another branch can also change.
import { isGraded, setupOf } from '../../../../exercises/exercise.ts'
import { isTemplate } from '../../../../exercises/template.ts'
import { usePreferences } from '../../../../session/persistence/preferences.ts'
import { addVersions, isPrivate } from '../../../../session/programs/drafts.ts'
import { lastWorkload } from '../../../../session/programs/lastWorkload.ts'
import {
  keepWorkloadCode,
  keepWorkloadVersions,
  readWorkloadCode,
  restoreWorkloadVersions,
} from '../../../../session/programs/workloadCode.ts'
import { useSession } from '../../../../session/store.ts'
import { followStorage, replaceDraft, useAnswer } from '../answerStore.ts'

/**
 * A workload gets back the code that the learner left it with. If there is none, an unedited example gives way to that
 * of the new workload, and code that the learner has touched stays. `replaced` is the draft that the learner has just
 * replaced with a shared program. That program stays too, and the workload's code becomes another version of it.
 */
function followWorkload(replaced: string | null = null): void {
  const { run, exercise } = useSession.getState()
  const { draft, isOwn } = useAnswer.getState()
  if (!run || !exercise || isGraded(exercise) || !isOwn || isPrivate()) return
  const { variant, parameters } = run
  const previous = lastWorkload.read()?.variant ?? variant
  lastWorkload.update(() => ({ variant, parameters }))
  const hasChanged = previous !== variant
  if (hasChanged) {
    keepWorkloadCode(exercise, previous, replaced ?? draft)
    keepWorkloadVersions(exercise, previous)
  }
  const kept = readWorkloadCode(exercise, variant)
  if (kept !== null && replaced !== null) addVersions(exercise.id, [kept])
  else if (kept !== null && hasChanged) replaceDraft(kept, { canUndo: false })
  else if (exercise.workloads.some((workload) => workload.variant !== variant && isTemplate(draft, workload.template)))
    replaceDraft(setupOf(exercise, variant).template[usePreferences.getState().lang], { canUndo: false })
  if (hasChanged) restoreWorkloadVersions(exercise, variant)
  followStorage()
}

/** Keeps code that has just been replaced, since the offer to restore it ends with a change of workload. */
function keepReplacedCode(code: string): void {
  const { run, exercise } = useSession.getState()
  if (run && exercise && !isGraded(exercise))
    keepWorkloadCode(exercise, lastWorkload.read()?.variant ?? run.variant, code)
}

// The store must finish its own update before the program is replaced.
const followSoon = () => queueMicrotask(followWorkload)

followSoon()
useSession.subscribe(({ run }, before) => {
  if (run?.variant !== before.run?.variant || run?.parameters !== before.run?.parameters) followSoon()
})
useAnswer.subscribe(({ isOwn, draft, replacedDraft }, before) => {
  if (replacedDraft !== null && replacedDraft !== before.replacedDraft) keepReplacedCode(replacedDraft)
  if (isOwn && !before.isOwn) queueMicrotask(() => followWorkload(useAnswer.getState().draft === draft ? null : draft))
})
