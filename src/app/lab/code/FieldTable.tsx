// A node's fields, before and after one event.
import type { HandledEvent } from '../../../runs/code/handledEvent.ts'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './Code.module.css'
import { codeTexts } from './texts.ts'

export function FieldTable({ fields, isRestart }: Pick<HandledEvent, 'fields' | 'isRestart'>) {
  const texts = useTexts(codeTexts)
  const print = (value: string | null) => (value === null ? texts.missing : <code translate="no">{value}</code>)
  if (fields.length === 0) return <p className={css.note}>{texts.noChange}</p>
  return (
    <table className={css.fields}>
      <thead>
        <tr>
          <th scope="col">{texts.field}</th>
          <th scope="col">{isRestart ? texts.beforeRestart : texts.before}</th>
          <th scope="col">{texts.after}</th>
        </tr>
      </thead>
      <tbody>
        {fields.map(({ name, before, after }) => (
          <tr key={name} data-changed={before !== after}>
            <th scope="row">
              <code translate="no">{name}</code>
            </th>
            <td>{print(before)}</td>
            <td>{before === after ? texts.unchanged : print(after)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
