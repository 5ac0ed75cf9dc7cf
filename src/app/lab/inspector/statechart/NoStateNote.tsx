import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import type { LiveChart } from './liveChart.ts'
import css from './Statechart.module.css'

/** Says why no state is lit. */
export function NoStateNote({ note }: Pick<LiveChart, 'note'>) {
  const { notes } = useTexts(detailTexts)
  if (!note) return null
  return (
    <span className={css.noStateNote} data-fault={note === 'crashed' || note === 'lost'}>
      {notes[note]}
    </span>
  )
}
