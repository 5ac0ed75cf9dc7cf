// Lists the user's changes to the run as it was opened. Each can be taken back, and a line can be adjusted. While it is in view,
// it confirms an edit in place of a notice.
import { useId, useMemo, useRef } from 'react'
import { findChallenge } from '../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { challengeRun } from '../../../pattern-api/initialRuns.ts'
import { type Change, listChanges } from '../../../session/changes.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { useSession } from '../../../session/store.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { Run } from '../../../sim/run.ts'
import { useWording } from '../../display/narration/useWording.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { openFault } from '../../ui/state/uiStore.ts'
import { MarkOfLine } from '../ownRequest/RequestLine.tsx'
import { decimalsFor, describeAction, formatActionTime } from './describeAction.ts'
import css from './Situation.module.css'
import { StartAgainButton } from './StartAgainButton.tsx'
import { situationTexts } from './texts.ts'
import { useChangeDescriber } from './useChangeDescriber.ts'
import { useWholeRows } from './useWholeRows.ts'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
}

export function WhatYouDid({ pattern, run }: Props) {
  const m = useMessages()
  const texts = useTexts(situationTexts)
  const past = useSession((session) => session.past)
  const changes = useMemo(() => {
    // An attempt that comes from a link is the learner's too.
    const challenge = findChallenge(pattern, run.challenge)
    return listChanges(challenge ? challengeRun(pattern, challenge) : openedRunOf(run, past), run, pattern)
  }, [run, past, pattern])
  const describe = useChangeDescriber(pattern, run)
  const headingId = useId()
  const section = useRef<HTMLElement>(null)
  const list = useRef<HTMLUListElement>(null)
  // In a short window the list scrolls, and the latest change matters most.
  useWholeRows(list, changes.length)
  if (changes.length === 0) return null
  // A fault is often timed against one of the run's own lines.
  const decimals = decimalsFor(run.interventions)

  function revert(change: Change): void {
    // The button is about to disappear, and with the last one the whole section.
    ;(changes.length > 1 ? section.current : document.getElementById('stage'))?.focus({ preventScroll: true })
    reportProblems(useSession.getState().applyEdit(change.revert, 0))
  }
  function undo(): void {
    // Undoing the first edit removes the section.
    if (past.length === 1) document.getElementById('stage')?.focus({ preventScroll: true })
    useSession.getState().undo()
  }
  return (
    <section ref={section} className={css.changes} aria-labelledby={headingId} tabIndex={-1} data-what-you-did>
      <div className={css.heading}>
        <h2 id={headingId}>{texts.whatYouDid}</h2>
        <StartAgainButton />
        {past.length > 0 && (
          <button type="button" className={controls.link} onClick={undo}>
            {m.playback.undo}
          </button>
        )}
      </div>
      <ul ref={list}>
        {changes.map((change, index) => (
          <li key={index} data-kind={change.kind}>
            {change.kind === 'added' ? (
              <Action line={change.line} decimals={decimals} />
            ) : (
              <span>{describe(change)}</span>
            )}
            {change.kind === 'added' && (
              <IconButton
                icon="edit"
                size={14}
                title={texts.adjustChange(describe(change))}
                aria-haspopup="dialog"
                onClick={() => openFault(run.interventions.indexOf(change.line))}
              />
            )}
            <IconButton
              icon={change.kind === 'removed' ? 'undo' : 'close'}
              size={14}
              title={change.kind === 'removed' ? texts.restoreScript : texts.removeChange(describe(change))}
              data-deletes
              onClick={() => revert(change)}
            />
          </li>
        ))}
      </ul>
    </section>
  )
}

function Action({ line, decimals }: { readonly line: Intervention; readonly decimals: number }) {
  const wording = useWording()
  return (
    <>
      <span>{describeAction(line, wording)}</span> <MarkOfLine line={line} />
      <span className={css.time}>{formatActionTime(line, wording.lang, decimals)}</span>
    </>
  )
}
