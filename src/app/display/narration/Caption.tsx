// Shows the caption at the playhead, which explains what a node is doing and why, until the run has moved on.
// The status then takes its place, unless a card shows it.
// The most recent event appears below it for a user who steps, or has unfolded the timeline. A conclusion replaces both,
// and so does the headline of a violation, or a step of its explanation.

import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { WhatIfOutcome } from '../../../impact/whatIf.ts'
import { narrateFault } from '../../../pattern-api/narrateFault.ts'
import type { Status } from '../../../pattern-api/status.ts'
import { captionAt, readingTimeOf, type TimedCaption } from '../../../session/playback/captionFold.ts'
import { isHeadline } from '../../../session/playback/headlines.ts'
import { latestIntervention } from '../../../session/playback/latestEdit.ts'
import { captionEnd, captions, headlines, usePlayback } from '../../../session/playback/playback.ts'
import { openPresentation } from '../../../session/playback/presentation.ts'
import { openSide } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { startTime } from '../../../sim/intervention.ts'
import { isFault } from '../../../sim/interventionCategory.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { inBoth } from '../../../text/sentences.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import type { Frame } from '../../../view/frame.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { useAtPlayhead } from '../playback/useFrame.ts'
import { followStatus } from '../status/followStatus.ts'
import { useCardCount } from '../status/statusStore.ts'
import { useChangedStory, useWhatIfAnswer } from '../status/whatIfOutcome.ts'
import { useShownStep } from '../why/useShownStep.ts'
import { WhyButton } from '../why/WhyButton.tsx'
import css from './Caption.module.css'
import { Conclusion } from './Conclusion.tsx'
import type { NarrationContext } from './describeEvent.ts'
import { formatCaption } from './formatCaption.ts'
import { LastEvent } from './LastEvent.tsx'
import { narrationTexts } from './texts.ts'
import { useSideNames } from './useSideNames.ts'
import { useVariantTitle } from './useVariantTitle.ts'

type Props = Omit<NarrationContext, 'm'>
type ShownCaption = Omit<TimedCaption, 'index' | 'transitUs'>

/** The least time for which the status takes a caption's place during playback, in wall-clock seconds. */
const STATUS_MIN_S = 3

export function Caption({ pattern, topology }: Props) {
  const whatIf = useChangedStory()
  const outcome = useWhatIfAnswer(whatIf)
  // A “what if?” has its sentence however the playhead got to its end.
  const isWhatIfOver = useAtPlayhead(({ t }) => whatIf !== null && t >= whatIf.run.until)
  const concluded = usePlayback((playback) => playback.concluded) ?? (isWhatIfOver ? 'end' : null)
  const container = useRef<HTMLDivElement>(null)
  // The conclusion's buttons disappear when they are pressed. Without this, the focus would return to the top of the page.
  const keepFocus = () => container.current?.focus({ preventScroll: true })
  return (
    <div ref={container} className={css.container} tabIndex={-1}>
      {/* A live region is only announced if it existed before its content. */}
      <div aria-live="polite">
        {concluded && outcome !== 'pending' && (
          <Conclusion concluded={concluded} whatIf={outcome} onLeave={keepFocus} />
        )}
      </div>
      {!concluded && <CurrentCaption pattern={pattern} topology={topology} whatIf={outcome} />}
    </div>
  )
}

function CurrentCaption({ pattern, topology, whatIf }: Props & { readonly whatIf: WhatIfOutcome | 'pending' | null }) {
  const violatedInStory = useSession(({ opening }) => opening.whatIf?.violatedInStory)
  const soughtClaim = useSession(({ opening }) => opening.whatIf?.found?.claim)
  const step = useShownStep((shown) => shown.step)
  const explainedClaim = useSession(({ why }) => why?.claim)
  const caption = useAtPlayhead(({ t }) => captionAt(captions(), t))
  const lastViolation = useAtPlayhead(({ t }) => headlines().findLast((headline) => headline.t <= t))
  const unanswered = useUncaptionedFault({ pattern, topology }, caption?.t ?? -1)
  if (step) return <Headline says={step.brief ?? step.says} />
  if (!unanswered && isHeadline(caption)) {
    // Several claims can be violated at one instant.
    const headlineOf = (id?: string) => headlines().find(({ claim, t }) => claim === id && t === caption.t)
    const [explained, sought] = [headlineOf(explainedClaim), headlineOf(soughtClaim)]
    if (explained) return <Headline says={explained.says} />
    if (sought) return <Headline says={sought.says} claim={sought.claim} />
    // Its account would present the story's own violation as the result of the user's change.
    const isCaused = whatIf !== 'pending' && whatIf?.consequences && whatIf.claim === caption.claim
    const isOwn = whatIf && !isCaused && violatedInStory?.includes(caption.claim)
    const repeated = isOwn && pattern.claims.find(({ id }) => id === caption.claim)
    const says = repeated ? inBoth((lang) => narrationTexts[lang].asInStory(repeated.title[lang])) : caption.says
    return <Headline says={says} claim={caption.claim} />
  }
  // A claim stays violated after its headline has gone, so its explanation stays within reach.
  const violation = explainedClaim === undefined && lastViolation
  return (
    <div className={css.withWhy} data-offers-why={Boolean(violation)}>
      <OrdinaryCaption pattern={pattern} topology={topology} caption={unanswered ?? caption} />
      {violation && <WhyButton claim={violation.claim} isNamed />}
    </div>
  )
}

