// The strip below the stage, on a screen without the side panel. It suggests what to do, and then gives the status. Its
// height is fixed, so that none of this moves the drawing. The sentence of a next step unfolds over it.
import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { switchesSafeguard } from '../../../session/playback/experiment.ts'
import { runEventIn } from '../../../session/runEvents.ts'
import type { SessionState } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { suggestionOf } from '../../../session/suggestion.ts'
import { Icon } from '../../../view/icons.tsx'
import { useHasTriedSuggestion } from '../../display/narration/handOver.ts'
import { narrationTexts } from '../../display/narration/texts.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import { StatusCard } from '../../display/status/StatusCard.tsx'
import { useHasCard, useOwnEditCount } from '../../display/status/statusStore.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { useCardStep } from '../../display/status/useCardStep.ts'
import { useFinalAnswer } from '../../display/status/whatIfOutcome.ts'
import { useSideways } from '../../ui/browser/useMedia.ts'
import { useRefit } from '../../ui/browser/useRefit.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useViolation } from '../claims/useViolation.ts'
import { RequestLine } from '../ownRequest/RequestLine.tsx'
import { OpenQuestion } from '../situations/OpenQuestion.tsx'
import { StartAgainButton } from '../situations/StartAgainButton.tsx'
import { Prompt } from './Prompt.tsx'
import { ReturnButton } from './ReturnButton.tsx'
import { ScriptNote } from './ScriptNote.tsx'
import css from './Strip.module.css'
import { takeStep } from './takeStep.ts'
import { useWhatIfEvents, WhatIfEvents } from './WhatIfEvents.tsx'
import { WithoutChange } from './WithoutChange.tsx'

interface Props {
  readonly pattern: Pattern
  /** False where the tool band has room to confirm an edit. */
  readonly offersUndo: boolean
  /** Replaces the invitation, on a screen that has its own. */
  readonly idleText?: string
  /** Takes the place of the strip's own content. */
  readonly children?: ReactNode
}

export function Strip({ pattern, offersUndo, idleText, children }: Props) {
  const m = useMessages()
  const texts = useTexts(statusTexts)
  const hasCard = useHasCard()
  const violation = useViolation(pattern)
  const hasNote = useCardStep(violation !== undefined) !== null
  const hasTried = useHasTriedSuggestion()
  const suggestion = useSession((session) => (hasTried ? undefined : suggestionOf(session)))
  const hasYourTurn = useScreenHas('yourTurn')
  const isSideways = useSideways()
  const events = useWhatIfEvents(pattern)
  const { baseline, unguaranteed } = useFinalAnswer() ?? {}
  const tellsWhatIf = events.length > 0 || baseline !== undefined || unguaranteed !== undefined
  const hasMore = hasCard && (hasNote || tellsWhatIf || (hasYourTurn && suggestion !== undefined))
  const runTitle = useSideNames().open
  // An edit changes the history, and so folds the card, which would hide the edit's effect.
  const past = useSession((session) => session.past)
  const ownEditCount = useOwnEditCount()
  const [unfoldedAt, setUnfoldedAt] = useState<typeof past | null>(null)
  const isUnfolded = hasMore && unfoldedAt === past
  // The exception is a safeguard, whose purpose is the answer to its switch.
  useEffect(() => useSession.subscribe((now, before) => isSwitch(now, before) && setUnfoldedAt(now.past)), [])
  const section = useRef<HTMLElement>(null)
  function undo(): void {
    // The button disappears with the last edit.
    if (past.length === 1) section.current?.focus({ preventScroll: true })
    useSession.getState().undo()
  }
  if (children) return <div className={css.strip}>{children}</div>
  return (
    <section
      ref={section}
      className={css.strip}
      aria-label={hasCard ? texts.title : undefined}
      data-offers-undo={offersUndo}
      tabIndex={-1}
    >
      <Sheet isUnfolded={isUnfolded}>
        <div className={css.content}>
          {hasCard && (
            <h2 className={runTitle ? css.title : 'visually-hidden'}>
              {runTitle ? texts.about(runTitle) : texts.title}
            </h2>
          )}
          {isUnfolded && <WhatIfEvents events={events} />}
          <ScriptNote pattern={pattern} />
          {hasCard ? (
            <StatusCard layout="brief" violation={violation} onStep={(step) => takeStep(step, pattern)} />
          ) : (
            <Prompt idleText={idleText} />
          )}
          {isUnfolded && baseline && <WithoutChange {...baseline} />}
          {isSideways && hasYourTurn && !isUnfolded && <OpenQuestion />}
          <RequestLine layout={hasCard ? 'brief' : 'panel'} />
          {isUnfolded && hasYourTurn && suggestion && (
            <p className={css.suggestion}>{`${narrationTexts[m.language].tryThis} ${suggestion[m.language]}`}</p>
          )}
          {isUnfolded && hasYourTurn && <StartAgainButton />}
        </div>
        <div className={css.buttons}>
          {hasMore && (
            <IconButton
              icon={isUnfolded ? 'chevronDown' : 'chevronUp'}
              size={18}
              className={tellsWhatIf ? '' : css.unfold}
              title={tellsWhatIf ? texts.events : texts.unfold}
              aria-expanded={isUnfolded}
              onClick={() => setUnfoldedAt(isUnfolded ? null : past)}
            />
          )}
          <ReturnButton />
          {offersUndo && past.length > 0 && past.length - 1 !== ownEditCount && (
            <button
              type="button"
              className={hasCard ? controls.icon : `${controls.quiet} ${css.undo}`}
              aria-label={m.playback.undo}
              onClick={undo}
            >
              {hasCard ? <Icon name="undo" size={18} /> : m.playback.undo}
            </button>
          )}
        </div>
      </Sheet>
    </section>
  )
}

function Sheet({ isUnfolded, children }: { readonly isUnfolded: boolean; readonly children: ReactNode }) {
  const sheet = useRef<HTMLDivElement>(null)
  useRefit(sheet, isUnfolded ? loosen : tighten)
  return (
    <div ref={sheet} className={css.sheet} data-unfolded={isUnfolded} data-has-room={isUnfolded}>
      {children}
    </div>
  )
}

/** The style sheet says what each step gives up. */
const TIGHTENING = ['small', 'smaller', 'no-violation', 'smallest']

/** Takes as few steps as a folded sheet needs to stay within the strip, below the tools. */
function tighten(sheet: HTMLElement): void {
  const room = sheet.parentElement?.offsetHeight ?? 0
  loosen(sheet)
  for (const step of TIGHTENING) if (sheet.offsetHeight > room) sheet.dataset.fit += ` ${step}`
}

function loosen(sheet: HTMLElement): void {
  sheet.dataset.fit = ''
}

const isSwitch = (now: SessionState, before: SessionState): boolean =>
  runEventIn(now, before) === 'edited' &&
  switchesSafeguard(before, now) &&
  now.run?.interventions === before.run?.interventions
