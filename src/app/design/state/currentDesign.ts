// Opens, reads and edits the design of the open run. The designer keeps no copy of it.
import { useMemo } from 'react'
import type { Design } from '../../../designer/design.ts'
import { requireDesign } from '../../../designer/document/readDesign.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { checkEdit } from '../../../designer/editing/checkEdit.ts'
import { openDesign } from '../../../designer/openDesign.ts'
import { defaultRun } from '../../../pattern-api/initialRuns.ts'
import { withDesign } from '../../../runs/subjects/designOfRun.ts'
import { useSession } from '../../../session/store.ts'
import type { DesignDocument } from '../../../sim/run.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { showDesignTab } from './designTab.ts'

export function useDesign(document: DesignDocument): Design {
  return useMemo(() => requireDesign(document), [document])
}

/** Opens a design on the Build tab, as a copy unless it has a `savedDesignId`. Resolves to the reason if it is refused. */
export async function openInBuilder(document: unknown, savedDesignId?: string): Promise<LocalizedText | null> {
  const result = openDesign(document)
  if ('why' in result) return result.why
  const run = { ...defaultRun(result.pattern), design: result.design }
  const [problem] = await useSession.getState().open(run, { playing: false, savedDesignId })
  if (!problem) showDesignTab('build')
  return problem?.why ?? null
}

/** Replaces the open design, as one undo step. Returns the reason if the edit is refused. */
export function applyDesign(design: Design): LocalizedText | null {
  const checked = checkEdit(design)
  if ('why' in checked) return checked.why
  const { pattern, applyEdit } = useSession.getState()
  const result = pattern?.openDesign?.(writeDesign(design))
  if (!pattern || !result) return null
  if ('why' in result) return result.why
  const [problem] = applyEdit((run) => withDesign(run, result.design, pattern))
  return problem?.why ?? null
}
