// Keeps the blank page's draft in step with the workload, which an undo or another branch can also change.
import { isGraded, setupOf } from '../../../../exercises/exercise.ts'
import { isTemplate } from '../../../../exercises/template.ts'
import { usePreferences } from '../../../../session/persistence/preferences.ts'
import { lastWorkload } from '../../../../session/programs/lastWorkload.ts'
import { useSession } from '../../../../session/store.ts'
import { replaceDraft, useAnswer } from '../answerStore.ts'

/** An unedited example gives way to that of the new workload. Code that the learner has touched stays. */
function followWorkload(): void {
  const { run, exercise } = useSession.getState()
  const { draft, isOwn } = useAnswer.getState()
  if (!run || !exercise || isGraded(exercise) || !isOwn) return
  const { variant, parameters } = run
  lastWorkload.update(() => ({ variant, parameters }))
  if (exercise.workloads.some((workload) => workload.variant !== variant && isTemplate(draft, workload.template)))
    replaceDraft(setupOf(exercise, variant).template[usePreferences.getState().lang], { canUndo: false })
}

// The store must finish its own update before the program is replaced.
const followSoon = () => queueMicrotask(followWorkload)

followSoon()
useSession.subscribe(({ run }, before) => {
  if (run?.variant !== before.run?.variant || run?.parameters !== before.run?.parameters) followSoon()
})
useAnswer.subscribe(({ isOwn }, before) => {
  if (isOwn && !before.isOwn) followSoon()
})
