// The few values that a statechart shows beside its state, such as a delivery count.
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { useText } from '../../../ui/i18n/messages.ts'
import css from './Statechart.module.css'

export function ChartValues({ phrases }: { readonly phrases: readonly LocalizedText[] }) {
  const text = useText()
  if (phrases.length === 0) return null
  return (
    <ul className={css.values}>
      {phrases.map((phrase, position) => (
        <li key={position}>{text(phrase)}</li>
      ))}
    </ul>
  )
}
