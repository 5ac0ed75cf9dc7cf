// What the setting that was just changed did in this run, against the run before the change.
import { useEffect, useRef } from 'react'
import { useSession } from '../../../session/store.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { createWhatIfRunner } from '../../../worker/impactRunner.ts'
import { compareWith } from '../../display/comparison/comparisonActions.ts'
import { useJobResult } from '../../display/status/useJobResult.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { COMPARED_S, type SettingChange } from './latestSetting.ts'
import css from './RunSettings.module.css'
import { settingTexts } from './texts.ts'

/** An arrow key applies every value on its way, and only the last one is worth a worker. */
const SETTLING_MS = 300

export function SettingAnswer({ parameter, formerValue, job, leavesOutFault }: SettingChange) {
  const texts = useTexts(settingTexts)
  const text = useText()
  // A comparison lists the differences itself, and a learner's program has its checks.
  const isAnswered = useSession(
    ({ comparison, run }) => (!comparison || !!comparison.pair) && run?.program === undefined,
  )
  const outcome = useJobResult(createWhatIfRunner, isAnswered ? job : null, SETTLING_MS)
  const answer = useRef<HTMLDivElement>(null)
  useEffect(() => (outcome && answer.current ? keepInView(answer.current) : undefined), [outcome])
  if (!outcome) return null
  const isPending = outcome === 'pending'
  const says = isPending ? texts.comparing : `${text(outcome.says)} ${leavesOutFault ? texts.partial(COMPARED_S) : ''}`
  return (
    <div ref={answer} className={css.answer}>
      <p aria-live="polite">{keepUnitsWithNumbers(says.trim())}</p>
      {!isPending && !outcome.isIdle && (
        <button
          type="button"
          className={controls.link}
          onClick={() => compareWith({ parameters: { [parameter.id]: formerValue } })}
        >
          {texts.compare}
        </button>
      )}
    </div>
  )
}

/**
 * Keeps the answer in view, and above all its control, until the user does something else. The status and the list of changes
 * come and grow above them. Returns a function that stops.
 */
function keepInView(answer: HTMLElement): () => void {
  const scroll = () => {
    answer.scrollIntoView({ block: 'nearest' })
    const control = answer.previousElementSibling?.querySelector('input, select')
    control?.scrollIntoView({ block: 'nearest' })
  }
  const observer = new ResizeObserver(() => requestAnimationFrame(scroll))
  observer.observe(answer.closest('[data-has-card]') ?? answer)
  const listening = new AbortController()
  const stop = () => {
    observer.disconnect()
    listening.abort()
  }
  for (const type of ['wheel', 'pointerdown', 'keydown'])
    addEventListener(type, stop, { capture: true, passive: true, signal: listening.signal })
  return stop
}
