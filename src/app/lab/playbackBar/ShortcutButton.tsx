import type { IconName } from '../../../view/icons.tsx'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'

interface Props {
  readonly icon: IconName
  readonly title: string
  readonly shortcut: string
  readonly disabled?: boolean
  /** Unlike `disabled`, this lets the button keep the focus. */
  readonly 'aria-disabled'?: boolean
  onClick(): void
}

const ARIA_KEYS: Readonly<Record<string, string>> = { '←': 'ArrowLeft', '→': 'ArrowRight' }

/** An icon button whose tooltip gives its keyboard shortcut. */
export function ShortcutButton({ icon, title, shortcut, onClick, ...state }: Props) {
  const m = useMessages()
  return (
    <IconButton
      icon={icon}
      size={18}
      aria-label={title}
      title={m.playback.withShortcut(title, shortcut)}
      aria-keyshortcuts={ARIA_KEYS[shortcut] ?? shortcut}
      {...state}
      onClick={() => onClick()}
    />
  )
}
