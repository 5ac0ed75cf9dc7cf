// Opens the dialog that exports a clip, whose code is loaded on demand.
import { useState } from 'react'
import { IconButton } from '../../../ui/components/IconButton.tsx'
import { lazyComponent } from '../../../ui/lazy/lazyComponent.tsx'
import type { ScriptWriter } from './script.ts'

const ClipDialog = lazyComponent(async () => (await import('./ClipDialog.tsx')).ClipDialog, undefined, {
  preload: false,
})

interface Props {
  readonly title: string
  /** It should import its code when it is called. The dialog keeps the function that it was opened with. */
  readonly writeScript: ScriptWriter
  readonly isDisabled?: boolean
}

export function ClipButton({ title, writeScript, isDisabled = false }: Props) {
  // Each click mounts a new dialog, so a click after a failed download tries again.
  const [opening, setOpening] = useState<{ readonly key: number; readonly writeScript: ScriptWriter } | null>(null)
  const open = () => setOpening({ key: (opening?.key ?? 0) + 1, writeScript })
  return (
    <>
      <IconButton icon="film" title={title} aria-haspopup="dialog" disabled={isDisabled} onClick={open} />
      {opening && <ClipDialog key={opening.key} writeScript={opening.writeScript} onClose={() => setOpening(null)} />}
    </>
  )
}
