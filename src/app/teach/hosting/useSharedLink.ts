import { useEffect, useState } from 'react'
import type { Plan } from '../../../runs/plans/plan.ts'
import { useHosting } from '../../learn/course/hostingStore.ts'
import { type SharedLink, sharedPlanLink } from '../../learn/course/sharedPlanLink.ts'

/** Returns the plan's `sharedPlanLink`, or null while it is being written. It follows the host's answers. */
export function useSharedLink(plan: Plan, includesNotes = false): SharedLink | null {
  const hosting = useHosting()
  const [written, setWritten] = useState<{ plan: Plan; includesNotes: boolean; link: SharedLink }>()
  useEffect(() => {
    let isCurrent = true
    void sharedPlanLink(plan, { includesNotes }).then((link) => isCurrent && setWritten({ plan, includesNotes, link }))
    return () => {
      isCurrent = false
    }
  }, [plan, includesNotes, hosting])
  return written?.plan === plan && written.includesNotes === includesNotes ? written.link : null
}
