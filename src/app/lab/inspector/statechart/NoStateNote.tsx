import { useTexts } from '../../../ui/i18n/messages.ts'
import { type DetailTexts, detailTexts } from '../detailTexts.ts'
import css from './Statechart.module.css'

type NoStateReason = keyof DetailTexts['notes']

/** Says why no state is lit. */
export function NoStateNote({ reason }: { readonly reason: NoStateReason }) {
  return (
    <span className={css.noStateNote} data-fault={reason === 'crashed'}>
      {useTexts(detailTexts).notes[reason]}
    </span>
  )
}
