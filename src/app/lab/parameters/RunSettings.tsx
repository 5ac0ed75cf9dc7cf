// The settings in the Lab tab. It offers the safeguards and the variant, and unfolds into all parameters.

import { Fragment, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Parameter } from '../../../pattern-api/parameter.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { choosePanels } from '../../ui/state/panels.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { adjustableParameters, selectableVariants } from './adjustable.ts'
import { useLatestSetting } from './latestSetting.ts'
import { ParameterTitle } from './ParameterTitle.tsx'
import css from './RunSettings.module.css'
import { SettingAnswer } from './SettingAnswer.tsx'
import { VariantPicker } from './VariantPicker.tsx'

const ParametersPanel = lazyComponent(async () => (await import('./ParametersPanel.tsx')).ParametersPanel)

interface Props {
  readonly pattern: Pattern
  readonly run: Run
}

export function RunSettings({ pattern, run }: Props) {
  const m = useMessages()
  const isOpen = useUiStore((ui) => ui.parametersOpen)
  const [wasToggled, setToggled] = useState(false)
  // A challenge is solved with faults alone, so it does not invite the learner to change its settings.
  const hasShortcuts = !isOpen && run.challenge === undefined
  return (
    <div className={css.settings}>
      {hasShortcuts && <Safeguards pattern={pattern} run={run} />}
      {hasShortcuts && selectableVariants(pattern, run).length > 1 && (
        <VariantPicker pattern={pattern} variant={run.variant} />
      )}
      <button
        type="button"
        className={css.toggle}
        aria-expanded={isOpen}
        onClick={() => {
          setToggled(true)
          choosePanels({ parametersOpen: !isOpen })
        }}
      >
        {m.parameters.all}
        <Icon name={isOpen ? 'chevronUp' : 'chevronDown'} size={14} />
      </button>
      {isOpen && <ParametersPanel pattern={pattern} run={run} isJustOpened={wasToggled} />}
    </div>
  )
}

function Safeguards({ pattern, run }: Props) {
  const m = useMessages()
  const settings = useSession((session) => session.settings)
  // An extension of the protocol is only among all parameters, unless a run other than the opening changes it.
  const opening = pattern.situations[0]?.parameters
  const origin = useSession((session) => session.origin)
  const isChanged = ({ id, default: usual }: Parameter) =>
    [settings[id], origin?.situation.parameters[id] ?? usual].some(
      (value) => value !== usual && value !== opening?.[id],
    )
  const switches = adjustableParameters(pattern, run).filter(
    (parameter) => parameter.safeguard && parameter.kind === 'switch' && (!parameter.extension || isChanged(parameter)),
  )
  if (switches.length === 0) return null
  return (
    <section>
      <h2 className={css.heading}>{m.parameters.safeguards}</h2>
      <Switches parameters={switches} />
    </section>
  )
}

function Switches({ parameters }: Pick<Pattern, 'parameters'>) {
  const text = useText()
  const settings = useSession((session) => session.settings)
  const { setParameter } = useSession.getState()
  const latest = useLatestSetting()
  return parameters.map(({ id, help, ...parameter }) => (
    <Fragment key={id}>
      <label className={css.safeguard} title={text(help).replaceAll('`', '')}>
        <ParameterTitle {...parameter} />
        <input
          type="checkbox"
          className={controls.switch}
          checked={settings[id] === true}
          onChange={({ target }) => reportProblems(setParameter(id, target.checked))}
        />
      </label>
      {latest?.parameter.id === id && <SettingAnswer {...latest} />}
    </Fragment>
  ))
}
