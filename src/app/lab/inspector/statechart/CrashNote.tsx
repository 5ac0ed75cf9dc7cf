import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import css from './Statechart.module.css'

/** Says why no state is lit. */
export function CrashNote() {
  return <span className={css.crashNote}>{useTexts(detailTexts).crashed}</span>
}
