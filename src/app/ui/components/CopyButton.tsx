// A button that copies text to the clipboard and briefly confirms it.
import { useEffect, useState } from 'react'
import { accessibleName } from '../../../text/accessibleName.ts'
import { Icon } from '../../../view/icons.tsx'
import { copyText } from '../browser/copyText.ts'
import { useMessages } from '../i18n/messages.ts'
import controls from './controls.module.css'

interface Props {
  /** The text to copy, or a function that computes it on click. */
  readonly text: string | (() => string)
  readonly title: string
  readonly primary?: boolean
  readonly disabled?: boolean
  /** If true, the button shows only its icon. */
  readonly compact?: boolean
  onCopy?(): void
}

const CONFIRMATION_MS = 2000

export function CopyButton({ text, title, primary = false, disabled = false, compact = false, onCopy }: Props) {
  const m = useMessages()
  const [copied, setCopied] = useState(false)
  useEffect(() => {
    if (!copied) return
    const timer = setTimeout(() => setCopied(false), CONFIRMATION_MS)
    return () => clearTimeout(timer)
  }, [copied])

  const copy = async () => {
    onCopy?.()
    setCopied(await copyText(typeof text === 'string' ? text : text()))
  }
  return (
    <button
      type="button"
      className={compact ? controls.icon : primary ? controls.primary : controls.button}
      disabled={disabled}
      aria-label={accessibleName(title, copied ? m.copied : title)}
      title={compact ? title : undefined}
      onClick={() => void copy()}
    >
      <Icon name={copied ? 'check' : 'copy'} size={16} />
      <span aria-live="polite" className={compact ? 'visually-hidden' : undefined}>
        {copied ? m.copied : title}
      </span>
    </button>
  )
}
