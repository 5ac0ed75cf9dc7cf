// The teacher's points and comment for one row, where they cannot be edited.
import type { Adjustment } from '../../../marking/adjustment.ts'
import { formatNumber } from '../../../text/numbers.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import css from './Results.module.css'
import { markingTexts } from './texts.ts'
import { usePartTitle } from './usePartTitle.ts'

export function EntryList({ adjustment }: { readonly adjustment: Adjustment }) {
  const { language } = useMessages()
  const texts = useTexts(markingTexts)
  const titleOf = usePartTitle()
  const entries = Object.entries(adjustment.points).flatMap(([id, typed]) => {
    const maximum = adjustment.bases?.[id]?.maximum
    const points = maximum === undefined ? typed : `${typed} / ${formatNumber(maximum, language)}`
    return typed.trim() ? [texts.yourPoints(titleOf(id), points)] : []
  })
  if (adjustment.comment.trim()) entries.push(texts.yourComment(adjustment.comment))
  return entries.map((entry, index) => (
    <p key={index} className={css.entry}>
      {entry}
    </p>
  ))
}
