// The latest request that the user has sent by the playhead. The line, the marks and the halos all follow this one.
import { newInterventions } from '../../../session/edits.ts'
import { openedRunOf } from '../../../session/origin.ts'
import type { SessionState } from '../../../session/state.ts'
import { recording, useSession } from '../../../session/store.ts'
import type { OwnMessagesAt } from '../../../view/frame.ts'
import type { OwnMark } from '../../../view/timeline/track/RequestMark.tsx'
import { useAtPlayhead } from '../../display/playback/useFrame.ts'
import { markOfFollowed, type OutcomeContext } from './describeOutcome.ts'
import { type Ask, createRequestFollower, type FollowedRequest } from './followRequest.ts'

interface OwnRequest {
  readonly line: Ask
  readonly followed: FollowedRequest
  readonly context: OutcomeContext
}

/** Oldest first. */
let asks: readonly Ask[] = []
let listedFor: Pick<SessionState, 'run' | 'past'> | undefined
let latest: (Omit<OwnRequest, 'followed'> & { readonly follow: ReturnType<typeof createRequestFollower> }) | undefined

function listAsks({ run, past, origin }: SessionState): Ask[] {
  // An edit that leads to a situation brings that situation's lines, which are not the user's.
  if (!run || origin?.isEdited === false) return []
  return newInterventions(openedRunOf(run, past), run)
    .filter((line) => line.kind === 'ask')
    .sort((a, b) => a.at - b.at)
}

/** `t` is the playhead (µs). A paused one can be just short of the whole µs at which a request was added. */
function ownRequestAt(t: number): OwnRequest | undefined {
  const session = useSession.getState()
  const { run, past, pattern, settings } = session
  if (run !== listedFor?.run || past !== listedFor.past) {
    listedFor = { run, past }
    asks = listAsks(session)
    latest = undefined
  }
  const line = asks.length > 0 ? asks.findLast(({ at }) => at <= Math.ceil(t)) : undefined
  if (!line || !run || !pattern) return undefined
  if (latest?.line !== line) {
    const context = { pattern, variant: run.variant, rules: pattern.impact?.(settings, run.variant) }
    latest = { line, context, follow: createRequestFollower(line) }
  }
  return { line, context: latest.context, followed: latest.follow(recording().events) }
}

export const ownMessagesAt: OwnMessagesAt = (t) => ownRequestAt(t)?.followed.messages

/** Renders when the selected value changes, whether the playhead has moved or the run has been edited. */
export function useOwnRequest<T>(select: (request: OwnRequest, t: number) => T): T | undefined {
  useSession((session) => session.run)
  return useAtPlayhead(({ t }) => {
    const request = ownRequestAt(t)
    return request && select(request, Math.ceil(t))
  })
}

export function useOwnMark(): { readonly line: Ask; readonly mark: OwnMark } | undefined {
  const line = useOwnRequest((request) => request.line)
  const mark = useOwnRequest(({ followed, context }, t) => markOfFollowed(followed, t, context))
  return line && mark && { line, mark }
}
