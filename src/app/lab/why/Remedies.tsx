// The changes under which the same run keeps the claim. Each can be compared with the run, or applied to it.

import { useId } from 'react'
import type { TestedRemedy } from '../../../runs/why/testRemedies.ts'
import { pauseAt } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { compareWith } from '../../display/comparison/comparisonActions.ts'
import { closeWhy } from '../../display/why/whyActions.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { applyRemedy } from './applyRemedy.ts'
import { whyTexts } from './texts.ts'
import css from './Why.module.css'

interface Props {
  readonly remedies: readonly TestedRemedy[]
  /** The time of the violation (µs), at which a remedy is shown. */
  readonly atUs: number
}

export function Remedies({ remedies, atUs }: Props) {
  const texts = useTexts(whyTexts)
  const text = useText()
  const id = useId()
  // A challenge fixes the settings.
  const isChallenge = useSession(({ run }) => run?.challenge !== undefined)
  const canApply = useScreenHas('applyRemedy') && !isChallenge
  const canCompare = useScreenHas('compareRemedy')
  function compare({ comparison }: TestedRemedy): void {
    closeWhy()
    pauseAt(atUs)
    compareWith(comparison)
  }
  return (
    <ul className={css.remedies}>
      {remedies.map((remedy, index) => (
        <li key={remedy.text.en}>
          <h4 id={`${id}-${index}`}>{text(remedy.text)}</h4>
          <p>{text(remedy.gain)}</p>
          <RemedyCost remedy={remedy} />
          <div className={css.actions}>
            {canApply && (
              <button
                type="button"
                className={controls.button}
                aria-describedby={`${id}-${index}`}
                onClick={() => applyRemedy(remedy, atUs)}
              >
                {texts.apply}
              </button>
            )}
            {canCompare && (
              <button
                type="button"
                className={controls.button}
                aria-describedby={`${id}-${index}`}
                onClick={() => compare(remedy)}
              >
                {texts.compare}
              </button>
            )}
          </div>
        </li>
      ))}
    </ul>
  )
}

export function RemedyCost({ remedy }: { readonly remedy: TestedRemedy }) {
  const text = useText()
  return (
    <p className={css.note}>
      <span>{text(remedy.cost)}</span> <b>{remedy.caveats.map(text).join(' ')}</b>
    </p>
  )
}
