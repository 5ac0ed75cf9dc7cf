// Tells screen readers each change of level, and the first sentence after an action. The card changes too often for that.
import { cardLevel, cardSentence, type ShownViolation } from '../../display/status/shownLevel.ts'
import { useShownStatus } from '../../display/status/statusStore.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { useMessages } from '../../ui/i18n/messages.ts'

export function StatusAnnouncer({ violation }: { readonly violation: ShownViolation | undefined }) {
  const { language } = useMessages()
  const status = useShownStatus(({ announced }) => announced)
  const level = status && cardLevel(status, violation, language)
  const name = level ? `${level.name}. ` : ''
  return (
    <p className="visually-hidden" aria-live="polite">
      {status && statusTexts[language].announce(name + cardSentence(status, violation, language))}
    </p>
  )
}
