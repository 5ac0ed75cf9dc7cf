// The fields of a question. An answer is only marked once every field can be read.
import { type FormEvent, useId, useState } from 'react'
import { type Mark, markAnswer } from '../../../practice/mark.ts'
import type { Field, Option, Value } from '../../../practice/question.ts'
import { type Entry, readValue } from '../../../practice/readValue.ts'
import { formatValue, labelText } from '../../../practice/wording.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './Practice.module.css'
import { practiceTexts } from './texts.ts'
import type { Attempt } from './useAttempt.ts'

interface Props {
  readonly attempt: Attempt
  onChange(entries: readonly Entry[]): void
  onCheck(mark: Mark): void
}

export function AnswerForm({ attempt: { question, entries, mark }, onChange, onCheck }: Props) {
  const texts = useTexts(practiceTexts)
  const [refusals, setRefusals] = useState<readonly (LocalizedText | undefined)[]>([])

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault()
    if (mark) return
    const readings = question.fields.map((field, at) => readValue(field, entries[at] ?? ''))
    setRefusals(readings.map((reading) => ('why' in reading ? reading.why : undefined)))
    const refusedAt = readings.findIndex((reading) => 'why' in reading)
    if (refusedAt >= 0) return event.currentTarget.children[refusedAt]?.querySelector('input')?.focus()
    const answer = readings.flatMap((reading) => ('value' in reading ? [reading.value] : []))
    onCheck(markAnswer(question, answer))
  }

  function change(at: number, entry: Entry): void {
    setRefusals(refusals.map((why, other) => (other === at ? undefined : why)))
    onChange(entries.with(at, entry))
  }

  return (
    <form className={css.form} data-answer onSubmit={submit}>
      {question.fields.map((field, at) => (
        <AnswerField
          key={labelText(field.label, 'en')}
          field={field}
          entry={entries[at] ?? ''}
          refusal={refusals[at]}
          result={mark && { isRight: mark.rightFields[at] === true, expected: question.key[at] as Value }}
          onChange={(entry) => change(at, entry)}
        />
      ))}
      {!mark && (
        <div className={css.submit}>
          <button type="submit" className={controls.primary}>
            {texts.check}
          </button>
        </div>
      )}
    </form>
  )
}

interface FieldProps {
  readonly field: Field
  readonly entry: Entry
  readonly refusal: LocalizedText | undefined
  /** Null until the answer has been checked. */
  readonly result: { readonly isRight: boolean; readonly expected: Value } | null
  onChange(entry: Entry): void
}

function AnswerField(props: FieldProps) {
  const { field, entry, refusal, result, onChange } = props
  const { language } = useMessages()
  const text = useText()
  const texts = useTexts(practiceTexts)
  const id = useId()
  const label = labelText(field.label, language)
  const remark = (
    <div id={`${id}-remark`} className={css.remark} data-right={result?.isRight}>
      {refusal && <span role="alert">{text(refusal)}</span>}
      {result && (
        <>
          <span role="img" aria-label={result.isRight ? texts.rightField : texts.wrongField}>
            <Icon name={result.isRight ? 'check' : 'cross'} size={16} />
          </span>
          {!result.isRight && <span>{texts.expected(formatValue(field, result.expected, language))}</span>}
        </>
      )}
    </div>
  )
  if ('options' in field)
    return (
      <fieldset className={css.field} aria-describedby={`${id}-remark`} disabled={result !== null}>
        <legend>{label}</legend>
        <Options {...props} name={id} options={field.options} />
        {remark}
      </fieldset>
    )
  return (
    <div className={css.field}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="text"
        className={controls.field}
        value={entry}
        size={field.type !== 'number' ? 16 : field.isTime ? 10 : 5}
        // A phone's numeric keypad may have no minus sign.
        inputMode={field.type === 'number' && !field.isTime ? 'numeric' : 'text'}
        placeholder={
          field.type === 'tuple' ? texts.tupleHint(field.length) : 'max' in field ? texts.listHint : undefined
        }
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        readOnly={result !== null}
        data-right={result?.isRight}
        aria-invalid={refusal !== undefined}
        aria-describedby={`${id}-remark`}
        onChange={(event) => onChange(event.target.value)}
      />
      {remark}
    </div>
  )
}

function Options(props: FieldProps & { readonly name: string; readonly options: readonly Option[] }) {
  const { field, entry, result, name, options, onChange } = props
  const { language } = useMessages()
  const chosen = typeof entry === 'string' ? [] : entry
  const toggle = (value: string) =>
    chosen.includes(value) ? chosen.filter((one) => one !== value) : [...chosen, value]
  return (
    <div className={css.options}>
      {options.map(({ value, label }) => {
        const isExpected = result !== null && [result.expected].flat().includes(value)
        const isMarked = isExpected || (result !== null && chosen.includes(value))
        return (
          <label key={value} data-right={isMarked ? isExpected : undefined}>
            <input
              type={field.type === 'choice' ? 'radio' : 'checkbox'}
              name={name}
              checked={chosen.includes(value)}
              onChange={() => onChange(field.type === 'choice' ? [value] : toggle(value))}
            />
            <span>{labelText(label, language)}</span>
          </label>
        )
      })}
    </div>
  )
}
