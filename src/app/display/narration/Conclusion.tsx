// Says what a run has shown, with the question that its situation asks, or has just answered.

import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import type { WhatIfOutcome } from '../../../impact/whatIf.ts'
import type { Headline } from '../../../session/playback/headlines.ts'
import { headlines, playhead } from '../../../session/playback/playback.ts'
import type { Presentation } from '../../../session/playback/presentation.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import { claimAppliesTo } from '../../../sim/assumptions.ts'
import { claimStatusOf } from '../../../sim/replay/claimStatus.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { useSize } from '../../../view/useSize.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { useFlag } from '../../ui/state/useFlag.ts'
import { useAtPlayhead } from '../playback/useFrame.ts'
import { useIsStatusTold } from '../status/statusStore.ts'
import { statusTexts } from '../status/texts.ts'
import { WhyButton } from '../why/WhyButton.tsx'
import css from './Conclusion.module.css'
import { ConclusionButtons } from './ConclusionButtons.tsx'
import { useIsQuestionInBand } from './conclusionPlaces.ts'
import { formatCaption } from './formatCaption.ts'
import { useIsAsking, useIsAskingAgain } from './handOver.ts'
import { narrationTexts } from './texts.ts'
import { useSideNames } from './useSideNames.ts'

interface Props {
  readonly concluded: Presentation | 'end'
  /** What a “what if?” has changed by its end. */
  readonly whatIf: WhatIfOutcome | null
  /** Called when a button is pressed, which removes the conclusion. */
  onLeave(): void
}

export function Conclusion({ concluded, whatIf, onLeave }: Props) {
  const text = useText()
  const box = useRef<HTMLDivElement>(null)
  const conclusion = concluded === 'end' ? null : concluded.conclusion
  const isAnswer = useSession(({ origin }) => origin?.shown?.answer === conclusion)
  const { question, isCrowded } = useQuestion(box, isAnswer)
  const outcome = conclusion ? null : whatIf
  useFlag(useIsQuestionInBand, question !== undefined)
  useFlag(useIsStatusTold, outcome?.tellsStatus === true)
  // A run that the search has found may violate another claim first.
  const sought = useSession(({ opening }) => opening.whatIf?.found?.claim)
  const violation = useAtPlayhead(() => {
    const reached = headlines().filter(({ t }) => t <= playhead())
    return reached.find((headline) => headline.claim === sought) ?? reached[0]
  })
  const claim = outcome?.claim ?? violation?.claim
  const tellsViolation = outcome ? outcome.claim !== undefined : conclusion === null
  // Of two runs side by side, an ending is about the open one.
  const runName = useSideNames().open
  // Without a violation, an ending's sentence adds little to the card.
  const standsAlone = isCrowded && !violation
  const ending = (
    <>
      {runName && <span>{`${runName} · `}</span>}
      {outcome ? <span>{keepUnitsWithNumbers(text(outcome.says))}</span> : <Ending violation={violation} />}
    </>
  )
  return (
    <div ref={box} className={css.conclusion} data-conclusion>
      {question && isAnswer && (
        <p className={css.answered} data-answered>
          {question}
        </p>
      )}
      <p className={standsAlone ? 'visually-hidden' : css.says}>{conclusion ? text(conclusion) : ending}</p>
      {question && !isAnswer && (
        <p className={css.tryThis} data-try-this={violation ? 'beside-violation' : true}>
          {question}
        </p>
      )}
      <ConclusionButtons isEnd={concluded === 'end'} hasQuestion={question !== undefined} onLeave={onLeave}>
        {claim && <WhyButton claim={claim} isNamed={!tellsViolation} />}
      </ConclusionButtons>
    </div>
  )
}

/** How a run or an excerpt has ended: its first violation, or else its level and its claims. The card has the sentence. */
function Ending({ violation }: { readonly violation: Headline | undefined }) {
  const { language } = useMessages()
  const { endings, hasEnded, noViolation } = statusTexts[language]
  const level = useAtPlayhead(({ t }) => statusHistory()?.statusAt(t)?.level)
  const claims = useSession(({ pattern }) => pattern?.claims)
  const variant = useSession(({ run }) => run?.variant ?? '')
  const isAnyTested = useAtPlayhead(({ snapshot }) =>
    claims?.some((claim) => claimAppliesTo(claim, variant) && claimStatusOf(snapshot, claim.id).kind === 'held'),
  )
  if (violation) return <span>{formatCaption(violation.says, language)}</span>
  const ending = level ? endings[level] : hasEnded
  // That is no comfort in a system that does nothing, or that has lost work about which it makes no claim.
  return <span>{isAnyTested && (!level || level === 'working') ? `${ending} ${noViolation}` : ending}</span>
}

/**
 * Returns the situation's question if the conclusion in `box` is to show it. At the pause, a phone and an embed ask it in
 * their strip, which later has the status. The lab leaves it in the side panel if it overflows the caption's band.
 * `isCrowded` is true if it overflows an ending, and has no such panel to go to.
 */
function useQuestion(box: RefObject<HTMLElement | null>, isAnswer: boolean) {
  const text = useText()
  const texts = useTexts(narrationTexts)
  const tryThis = useSession(({ origin }) => origin?.situation.tryThis)
  const isSlide = useScreenHas('slides')
  const compact = useCompact()
  const hasPanel = useScreenHas('panels') && !compact
  const isAsking = useIsAsking()
  const isAskingAgain = useIsAskingAgain()
  const isWanted = isAnswer || isAskingAgain || (isAsking && (isSlide || hasPanel))
  const question = tryThis && isWanted ? `${isAnswer ? '' : `${texts.tryThis} `}${text(tryThis)}` : undefined
  const hasOtherPlace = useUiStore(({ leftOpen, leftTab }) => hasPanel && (leftOpen ? leftTab === 'lab' : isAsking))
  const layout = `${useSize(box).width} ${question}`
  const [overflowing, setOverflowing] = useState<string>()
  useLayoutEffect(() => {
    const band = box.current?.closest('[data-caption-band]')
    if (band && band.scrollHeight > band.clientHeight) setOverflowing(layout)
  }, [box, layout])
  const overflows = overflowing === layout
  if (!question || (overflows && hasOtherPlace)) return {}
  return { question: keepUnitsWithNumbers(question), isCrowded: overflows && isAskingAgain }
}
