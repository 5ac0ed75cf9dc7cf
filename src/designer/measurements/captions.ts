// The captions of a design tell what follows from each fault: what fills up, why requests fail, and whether the system
// recovers. Much of that happens within a second, so the news waits its turn, and is dropped if it gets old.
import type { Captions } from '../../pattern-api/caption.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  isFaultFree,
  UNDISTURBED,
} from '../../sim/interventions/disturbance.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mention } from '../../text/mentions.ts'
import { joinSentences } from '../../text/sentences.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { canChangeFaults } from '../objectives/success.ts'
import { WINDOW_US } from '../objectives/successWindows.ts'
import { CHANGES, describeHealth, type Health } from './captionTexts.ts'
import { createNewsReader, type News } from './news.ts'
import { initialOperations, type Operations, readOperations } from './operations.ts'
import { mostTelling, type RecentSuccess, recentSuccessOf, roundShare, scopeOf } from './recentSuccess.ts'

/** Times are in µs. */
interface Story {
  readonly success: readonly RecentSuccess[]
  readonly disturbance: Disturbance
  /** When the last fault ended. It is null before the first fault, and during one. */
  readonly repairedAt: number | null
  /** What was last said about the share of successes. */
  readonly health: Health | null
  /** The keys of the news since a fault last hit a fault-free system. */
  readonly known: readonly string[]
  readonly waiting: readonly (News & { readonly t: number })[]
  readonly quietUntil: number
  readonly operations: Operations
  /** The decisions of the control plane interrupt other news, since their time matters. Only those that follow a restart wait for a glance. */
  readonly decisions: readonly LocalizedText[]
  readonly restartedAt: number
  /** When a fault last got a caption from `readOperations`. */
  readonly answeredAt: number
}

/** How long a caption is left on screen, and how long that of a fault or a violation is. */
const READING_US = 2 * US_PER_S
const GLANCE_US = 1.5 * US_PER_S
const STALE_US = 5 * US_PER_S
const STUCK_AFTER_US = 4 * US_PER_S
/** A share counts once it has been on the same side of its target for this many periods. */
const STEADY_PERIODS = 3

export function captionsOf(design: Design): Captions<Story, DesignTrace> {
  const components = componentsByNode(design)
  const successFold = recentSuccessOf(design)
  const newsIn = createNewsReader(design)
  const trackDisturbance = createDisturbanceTracker({ harmless: [] })

  function withFaults(story: Story, event: TraceEvent<DesignTrace>, id: number): Story {
    const disturbance = trackDisturbance(story.disturbance, event, id)
    const changed = { ...story, disturbance, quietUntil: event.t + GLANCE_US }
    if (isFaultFree(disturbance) === isFaultFree(story.disturbance)) return changed
    if (isFaultFree(disturbance)) return { ...changed, repairedAt: event.t, waiting: [] }
    return { ...changed, repairedAt: null, known: [], waiting: [] }
  }

  return {
    start: {
      success: successFold.start,
      disturbance: UNDISTURBED,
      repairedAt: null,
      health: null,
      known: [],
      waiting: [],
      quietUntil: 0,
      operations: initialOperations(design),
      decisions: [],
      restartedAt: -GLANCE_US,
      answeredAt: -1,
    },
    next(before, event, emit, id) {
      const { t } = event
      const success = successFold.next(before.success, event, id)
      let story = success === before.success ? before : { ...before, success }
      if (canChangeFaults(event)) story = withFaults(story, event, id)
      if (event.type === 'claim.violated') story = { ...story, quietUntil: t + GLANCE_US }
      if (event.type === 'node.restarted') story = { ...story, restartedAt: t }
      const report = readOperations(design, story.operations, event)
      if (report) {
        const { operations, answer, decisions = [] } = report
        if (answer) emit({ says: answer })
        story = {
          ...story,
          operations,
          decisions: [...story.decisions, ...decisions],
          answeredAt: answer ? t : story.answeredAt,
        }
      }
      if (event.type === 'node.restarted' && t !== story.answeredAt && components.get(event.node)?.kind === 'cache')
        emit({ node: event.node, says: CHANGES.coldCache(mention(event.node)) })
      // A node that restarts shows its old figures again, such as its dead letters.
      const isOld = event.type === 'node.context' && t === story.restartedAt
      for (const news of isOld ? [] : newsIn(event))
        if (!story.known.includes(news.key))
          story = { ...story, known: [...story.known, news.key], waiting: [...story.waiting, { ...news, t }] }

      if (story.decisions[0] && t >= story.restartedAt + GLANCE_US) {
        emit({ says: joinSentences(story.decisions) })
        return { ...story, decisions: [], quietUntil: t + READING_US }
      }
      const periodEnd = before.success[0]?.end ?? 0
      if (t < periodEnd || t < story.quietUntil) return story
      // A violation is announced at the end of a window, and would replace the caption before it is read.
      if (WINDOW_US - (periodEnd % WINDOW_US) < US_PER_S) return story
      const quietUntil = periodEnd + READING_US
      const [news, ...waiting] = story.waiting.filter((candidate) => t - candidate.t < STALE_US)
      if (news) {
        emit({ says: news.says })
        return { ...story, waiting, quietUntil }
      }
      const health = healthOf(story, t)
      if (health === null || health === story.health) return story
      const { history, target } = mostTelling(success)
      emit({ says: describeHealth(health, roundShare(history.at(-1) ?? 0), target.withinMs, scopeOf(design, target)) })
      return { ...story, health, quietUntil }
    },
  }
}

/** Returns null while it is too early to say. */
function healthOf({ success, health, repairedAt, known }: Story, t: number): Health | null {
  const { history, target, periods } = mostTelling(success)
  const latest = history.slice(-STEADY_PERIODS)
  const misses = latest.filter((percent) => percent < target.percent).length
  if (latest.length > 0 && misses === 0) {
    const hasFailed = known.length > 0 && history.some((percent) => percent < target.percent)
    return hasFailed || (health !== null && health !== 'healthy') ? 'recovered' : 'healthy'
  }
  // After a repair, the share lags behind a system that is already working again.
  const isMending = repairedAt !== null && periods.slice(0, 2).every(({ succeeded, total }) => succeeded === total)
  if (misses < STEADY_PERIODS || isMending) return null
  return repairedAt !== null && t - repairedAt >= STUCK_AFTER_US && health !== 'recovered' ? 'stuck' : 'failing'
}
