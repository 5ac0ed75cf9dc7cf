// Remembers, per tab, which part of which course plan the user opened last. A run's address cannot say this, because it
// describes only the run and is rewritten on every edit.
import { create } from 'zustand'
import { isSection, type Plan } from '../../../runs/plans/plan.ts'
import { createStoredValue } from '../../../session/persistence/storedValue.ts'
import { versionedFormat } from '../../../session/persistence/versionedFormat.ts'
import { useSession } from '../../../session/store.ts'
import { useChapterDownload, useChapterPlans } from './chapterPlanStore.ts'
import { openingLink } from './openingStory.ts'
import { useMyPlans } from './planStore.ts'
import { plans } from './plans.ts'

interface FollowedPart {
  readonly planId: string
  /** -1 once the user has returned to the start page. */
  readonly index: number
}

const storedPart = createStoredValue<FollowedPart>(
  'faultline.followedPart',
  versionedFormat({
    version: 1,
    scope: 'tab',
    parse: ({ planId = '', index = -1 }) => ({ planId: String(planId), index: Number(index) }),
    fromPlainText(text) {
      const [planId, index] = text.split(' ')
      return { planId, index }
    },
  }),
)

export const useFollowedPart = create<FollowedPart>()(storedPart.read)

useFollowedPart.subscribe((part) => storedPart.update(() => part))

// A section that one of the user's plans assigns is a part of it in a new tab too, as when its slide's code is scanned.
for (const { id, parts } of useMyPlans.getState().plans) {
  const index = parts.findIndex((part) => isSection(part) && openingLink(part, 'en') === globalThis.location?.hash)
  if (index >= 0 && useFollowedPart.getState().planId === '') useFollowedPart.setState({ planId: id, index })
}

/** Finds a built-in plan or one kept in this browser. A chapter's plan is found once it has been downloaded. */
export function findPlan(id: string | null | undefined): Plan | undefined {
  return [...plans, ...useChapterPlans.getState().plans, ...useMyPlans.getState().plans].find((plan) => plan.id === id)
}

/** Like `findPlan`, but downloads a chapter's plan, and re-renders when the download ends. */
export function usePlan(id: string | null | undefined): Plan | 'loading' | 'failed' | undefined {
  return useChapterDownload(id) ?? findPlan(id)
}

/** The part whose link is being opened. The previous part stays current until then. */
let requested: FollowedPart | null = null

/** Call this just before navigating to the part's link. A slide needs no record, since its address names it. */
export function followPart(plan: Plan, index: number): void {
  const part = plan.parts[index]
  const followed = { planId: plan.id, index }
  if (part?.kind === 'slide') requested = null
  // No navigation will happen if the part's run is already open.
  else if (part && openingLink(part, 'en', plan) === location.hash) useFollowedPart.setState(followed)
  else requested = followed
}

useSession.subscribe(({ run, walkthrough, lesson, status }, previous) => {
  if (status === 'start' && previous.status !== 'start') useFollowedPart.setState({ index: -1 })
  const hasOpened =
    (run && run !== previous.run) ||
    (walkthrough && walkthrough !== previous.walkthrough) ||
    (lesson && lesson !== previous.lesson)
  if (!requested || !hasOpened) return
  useFollowedPart.setState(requested)
  requested = null
})

// Recognises a saved run when the user goes Back or Forward to it. The address bar omits the link's playhead time.
// The router may open the run before or after this listener runs, so the part is followed without waiting for it.
globalThis.addEventListener?.('popstate', () => {
  const { planId, index: followedIndex } = useFollowedPart.getState()
  const parts = findPlan(planId)?.parts ?? []
  const matches = parts.map((part) => part.kind === 'run' && part.link.replace(/&at=[^&]*/, '') === location.hash)
  if (!requested && !matches[followedIndex] && matches.includes(true))
    useFollowedPart.setState({ index: matches.indexOf(true) })
})
