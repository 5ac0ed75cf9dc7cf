// Presents the design challenge that the open run attempts. The task can be folded, and the check stays visible.

import { useState } from 'react'
import { findDesignChallenge } from '../../../designer/challenges/registry.ts'
import { countWorkers } from '../../../designer/challenges/rules.ts'
import { describeObjective } from '../../../designer/objectives/wording.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import type { DesignDocument, Run } from '../../../sim/run.ts'
import notesCss from '../../lab/notes/Notes.module.css'
import shared from '../../learn/challenges/Challenge.module.css'
import { leaveChallenge } from '../../learn/challenges/leaveChallenge.ts'
import { PredictionLink } from '../../learn/challenges/PredictionLink.tsx'
import { challengeTexts } from '../../learn/challenges/texts.ts'
import { useAutoCollapse } from '../../learn/challenges/useAutoCollapse.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import type { SavedDesign } from '../saved/savedDesign.ts'
import { useDesign } from '../state/currentDesign.ts'
import { startAgain } from './attempt.ts'
import { CheckStatus } from './CheckStatus.tsx'
import css from './DesignChallenge.module.css'
import { describeGoal } from './goals.ts'
import { resumeAttempt } from './resumeAttempt.ts'
import { designChallengeTexts } from './texts.ts'
import { useSavedAttempt } from './useSavedAttempt.ts'

interface Props {
  readonly document: DesignDocument
  readonly pattern: Pattern
  readonly run: Run
}

export function DesignChallengeTask({ document, pattern, run }: Props) {
  const common = useTexts(challengeTexts)
  const texts = useTexts(designChallengeTexts)
  const text = useText()
  const { language } = useMessages()
  const compact = useCompact()
  const design = useDesign(document)
  const editCount = useSession(({ past }) => Math.min(past.length, 1))
  const details = useAutoCollapse({ folds: compact, startsOpen: true, editCount })
  const [hintCount, setHintCount] = useState(0)
  const challenge = findDesignChallenge(run.challenge, language)
  const attempt = useSavedAttempt(challenge, document)
  if (!challenge) return null
  const { title, task, hints, budget, start, queueObjectives = [] } = challenge
  const workers = countWorkers(design)
  const resume = async (saved: SavedDesign) => {
    // The button is about to disappear.
    details.current?.querySelector('summary')?.focus()
    const why = await resumeAttempt(saved)
    if (why) useSession.getState().showNotice(why)
  }
  return (
    <section className={`${notesCss.task} ${shared.challenge} ${css.task}`} aria-label={common.challenge}>
      <details ref={details} open={!compact}>
        <summary>{common.heading(text(title))}</summary>
        <p>{text(task)}</p>
        <ul className={css.goals} aria-label={common.goal}>
          {[...start.objectives, ...queueObjectives].map((objective) => (
            <li key={JSON.stringify(objective)} title={text(describeObjective(objective).sentence)}>
              {describeGoal(objective, language)}
            </li>
          ))}
          <li title={texts.budgetHelp} data-exceeded={workers > budget}>
            {texts.budget(workers, budget)}
          </li>
        </ul>
        {hints.slice(0, hintCount).map((hint) => (
          <p key={hint.en} ref={focusHint} tabIndex={-1} className={css.hint}>
            {text(hint)}
          </p>
        ))}
        <div className={shared.row}>
          {hintCount < hints.length && (
            <button type="button" className={controls.link} onClick={() => setHintCount(hintCount + 1)}>
              {hintCount === 0 ? common.hint : texts.nextHint}
            </button>
          )}
          <PredictionLink run={run} />
          <button type="button" className={controls.link} onClick={() => startAgain(challenge)}>
            {common.startAgain}
          </button>
          <button type="button" className={controls.link} onClick={() => leaveChallenge(run)}>
            {common.leave}
          </button>
        </div>
      </details>
      {attempt && (
        <div className={shared.row}>
          <button type="button" className={controls.primary} onClick={() => resume(attempt)}>
            {texts.resume}
          </button>
        </div>
      )}
      <CheckStatus challenge={challenge} design={design} pattern={pattern} run={run} isPrimary={!attempt} />
    </section>
  )
}

/** A new hint takes the focus, which reads it aloud and scrolls it into view. */
function focusHint(hint: HTMLElement | null): void {
  hint?.focus()
}
