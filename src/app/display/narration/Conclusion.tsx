// Says what a run has shown, and offers what to do next: the user's turn after a situation, or more of an edited run.

import { useLayoutEffect } from 'react'
import type { WhatIfOutcome } from '../../../impact/whatIf.ts'
import type { Headline } from '../../../session/playback/headlines.ts'
import { headlines, playhead, usePlayback } from '../../../session/playback/playback.ts'
import type { Presentation } from '../../../session/playback/presentation.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import { claimAppliesTo } from '../../../sim/assumptions.ts'
import { claimStatusOf } from '../../../sim/replay/claimStatus.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { useAtPlayhead } from '../playback/useFrame.ts'
import { useIsStatusTold } from '../status/statusStore.ts'
import { statusTexts } from '../status/texts.ts'
import { WhyButton } from '../why/WhyButton.tsx'
import css from './Conclusion.module.css'
import { formatCaption } from './formatCaption.ts'
import { offersYourTurn, showMe, startYourTurn } from './handOver.ts'
import { narrationTexts } from './texts.ts'

interface Props {
  readonly concluded: Presentation | 'end'
  /** What a “what if?” has changed by its end. */
  readonly whatIf: WhatIfOutcome | 'pending' | null
  /** Of two runs side by side, the one that `whatIf` is about. */
  readonly runName: string | undefined
  /** Called when a button is pressed, which removes the conclusion. */
  onLeave(): void
}

export function Conclusion({ concluded, whatIf, runName, onLeave }: Props) {
  const text = useText()
  const texts = useTexts(narrationTexts)
  const { replay, playOn } = usePlayback.getState()
  const violation = headlines().find(({ t }) => t <= playhead())
  const allowsTurn = useScreenHas('yourTurn')
  const handsOver = useSession(offersYourTurn) && concluded !== 'end' && allowsTurn
  const canPlayOn = useSession(({ limit }) => limit === null)
  const conclusion = concluded === 'end' ? null : concluded.conclusion
  const outcome = conclusion || whatIf === 'pending' ? null : whatIf
  const tellsStatus = outcome?.tellsStatus === true
  useLayoutEffect(() => {
    useIsStatusTold.setState(tellsStatus)
    return () => useIsStatusTold.setState(false)
  }, [tellsStatus])
  if (!conclusion && whatIf === 'pending') return null
  const claim = (outcome ?? violation)?.claim
  const change = outcome && `${runName ? `${runName} · ` : ''}${keepUnitsWithNumbers(text(outcome.says))}`
  const ending = change ?? <Ending violation={violation} />
  const leaveWith = (action: () => void) => () => {
    onLeave()
    action()
  }
  return (
    <div className={css.conclusion} data-conclusion>
      <div className={css.texts}>
        <p className={css.says}>{conclusion ? text(conclusion) : ending}</p>
        <Suggestion />
      </div>
      <div className={css.buttons}>
        {claim && <WhyButton claim={claim} />}
        {handsOver && (
          <button type="button" className={controls.primary} onClick={leaveWith(startYourTurn)}>
            {texts.yourTurn}
          </button>
        )}
        {!handsOver && canPlayOn && (
          <button type="button" className={controls.button} onClick={leaveWith(playOn)}>
            {texts.playOn}
          </button>
        )}
        <button type="button" className={controls.quiet} onClick={leaveWith(replay)}>
          {texts.replay}
        </button>
      </div>
    </div>
  )
}

/** How an edited run or an excerpt has ended: its first violation, or else its level and its claims. The card has the sentence. */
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

/** What the situation suggests, unless the side panel or the strip below the stage already shows it. */
function Suggestion() {
  const text = useText()
  const texts = useTexts(narrationTexts)
  const compact = useCompact()
  const situation = useSession(({ origin }) => (origin?.isEdited ? undefined : origin?.situation))
  const isSlide = useScreenHas('slides')
  const hasPanels = useScreenHas('panels')
  const isOtherTabOpen = useUiStore((ui) => ui.leftOpen && ui.leftTab !== 'lab')
  if (!situation?.tryThis || !(isSlide || (hasPanels && !compact && isOtherTabOpen))) return null
  return (
    <p className={css.tryThis}>
      <span>{`${texts.tryThis} ${text(situation.tryThis)}`}</span>{' '}
      {situation.showMe && (
        <button type="button" className={controls.link} onClick={showMe}>
          {texts.showMe}
        </button>
      )}
    </p>
  )
}