function OrdinaryCaption({ pattern, topology, caption }: Props & { readonly caption: ShownCaption | undefined }) {
  const { language, format } = useMessages()
  const playing = useAtPlayhead((frame) => frame.playing)
  const hasCaptions = useAtPlayhead(() => captions().length > 0)
  const isOutdated = useAtPlayhead(({ t }) => caption !== undefined && t >= captionEnd(caption))
  const hasTimeForStatus = useAtPlayhead((frame) => caption !== undefined && leavesTimeForStatus(caption, frame))
  const isCardShown = useCardCount((count) => count > 0)
  const isStepping = usePlayback(({ pausedBy }) => pausedBy === 'step')
  const showsEvent = useUiStore(({ timelineOpen }) => !playing && (timelineOpen || isStepping))
  const withEvent = (line: ReactNode, text = '') => (
    <div className={css.caption}>
      {line}
      {showsEvent && (
        <div className={css.event}>
          <LastEvent pattern={pattern} topology={topology} caption={text} />
        </div>
      )}
    </div>
  )
  // A user who steps is on an event, and a phone has room for that alone.
  if (isOutdated && !isCardShown && hasTimeForStatus && !(isStepping && !playing)) return withEvent(<StatusLine />)
  if (isOutdated) return showsEvent && <LastEvent pattern={pattern} topology={topology} />
  // During playback, raw events change too fast to be read. They are only shown if the run has nothing better.
  if (!caption) return playing && hasCaptions ? null : <LastEvent pattern={pattern} topology={topology} />
  const text = caption.isNote ? caption.says[language] : formatCaption(caption.says, language)
  return withEvent(
    <p className={css.line} title={text}>
      <span className={css.time}>{format.clock(caption.t)}</span>{' '}
      <span className={css.text} data-caption>
        {caption.node && <RunName />}
        <span>{text}</span>
      </span>
    </p>,
    text,
  )
}

/** False if the status would only flash past between this caption and the next, or the conclusion. */
function leavesTimeForStatus(caption: ShownCaption, { playing, pace }: Frame): boolean {
  const nextUs = captions().find(({ t }) => t > caption.t)?.t ?? Number.POSITIVE_INFINITY
  const pauseUs = openPresentation(useSession.getState())?.endUs ?? 0
  const untilUs = pauseUs > caption.t ? Math.min(pauseUs, nextUs) : nextUs
  return !playing || pace.after(captionEnd(caption), STATUS_MIN_S) < untilUs
}

function StatusLine() {
  const { language } = useMessages()
  const run = useSession((session) => session.run)
  const [status, setStatus] = useState<Status | null>(null)
  useLayoutEffect(() => (run ? followStatus(run, (followed) => setStatus(followed.status)) : undefined), [run])
  return (
    <p className={css.line} data-status>
      <span className={css.time} />
      <span className={css.status}>
        <RunName />
        {status && <span>{keepUnitsWithNumbers(status.says[language])}</span>}
      </span>
    </p>
  )
}

/** A caption for the user's latest fault, if it has begun and the run's own caption dates from before it. */
function useUncaptionedFault({ pattern, topology }: Props, captionUs: number): ShownCaption | undefined {
  const run = useSession((session) => session.run)
  const past = useSession((session) => session.past)
  const caption = useMemo(() => {
    const latest = latestIntervention({ run, past })
    if (!latest || !isFault(latest)) return undefined
    const says = narrateFault(latest, pattern, topology.nodes)
    return { t: startTime(latest), says, readingS: readingTimeOf(says) }
  }, [run, past, pattern, topology])
  return useAtPlayhead(({ t }) => (caption && captionUs < caption.t && caption.t <= t ? caption : undefined))
}

/** In a comparison, says which of the two runs a caption is about. */
function RunName() {
  const isPair = useSession(({ comparison }) => comparison?.pair !== undefined)
  const variant = useVariantTitle(openSide)
  const { open } = useSideNames()
  const name = isPair ? variant : open
  return name && <span className={css.runName}>{`${name} · `}</span>
}

/** It is never cut off, and stays until the next caption. With a `claim`, it offers to explain the violation. */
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
