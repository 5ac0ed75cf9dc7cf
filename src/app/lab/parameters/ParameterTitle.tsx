import type { Parameter } from '../../../pattern-api/parameter.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './RunSettings.module.css'

/** Among safeguards, a switch is expected to protect when it is on, so an exception says that it does not. */
export function ParameterTitle({ title, isUnsafeWhenOn }: Pick<Parameter, 'title' | 'isUnsafeWhenOn'>) {
  const { language, parameters } = useMessages()
  return (
    <span>
      <span>{title[language]}</span>
      {isUnsafeWhenOn && <small className={css.unsafe}>{` (${parameters.unsafeWhenOn})`}</small>}
    </span>
  )
}
