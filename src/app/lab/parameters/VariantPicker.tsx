// A drop-down menu that selects the variant.
import { useId } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { Select } from '../../ui/components/Select.tsx'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import css from './RunSettings.module.css'

export function VariantPicker({ pattern, variant }: { readonly pattern: Pattern; readonly variant: string }) {
  const m = useMessages()
  const text = useText()
  const id = useId()
  return (
    <div className={css.variant}>
      <label className={css.heading} htmlFor={id}>
        {m.parameters.variant}
      </label>
      <Select
        id={id}
        value={variant}
        choices={pattern.variants.map(({ id: value, title }) => ({ value, title: text(title) }))}
        onChange={(value) => reportProblems(useSession.getState().setVariant(value))}
      />
    </div>
  )
}
