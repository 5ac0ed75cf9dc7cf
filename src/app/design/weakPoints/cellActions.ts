// Shows a cell or a remedy in the lab. Each is an edit of the open run, so the undo history stays.

import type { Design } from '../../../designer/design.ts'
import { requireDesign } from '../../../designer/document/readDesign.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import type { Comparison } from '../../../runs/comparison.ts'
import { designKey, withDesign } from '../../../runs/subjects/designOfRun.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { printIntervention } from '../../../sim/interventions/syntax/print.ts'
import type { DesignDocument, Run } from '../../../sim/run.ts'
import { FAULT_FROM_US, lastEndUs } from '../../../weakPoints/cases/faults.ts'
import type { TestedRemedy } from '../../../weakPoints/remedies/tryRemedy.ts'
import { compareWith } from '../../display/comparison/comparisonActions.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { applyDesign } from '../state/currentDesign.ts'
import { setOwnFaultsAside } from '../state/ownFaults.ts'
import { type Cell, remediesOf } from './cells.ts'
import { weakPointsTexts } from './texts.ts'
import { useWeakPoints } from './weakPointsStore.ts'

/** Playback starts shortly before the fault. */
const START_US = FAULT_FROM_US / 2

export function playFaults({ interventions, until }: Pick<Run, 'interventions' | 'until'>): void {
  const { comparison, compare } = useSession.getState()
  const remedies = useWeakPoints.getState().current.cells.flatMap(remediesOf)
  // A comparison with a design of the user's own stays open.
  if (remedies.some((remedy) => isCompared(remedy, comparison))) compare(null)
  setOwnFaultsAside()
  editAndPlay((run) => ({ ...run, interventions, until }))
}

/** `name` is the title of the second run. */
export function compareRemedy(remedy: TestedRemedy, name: string): void {
  const { run, pattern } = useSession.getState()
  if (!run?.design || !pattern) return
  // The fault may end too early for a failover, and the run too early to see the remedy meet its objectives.
  const { interventions } = withDesign(remedy.run, run.design, pattern)
  const isLonger = lastEndUs(interventions) > lastEndUs(run.interventions)
  editAndPlay(() => ({ ...run, ...(isLonger && { interventions }), until: Math.max(run.until, remedy.run.until) }))
  compareWith({ parameters: {}, design: { ...designOf(remedy, run), name } })
}

// However a remedy's comparison ends, its cell's own fault comes back if the comparison needed a longer one.
useSession.subscribe(({ run, comparison }, before) => {
  if (comparison || !before.comparison || !run || run !== before.run) return
  const { interventions, result } = comparedCell(useWeakPoints.getState().current.cells, run, before.comparison) ?? {}
  if (interventions && result && lastEndUs(run.interventions) > lastEndUs(interventions))
    playFaults({ interventions, until: result.until })
})

/** Several cells can share a remedy, so the run's first fault tells them apart. */
export function comparedCell(cells: readonly Cell[], run: Run, comparison: Comparison | null): Cell | undefined {
  const startOf = ({ interventions: [first] }: Cell | Run) => first && printIntervention(first).split(' ', 2).join()
  return cells.find(
    (cell) => startOf(cell) === startOf(run) && remediesOf(cell).some((remedy) => isCompared(remedy, comparison)),
  )
}

export function isCompared({ run }: TestedRemedy, comparison: Comparison | null): boolean {
  const keyOf = ({ name: _, ...design }: DesignDocument) => designKey(design)
  return comparison?.design !== undefined && keyOf(comparison.design) === keyOf(run.design)
}

/** Returns false if the edit is refused. */
export function applyRemedy(remedy: TestedRemedy): boolean {
  const { interventions, until } = remedy.run
  useSession.getState().compare(null)
  const isApplied = editAndPlay((run) => ({ ...run, design: designOf(remedy, run), interventions, until }))
  if (isApplied) useSession.getState().showToast({ en: weakPointsTexts.en.applied, fr: weakPointsTexts.fr.applied })
  return isApplied
}

/** Takes a component out of the faults to survive. */
export function acceptFaults(design: Design, id: string): void {
  const components = design.mustSurvive.components.filter((other) => other !== id)
  applyDesign({ ...design, mustSurvive: { ...design.mustSurvive, components } })
}

/** Boxes may have been moved, and guesses confirmed, since the remedy was found. */
function designOf(remedy: TestedRemedy, open: Run): DesignDocument {
  const { layout, guessed } = requireDesign(open.design ?? remedy.run.design)
  return writeDesign({ ...requireDesign(remedy.run.design), layout, guessed })
}

function editAndPlay(edit: (run: Run) => Run): boolean {
  // An edit that takes effect at 0 never extends the run, whose length is part of the verdict.
  const problems = useSession.getState().applyEdit(edit, 0)
  reportProblems(problems)
  const { seek, play } = usePlayback.getState()
  seek(START_US)
  play()
  return problems.length === 0
}
