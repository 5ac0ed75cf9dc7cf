// The field of every number in a design.
import type { ReactNode } from 'react'
import type { NumberRule } from '../../../../designer/document/fieldRules.ts'
import controls from '../../../ui/components/controls.module.css'
import { useMessages } from '../../../ui/i18n/messages.ts'
import css from './fields.module.css'
import { type FieldProps, Row } from './Row.tsx'
import { readNumber } from './readNumber.ts'
import { useDraft } from './useDraft.ts'

export interface OfferProps {
  /** The number that was refused. */
  readonly typed: number
  onTaken(): void
}

export type RenderOffer = (props: OfferProps) => ReactNode

interface Props extends FieldProps<number | undefined> {
  readonly rule: NumberRule
  readonly unit?: string
  /** If set, the field may be left empty, and then shows this word. */
  readonly whenEmpty?: string
  /** Shown under a refusal, to offer another way of getting that number. */
  readonly renderOffer?: RenderOffer | undefined
}

export function NumberField({ value, rule, whenEmpty, renderOffer, onChange, ...row }: Props) {
  const { format, language } = useMessages()
  const { input, why, discard } = useDraft(value === undefined ? '' : format.field(value), (text) => {
    if (text === '' && whenEmpty !== undefined) return onChange(undefined)
    const number = readNumber(text, rule, language)
    return typeof number === 'number' ? onChange(number) : number
  })
  const typed = why && readNumber(input.value, { ...rule, max: Number.POSITIVE_INFINITY }, language)
  const onTaken = () => {
    discard()
    input.ref.current?.focus()
  }
  return (
    <>
      <Row {...row} why={why}>
        {(control) => (
          <input
            {...control}
            {...input}
            inputMode={rule.isInteger ? 'numeric' : 'decimal'}
            placeholder={whenEmpty}
            className={`${controls.field} ${css.number}`}
          />
        )}
      </Row>
      {typeof typed === 'number' && renderOffer?.({ typed, onTaken })}
    </>
  )
}
