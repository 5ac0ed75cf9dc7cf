// Opens the dialog that exports slides and quiz questions, whose code is loaded on demand.
import { useState } from 'react'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import type { MaterialSource } from './source.ts'
import { materialTexts } from './texts.ts'

const MaterialsDialog = lazyComponent(async () => (await import('./MaterialsDialog.tsx')).MaterialsDialog)

interface Props {
  readonly source: MaterialSource
  readonly iconOnly?: boolean
}

export function MaterialsButton({ source, iconOnly = false }: Props) {
  const { open } = useTexts(materialTexts)
  // Each click mounts a new dialog, so a click after a failed download tries again.
  const [opening, setOpening] = useState(0)
  return (
    <>
      <button
        type="button"
        className={iconOnly ? controls.icon : controls.button}
        aria-haspopup="dialog"
        {...(iconOnly && { 'aria-label': open, title: open })}
        onClick={() => setOpening(opening + 1)}
      >
        <Icon name="save" size={iconOnly ? 20 : 16} />
        {!iconOnly && <span>{open}</span>}
      </button>
      {opening > 0 && <MaterialsDialog key={opening} source={source} onClose={() => setOpening(0)} />}
    </>
  )
}
