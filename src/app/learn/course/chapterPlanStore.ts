// The plans of textbook chapters that this tab has downloaded. A first visit needs neither their table nor their patterns.
import { useEffect, useState } from 'react'
import { create } from 'zustand'
import type { BuiltInPlan } from '../../../runs/plans/plan.ts'
import { isChapterPlanId } from './plans.ts'

interface ChapterPlans {
  readonly plans: readonly BuiltInPlan[]
  /** The ids whose download has ended, even if no chapter has them. */
  readonly knownIds: readonly string[]
}

export const useChapterPlans = create<ChapterPlans>()(() => ({ plans: [], knownIds: [] }))

/** Does nothing if the id is not a chapter's. Rejects if the download fails. */
export async function downloadChapter(id: string): Promise<void> {
  if (!isChapterPlanId(id)) return
  const { loadChapterPlans } = await import('./chapters/chapterPlans.ts')
  const loaded = await loadChapterPlans(id)
  useChapterPlans.setState(({ plans, knownIds }) => ({
    plans: [...plans, ...loaded.filter((plan) => !knownIds.includes(plan.id))],
    knownIds: [...knownIds, id, ...loaded.map((plan) => plan.id)],
  }))
}

/** Returns null if the id is not a chapter's, or once its download has succeeded. */
export function useChapterDownload(id: string | null | undefined): 'loading' | 'failed' | null {
  const missingId = useChapterPlans(({ knownIds }) => (isChapterPlanId(id) && !knownIds.includes(id) ? id : null))
  const [failedId, setFailedId] = useState<string>()
  useEffect(() => {
    if (missingId === null) return
    downloadChapter(missingId).catch(() => setFailedId(missingId))
    return () => setFailedId(undefined)
  }, [missingId])
  if (missingId === null) return null
  return missingId === failedId ? 'failed' : 'loading'
}
