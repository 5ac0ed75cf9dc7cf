// The first step of a search: the user chooses what to weaken, and how many runs to try.
import { type FormEvent, useId } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { DEFAULT_BUDGET } from '../../../search/search.ts'
import type { Claim } from '../../../sim/claim.ts'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { describePlan } from './describePlan.ts'
import css from './Search.module.css'
import type { SearchPlan } from './searchPlans.ts'
import { searchTexts } from './texts.ts'

export interface SearchOptions {
  readonly plan: SearchPlan
  /** The maximum number of runs to try. */
  readonly budget: number
}

interface Props {
  readonly pattern: Pattern
  readonly claim: Claim
  readonly plans: readonly SearchPlan[]
  readonly options: SearchOptions
  onChange(options: SearchOptions): void
  onStart(): void
}

const BUDGETS = [100, DEFAULT_BUDGET, 10_000]

export function SearchForm({ pattern, claim, plans, options, onChange, onStart }: Props) {
  const { language, format } = useMessages()
  const texts = useTexts(searchTexts)
  const id = useId()
  const firstKind = plans[0]?.kind
  const otherwise = options.plan.target.run.program === undefined ? 'noSafeguard' : 'program'
  const question = firstKind === 'remove' ? 'remove' : firstKind === 'current' ? 'unprotected' : otherwise
  const submit = (event: FormEvent) => {
    event.preventDefault()
    onStart()
  }
  return (
    <form className={css.form} onSubmit={submit}>
      <fieldset className={css.plans}>
        <legend>{texts.question[question]}</legend>
        {plans.map((plan, index) => {
          const { title, help } = describePlan(plan, pattern, claim, language)
          const isChosen = plan === options.plan
          return (
            <label key={title}>
              <input
                type="radio"
                name={id}
                checked={isChosen}
                // biome-ignore lint/a11y/noAutofocus: when the user comes back from a search, the focused button is gone.
                autoFocus={isChosen}
                data-first-focus={isChosen || undefined}
                aria-labelledby={`${id}-title-${index}`}
                aria-describedby={`${id}-help-${index}`}
                onChange={() => onChange({ ...options, plan })}
              />
              <b id={`${id}-title-${index}`}>{plan.kind === 'keep' && question === 'remove' ? texts.keepAll : title}</b>
              <span id={`${id}-help-${index}`} className={css.muted}>
                <TextWithCode text={help} />
              </span>
            </label>
          )
        })}
      </fieldset>
      <div className={css.row}>
        <button type="submit" className={controls.primary}>
          {texts.start}
        </button>
        <label className={css.budget}>
          {texts.budget}
          <select
            className={controls.select}
            value={options.budget}
            onChange={(event) => onChange({ ...options, budget: Number(event.target.value) })}
          >
            {BUDGETS.map((value) => (
              <option key={value} value={value}>
                {format.number(value)}
              </option>
            ))}
          </select>
        </label>
      </div>
    </form>
  )
}
