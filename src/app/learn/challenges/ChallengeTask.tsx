// Presents the open challenge or task. Its instructions can be folded, and on a phone they fold when the learner
// starts an attempt. The status of the attempt stays visible.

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
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useNodeNames } from '../../ui/i18n/useNodeNames.ts'
import { useRunPosition } from '../course/navigation.ts'
import { AttemptStatus } from './AttemptStatus.tsx'
import css from './Challenge.module.css'
import { leaveChallenge } from './leaveChallenge.ts'
import { showChallenge } from './showChallenge.ts'
import { TaskSettings } from './TaskSettings.tsx'
import { challengeTexts } from './texts.ts'
import { useAutoCollapse } from './useAutoCollapse.ts'

interface Props {
  readonly challenge: Challenge
  readonly pattern: Pattern
  readonly run: Run
}

export function ChallengeTask({ challenge, pattern, run }: Props) {
  const texts = useTexts(challengeTexts)
  const compact = useCompact()
  // On a small screen, the picture needs all the room that an explanation leaves.
  const isHidden = useSession(({ why }) => compact && why !== null)
  const text = useText()
  const [isHintShown, setHintShown] = useState(false)
  const details = useAutoCollapse(addedInterventions(challenge, pattern, run).length > 0)
  const isTask = challenge.limits.settings !== undefined
  // A teacher may have renamed the task in their plan.
  const part = useRunPosition(run)?.part
  const title = text(part?.kind === 'checkedTask' ? part.title : challenge.title)
  const unfold = () => {
    details.current?.toggleAttribute('open', true)
    details.current?.querySelector('summary')?.focus()
  }
  return (
    <section
      className={`${notesCss.task} ${css.challenge}`}
      aria-label={isTask ? texts.task : texts.challenge}
      data-task={isTask}
      hidden={isHidden}
    >
      <details ref={details} open={!compact}>
        <summary>{isTask ? title : texts.heading(title)}</summary>
        <p>{text(challenge.task)}</p>
        {isTask ? <TaskSettings task={challenge} pattern={pattern} run={run} /> : <Limits challenge={challenge} />}
        <div className={css.row}>
          <button
            type="button"
            className={controls.link}
            aria-expanded={isHintShown}
            onClick={() => setHintShown(!isHintShown)}
          >
            {texts.hint}
          </button>
          <button type="button" className={controls.link} onClick={() => showChallenge(pattern, challenge, run.notes)}>
            {texts.startAgain}
          </button>
          <button type="button" className={controls.link} onClick={() => leaveChallenge(run)}>
            {isTask ? texts.leaveTask : texts.leave}
          </button>
        </div>
        <div aria-live="polite">{isHintShown && <Hints challenge={challenge} />}</div>
      </details>
      <AttemptStatus challenge={challenge} pattern={pattern} run={run} onShowSettings={unfold} />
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
        {text(hint)}{' '}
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

function Limits({ challenge: { limits, setup } }: Pick<Props, 'challenge'>) {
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
      {rows.map(([label, value]) => (
        <li key={label}>
          <b>{texts.labelled(label)}</b> {value}
        </li>
      ))}
      {kinds.some((kind) => kind === 'crash' || kind === 'partition') && <li>{texts.repairsAreFree}</li>}
    </ul>
  )
}

/** Scrolls the hint into view. On a small screen it could otherwise appear outside the visible part of the text. */
function scrollToHint(hint: HTMLElement | null): void {
  hint?.scrollIntoView({ block: 'nearest' })
}
