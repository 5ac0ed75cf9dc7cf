// Says that a part of the lesson page could not be downloaded, and offers to try again.
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'

export function LoadError({ message, retry }: { readonly message: string; retry(): void }) {
  const m = useMessages()
  return (
    <p className={controls.error} role="alert">
      <span>{message}</span>{' '}
      <button type="button" className={controls.link} onClick={retry}>
        {m.page.retry}
      </button>
    </p>
  )
}
