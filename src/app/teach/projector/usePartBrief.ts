import { useEffect, useState } from 'react'
import { taskOf } from '../../../runs/plans/partLink.ts'
import { listPoints, type PlanPart } from '../../../runs/plans/plan.ts'
import type { Run } from '../../../sim/run.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { type Brief, loadBrief } from './brief.ts'

/** Returns null while the text is loading. A task's comes from its run, where the teacher may have reworded it. */
export function usePartBrief(part: PlanPart | undefined, run?: Run): Brief | null {
  const { language } = useMessages()
  const [loaded, setLoaded] = useState<{ readonly part: PlanPart; readonly brief: Brief }>()
  useEffect(() => {
    if (!part) return
    let isCurrent = true
    // Without its text, the slide still has its title and its run.
    void loadBrief(part, language)
      .catch(() => ({ paragraphs: [] }))
      .then((brief) => isCurrent && setLoaded({ part, brief }))
    return () => {
      isCurrent = false
    }
  }, [part, language])
  if (part?.kind === 'slide') return { paragraphs: listPoints(part.points?.[language]) }
  if (part?.kind === 'task' && run) return { paragraphs: taskOf(run).instructions.split(/\n+/) }
  return loaded && loaded.part === part ? loaded.brief : null
}
