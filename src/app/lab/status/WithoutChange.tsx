// At the end of a “what if?”, the status that the same run has without the user's change.
import type { BaselineEnd } from '../../../impact/baselineEnd.ts'
import { LEVEL_NAMES } from '../../../impact/status/levelNames.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './WithoutChange.module.css'

export function WithoutChange({ change, status, hasStoppedScript }: BaselineEnd) {
  const { language } = useMessages()
  const texts = statusTexts[language]
  const title = texts.without(change[language], useSideNames().open)
  const level = status !== 'same' && status.level
  const says = status === 'same' ? texts.sameStatus : status.says[language]
  return (
    <div className={css.without} data-without>
      <h3>{hasStoppedScript ? texts.ifStoryStops(title) : title}</h3>
      <p>{keepUnitsWithNumbers(level ? `${LEVEL_NAMES[level][language]}. ${says}` : says)}</p>
    </div>
  )
}
