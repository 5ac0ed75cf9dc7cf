// Confirms that a remedy has been applied, and says what the edited run shows.
import type { TestedRemedy } from '../../../runs/why/testRemedies.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { RemedyCost } from './Remedies.tsx'
import { whyTexts } from './texts.ts'
import css from './Why.module.css'

interface Props {
  readonly remedy: TestedRemedy
  /** True if the edited run has a violation of the claim too, which is explained below. */
  readonly isViolated: boolean
}

export function AppliedRemedy({ remedy, isViolated }: Props) {
  const { language, playback } = useMessages()
  const texts = useTexts(whyTexts)
  const isSimulated = useSession(({ done, outdated }) => done && !outdated)
  const hasWorked = isSimulated && !isViolated
  const result = hasWorked ? remedy.gain[language] : isSimulated ? texts.stillViolated : texts.simulating
  return (
    <section className={css.applied} data-worked={hasWorked}>
      <div className={css.row}>
        <h3>
          {hasWorked && <Icon name="check" size={16} />} <span>{remedy.text[language]}</span>
        </h3>
        <button type="button" className={controls.button} onClick={useSession.getState().undo}>
          {playback.undo}
        </button>
      </div>
      <p role="status">{result}</p>
      {hasWorked && <RemedyCost remedy={remedy} />}
    </section>
  )
}
