// Opens a link to a run, a walkthrough or a pattern. If the link is invalid, the current run or page stays, and the user
// is shown the reason and some alternatives (fallbacks).
import { loadPattern, PATTERN_NOT_LOADED } from '../../patterns/loadPattern.ts'
import { type LinkReadResult, readLink } from '../../runs/links/link.ts'
import type { PatternLoader } from '../../runs/reading/draft.ts'
import { describeDropped } from '../../runs/reading/lateInterventions.ts'
import { describeLeftOut } from '../../runs/reading/partialRead.ts'
import { DESIGN_ID } from '../../runs/subjects/designOfRun.ts'
import type { Fallback, OpenOptions, SessionActions, SessionStore } from '../state.ts'
import * as texts from '../texts.ts'

type ValidLink = Extract<LinkReadResult, { readonly ok: true }>
type InvalidLink = Extract<LinkReadResult, { readonly ok: false }>

interface OpenLinkOptions {
  readonly load?: PatternLoader
  readonly options?: OpenOptions
  /** Extra fallbacks, offered only if no run is open. */
  readonly fallbacks?: readonly Fallback[]
  /** Checked after the pattern has loaded, which can be slow. Return false to abandon the link. */
  isStillWanted?(): boolean
}

/** Returns false if the link was rejected, and true if it was opened or is no longer wanted. */
export async function openLink(
  useSession: Pick<SessionStore, 'getState'>,
  text: string,
  { load = loadPattern, options = {}, fallbacks = [], isStillWanted = () => true }: OpenLinkOptions = {},
): Promise<boolean> {
  const session = useSession.getState()
  const link = await readLink(text, load)
  if (!isStillWanted()) return true
  if (link.ok) return openValidLink(session, link, options)
  // By then the open run has taken its address back, so `isStillWanted` would abandon the link.
  const retry = () => void openLink(useSession, text, { load, options, fallbacks })
  session.showNotice(link.why, {
    ...(link.why === PATTERN_NOT_LOADED && { retry }),
    fallbacks: [...fallbacksFor(session, link), ...(session.run ? [] : fallbacks)].slice(0, MAX_FALLBACKS),
  })
  return false
}

async function openValidLink(session: SessionActions, link: ValidLink, options: OpenOptions): Promise<boolean> {
  const { run, otherEngine, comparison, atUs, card, walkthrough, dropped, explainedClaim, excerpt } = link
  // Each of the session's `open` actions returns a list of problems, which is empty on success.
  if (walkthrough) return (await session.openWalkthrough(run.pattern, walkthrough)).length === 0
  if (card !== null) return (await session.openPattern(card)).length === 0
  // Playback only pauses by itself at the automatic speed.
  const start = excerpt && {
    excerpt,
    speed: 'auto' as const,
    ...(excerpt.fromUs !== undefined && { atUs: excerpt.fromUs }),
  }
  const position = atUs === null ? {} : { atUs, playing: false }
  // A challenge starts paused, and so does a run from another engine version, which may play differently here.
  const paused = otherEngine === null && !run.challenge ? {} : { playing: false }
  const why = explainedClaim ? { why: { claim: explainedClaim, shouldSeek: atUs === null }, playing: false } : {}
  const linkOptions = {
    ...start,
    ...position,
    ...paused,
    comparison,
    ...why,
    allowsTakeOver: link.namesSituation ?? false,
  }
  const isOpen = (await session.open(run, { ...options, ...linkOptions })).length === 0
  if (isOpen && dropped) session.showToast(describeDropped(dropped, run.until))
  return isOpen
}

const MAX_FALLBACKS = 2

/**
 * Returns the fallback for an invalid link: an offer to open the readable part of its run, the start of its story
 * or, failing that, just its pattern.
 */
function fallbacksFor(session: SessionActions, { partial, pattern, firstStep }: InvalidLink): readonly Fallback[] {
  if (partial)
    return [
      {
        title: texts.openReadablePart,
        async open() {
          const opened = await openValidLink(session, { ...partial, atUs: null, card: null }, {})
          if (opened && partial.leftOut.length > 0) session.showToast(describeLeftOut(partial.leftOut))
        },
      },
    ]
  if (!pattern) return []
  const { id, title } = pattern.card
  if (firstStep) return [{ title: texts.openStoryStart, open: () => void session.openWalkthrough(id, firstStep) }]
  // A design cannot be opened by its id alone.
  if (id === DESIGN_ID) return []
  return [{ title: texts.openPattern(title), open: () => void session.openPattern(id) }]
}
