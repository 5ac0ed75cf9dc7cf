// Presents the open challenge or task. Without the side panel it is a strip of fixed height, which has the goal and then
// the status of the attempt. The rest unfolds over the stage, so that the drawing never moves. On a phone, a task's
// strip is taller, so that its settings leave the whole drawing in view.

import { useState } from 'react'
import type { Challenge } from '../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { addedInterventions } from '../../../runs/judging/challengeRules.ts'
import { useSession } from '../../../session/store.ts'
import { categoryOf } from '../../../sim/interventionCategory.ts'
import { KIND_WORDING } from '../../../sim/interventions/wording/kinds.ts'
import type { Run } from '../../../sim/run.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import notesCss from '../../lab/notes/Notes.module.css'
import { WhatYouDid } from '../../lab/situations/WhatYouDid.tsx'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useNodeNames } from '../../ui/i18n/useNodeNames.ts'
import { useRunPosition } from '../course/navigation.ts'
import { AttemptStatus } from './AttemptStatus.tsx'
import css from './Challenge.module.css'
import strip from './ChallengeStrip.module.css'
import { leaveChallenge } from './leaveChallenge.ts'
import { PredictionLink } from './PredictionLink.tsx'
import { showChallenge } from './showChallenge.ts'
import { TaskSettings } from './TaskSettings.tsx'
import { challengeTexts } from './texts.ts'
import { useAutoCollapse } from './useAutoCollapse.ts'

interface Props {
  readonly challenge: Challenge
  readonly pattern: Pattern
  readonly run: Run
  readonly isStrip: boolean
}

export function ChallengeTask({ challenge, pattern, run, isStrip }: Props) {
  const texts = useTexts(challengeTexts)
  const compact = useCompact()
  // On a small screen, the picture needs all the room that an explanation leaves.
  const isHidden = useSession(({ why }) => compact && why !== null)
  const text = useText()
  const [isHintShown, setHintShown] = useState(false)
  const isTask = challenge.limits.settings !== undefined
  const editCount = addedInterventions(challenge, pattern, run).length
  // A task is done with its settings, and a challenge on the stage.
  const details = useAutoCollapse({ folds: isStrip, startsOpen: isTask, editCount })
  const [isOpen, setOpen] = useState(false)
  const offersUndo = isStrip && compact
  const isFoldedStrip = isStrip && !isOpen
  const goal = (
    <div data-goal>
      <p>{text(challenge.task)}</p>
      {!isTask && <Limits challenge={challenge} isBrief={isFoldedStrip} />}
    </div>
  )
  const actions = !isTask && (
    <div className={css.actions}>
      <WhatYouDid pattern={pattern} run={run} />
    </div>
  )
  // A teacher may have renamed the task in their plan.
  const part = useRunPosition(run)?.part
  const title = text(part?.kind === 'checkedTask' ? part.title : challenge.title)
  const unfold = () => {
    details.current?.toggleAttribute('open', true)
    details.current?.querySelector('summary')?.focus()
  }
  return (
    <section
      className={isStrip ? strip.strip : `${notesCss.task} ${css.challenge}`}
      aria-label={isTask ? texts.task : texts.challenge}
      data-offers-undo={offersUndo}
      data-has-settings={isTask}
      hidden={isHidden}
    >
      <div className={isStrip ? strip.sheet : css.contents}>
        <details ref={details} open={!isStrip} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>{isTask ? title : texts.heading(title)}</summary>
          {!isFoldedStrip && goal}
          {isTask && <TaskSettings task={challenge} pattern={pattern} run={run} />}
          <div className={css.row}>
            <button
              type="button"
              className={controls.link}
              aria-expanded={isHintShown}
              onClick={() => setHintShown(!isHintShown)}
            >
              {texts.hint}
            </button>
            <PredictionLink run={run} />
            <button
              type="button"
              className={controls.link}
              onClick={() => showChallenge(pattern, challenge, run.notes)}
            >
              {texts.startAgain}
            </button>
            <button type="button" className={controls.link} onClick={() => leaveChallenge(run)}>
              {isTask ? texts.leaveTask : texts.leave}
            </button>
          </div>
          <div aria-live="polite">{isHintShown && <Hints challenge={challenge} />}</div>
          {isStrip && isOpen && actions}
        </details>
        {!isStrip && actions}
        {isFoldedStrip && goal}
        <AttemptStatus
          challenge={challenge}
          pattern={pattern}
          run={run}
          offersUndo={offersUndo}
          isStrip={isStrip}
          onUnfold={unfold}
        />
      </div>
    </section>
  )
}

function Hints({ challenge: { hint, secondHint } }: Pick<Props, 'challenge'>) {
  const text = useText()
  const texts = useTexts(challengeTexts)
  const [isSecondShown, setSecondShown] = useState(false)
  return (
    <>
      <p ref={scrollToHint}>
        <span>{text(hint)}</span>{' '}
        {secondHint && (
          <button
            type="button"
            className={controls.link}
            aria-expanded={isSecondShown}
            onClick={() => setSecondShown(!isSecondShown)}
          >
            {texts.secondHint}
          </button>
        )}
      </p>
      {secondHint && isSecondShown && <p ref={scrollToHint}>{text(secondHint)}</p>}
    </>
  )
}

/** In brief, only the faults that are allowed. */
function Limits({ challenge: { limits, setup }, isBrief }: Pick<Props, 'challenge'> & { readonly isBrief: boolean }) {
  const { format } = useMessages()
  const text = useText()
  const texts = useTexts(challengeTexts)
  const nameOf = useNodeNames()
  const { most, kinds, spared } = limits
  const areFaults = kinds.every((kind) => categoryOf({ kind }) === 'fault')
  const rows = [
    [texts.allowed(most, areFaults), kinds.map((kind) => text(KIND_WORDING[kind].name)).join(', ')],
    [texts.simulatedTime, format.seconds(setup.untilMs * US_PER_MS)],
    ...(spared ? [[texts.protectedNodes, spared.map(nameOf).join(', ')] as const] : []),
  ] as const
  return (
    <ul className={css.limits}>
      {rows.slice(0, isBrief ? 1 : undefined).map(([label, value]) => (
        <li key={label}>
          <b>{texts.labelled(label)}</b> <span>{value}</span>
        </li>
      ))}
      {!isBrief && kinds.some((kind) => kind === 'crash' || kind === 'partition') && <li>{texts.repairsAreFree}</li>}
    </ul>
  )
}

/** Scrolls the hint into view. On a small screen it could otherwise appear outside the visible part of the text. */
function scrollToHint(hint: HTMLElement | null): void {
  hint?.scrollIntoView({ block: 'nearest' })
}
