// All parameters: the variant, its safeguards and other settings, and the run's seed and length.

import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Parameter, SettingsWarning } from '../../../pattern-api/parameter.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import { flipParameter } from '../../../runs/comparison.ts'
import { originalSettingsOf } from '../../../session/changes.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { compareWith } from '../../display/comparison/comparisonActions.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { useSettingsWarnings } from '../../ui/notices/useSettingsWarnings.ts'
import { adjustableParameters } from './adjustable.ts'
import { useLatestSetting } from './latestSetting.ts'
import { ParameterRow } from './ParameterRow.tsx'
import css from './Parameters.module.css'
import { RunFields } from './RunFields.tsx'
import { SettingAnswer } from './SettingAnswer.tsx'
import { VariantPicker } from './VariantPicker.tsx'

const ROWS_REVEALED = 4

interface Props {
  readonly pattern: Pattern
  readonly run: Run
}

/** Scrolls as little as it takes to show the first rows, which a long list of actions can push out of view. */
function reveal(panel: HTMLElement | null): void {
  panel?.querySelectorAll('[data-kind]')[ROWS_REVEALED - 1]?.scrollIntoView({ block: 'nearest' })
}

export function ParametersPanel({ pattern, run, isJustOpened }: Props & { readonly isJustOpened?: boolean }) {
  const m = useMessages()
  const text = useText()
  const variant = pattern.variants.find((candidate) => candidate.id === run.variant)
  const applicable = adjustableParameters(pattern, run)
  const safeguards = applicable.filter((parameter) => parameter.safeguard)
  const otherParameters = applicable.filter((parameter) => !parameter.safeguard)
  return (
    <div ref={isJustOpened ? reveal : undefined} className={css.parameters}>
      {!run.design && (
        <section aria-label={m.parameters.variant}>
          {run.exercise === undefined && <VariantPicker pattern={pattern} variant={run.variant} />}
          {variant && <p className={css.description}>{text(variant.summary)}</p>}
        </section>
      )}
      {safeguards.length > 0 && (
        <section>
          <h2>{m.parameters.safeguards}</h2>
          <ParameterRows parameters={safeguards} pattern={pattern} run={run} />
        </section>
      )}
      {!run.design && (
        <section>
          <h2>{m.parameters.protocol}</h2>
          <ParameterRows parameters={otherParameters} pattern={pattern} run={run} />
        </section>
      )}
      <section>
        <h2>{m.parameters.run}</h2>
        <RunFields run={run} />
      </section>
    </div>
  )
}

interface ParameterRowsProps extends Props {
  readonly parameters: readonly Parameter[]
  /** Leaves out the answer and the comparisons, where the panel closes after a change. */
  readonly isBrief?: boolean
}

export function ParameterRows({ parameters, pattern, run, isBrief }: ParameterRowsProps) {
  const settings = useSession((session) => session.settings)
  const setParameter = useSession((session) => session.setParameter)
  const warnings = useSettingsWarnings()
  const latest = useLatestSetting()
  const opened = useSession(({ origin, past }) => (origin?.isEdited === false ? run : openedRunOf(run, past)))
  const original = originalSettingsOf(opened, run, pattern)
  const defaults = resolveSettings(pattern, run.variant, {})
  const rows = [latest?.parameter, ...adjustableParameters(pattern, run)].map((parameter) => parameter?.id)
  /** A warning about several settings is shown once: under the one that was just changed, or else the first. */
  const rowOf = (warning: SettingsWarning) => rows.find((id) => id && warning.parameters.includes(id))
  return parameters.map((parameter) => (
    <ParameterRow
      key={parameter.id}
      parameter={parameter}
      value={settings[parameter.id] ?? parameter.default}
      defaultValue={defaults[parameter.id] ?? parameter.default}
      originalValue={original[parameter.id] ?? parameter.default}
      warnings={warnings.filter((warning) => rowOf(warning) === parameter.id)}
      answer={!isBrief && latest?.parameter.id === parameter.id && <SettingAnswer {...latest} />}
      onChange={(value) => reportProblems(setParameter(parameter.id, value))}
      onCompare={
        parameter.safeguard && !isBrief ? () => compareWith(flipParameter(parameter, run, pattern)) : undefined
      }
    />
  ))
}
