// Shows the caption at the playhead, which explains what a node is doing and why, and fades it once the run has moved on.
// The most recent event appears below it for a user who steps, or has unfolded the timeline. A conclusion replaces both,
// and so does the headline of a violation, or a step of its explanation.

import { useMemo, useRef } from 'react'
import { captionAt, type TimedCaption } from '../../../session/playback/captionFold.ts'
import { isHeadline } from '../../../session/playback/headlines.ts'
import { latestIntervention } from '../../../session/playback/latestEdit.ts'
import { captions, headlines, isOutdated, usePlayback } from '../../../session/playback/playback.ts'
import { openSide } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { startTime } from '../../../sim/intervention.ts'
import { isFault } from '../../../sim/interventionCategory.ts'
import { describeFault } from '../../../sim/interventions/wording/describeFault.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { resolveMentions } from '../../../text/mentions.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { useAtPlayhead } from '../playback/useFrame.ts'
import { useShownStep } from '../why/useShownStep.ts'
import { WhyButton } from '../why/WhyButton.tsx'
import css from './Caption.module.css'
import { Conclusion } from './Conclusion.tsx'
import type { NarrationContext } from './describeEvent.ts'
import { formatCaption } from './formatCaption.ts'
import { LastEvent } from './LastEvent.tsx'
import { useVariantTitle } from './useVariantTitle.ts'
import { useWording } from './useWording.ts'

type Props = Omit<NarrationContext, 'm'>

export function Caption({ pattern, topology }: Props) {
  const concluded = usePlayback((playback) => playback.concluded)
  const container = useRef<HTMLDivElement>(null)
  // The conclusion's buttons disappear when they are pressed. Without this, the focus would return to the top of the page.
  const keepFocus = () => container.current?.focus({ preventScroll: true })
  return (
    <div ref={container} className={css.container} tabIndex={-1}>
      {/* A live region is only announced if it existed before its content. */}
      <div aria-live="polite">{concluded && <Conclusion concluded={concluded} onLeave={keepFocus} />}</div>
      {!concluded && <CurrentCaption pattern={pattern} topology={topology} />}
    </div>
  )
}

function CurrentCaption({ pattern, topology }: Props) {
  const step = useShownStep((shown) => shown.step)
  const explainedClaim = useSession(({ why }) => why?.claim)
  const caption = useAtPlayhead(({ t }) => captionAt(captions(), t))
  const lastViolation = useAtPlayhead(({ t }) => headlines().findLast((headline) => headline.t <= t))
  const unanswered = useUncaptionedFault(caption?.t ?? -1)
  if (step) return <Headline says={step.brief ?? step.says} />
  if (!unanswered && isHeadline(caption)) {
    // Several claims can be violated at one instant.
    const explained = headlines().find(({ claim, t }) => claim === explainedClaim && t === caption.t)
    return explained ? <Headline says={explained.says} /> : <Headline says={caption.says} claim={caption.claim} />
  }
  // A claim stays violated after its headline has gone, so its explanation stays within reach.
  const violation = explainedClaim === undefined && lastViolation
  return (
    <div className={css.withWhy} data-offers-why={Boolean(violation)}>
      {unanswered ? (
        <p className={css.line}>
          <span className={css.text}>{unanswered}</span>
        </p>
      ) : (
        <OrdinaryCaption pattern={pattern} topology={topology} caption={caption} />
      )}
      {violation && <WhyButton claim={violation.claim} />}
    </div>
  )
}

function OrdinaryCaption({ pattern, topology, caption }: Props & { readonly caption: TimedCaption | undefined }) {
  const { language, format } = useMessages()
  const playing = useAtPlayhead((frame) => frame.playing)
  const hasCaptions = useAtPlayhead(() => captions().length > 0)
  const isOld = useAtPlayhead(({ t }) => caption !== undefined && isOutdated(caption, t))
  const isStepping = usePlayback(({ pausedBy }) => pausedBy === 'step')
  const showsEvent = useUiStore(({ timelineOpen }) => !playing && (timelineOpen || isStepping))
  // During playback, raw events change too fast to be read. They are only shown if the run has nothing better.
  if (!caption) return playing && hasCaptions ? null : <LastEvent pattern={pattern} topology={topology} />
  const text = caption.isNote ? caption.says[language] : formatCaption(caption.says, language)
  return (
    <div className={css.caption}>
      {/* The key makes a new caption appear at full strength, instead of fading in from the previous one. */}
      <p key={caption.t} className={css.line} title={text} data-outdated={isOld}>
        <span className={css.time}>{format.clock(caption.t)}</span>{' '}
        <span className={css.text}>
          {caption.node && <RunName />}
          <span>{text}</span>
        </span>
      </p>
      {showsEvent && (
        <div className={css.event}>
          <LastEvent pattern={pattern} topology={topology} caption={text} />
        </div>
      )}
    </div>
  )
}

/** Describes the user's latest fault if it has begun, and the caption dates from before it. */
function useUncaptionedFault(captionUs: number): string | undefined {
  const { lang, nodes } = useWording()
  const run = useSession((session) => session.run)
  const past = useSession((session) => session.past)
  const latest = useMemo(() => latestIntervention({ run, past }), [run, past])
  const hasBegun = useAtPlayhead(({ t }) => latest !== undefined && startTime(latest) <= t)
  if (!latest || !isFault(latest)) return undefined
  return captionUs < startTime(latest) && hasBegun ? resolveMentions(describeFault(latest), { nodes })[lang] : undefined
}

/** In a pair, says which of the two runs a caption is about. */
function RunName() {
  const isPair = useSession(({ comparison }) => comparison?.pair !== undefined)
  const title = useVariantTitle(openSide)
  return isPair && <span className={css.runName}>{`${title} · `}</span>
}

/** It is never cut off, and never fades. With a `claim`, it offers to explain the violation. */
function Headline({ says, claim }: { readonly says: LocalizedText; readonly claim?: string }) {
  const { language } = useMessages()
  return (
    <p className={css.headline} data-headline>
      <span>
        <RunName />
        <span>{formatCaption(says, language)}</span>
      </span>{' '}
      {claim && <WhyButton claim={claim} />}
    </p>
  )
}
