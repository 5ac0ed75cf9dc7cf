import type { DropReason, MessageDropped, TraceTypes } from '../../sim/trace.ts'
import type { AccountStep } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

const LOSS_REASONS: Partial<Record<DropReason, (to: string) => LocalizedText>> = {
  crashed: (to) => ({ en: `, because @${to} is down`, fr: `, car @${to} est en panne` }),
  partition: () => ({ en: ' in the partition', fr: ' à cause de la partition' }),
  cut: () => ({ en: ', because the link is cut', fr: ', car le lien est coupé' }),
}

/** `name` is the subject of the sentence. In French, it must be masculine. */
export function lostMessageStep(
  event: MessageDropped<TraceTypes>,
  name: LocalizedText = { en: 'A message', fr: 'Un message' },
): AccountStep {
  const { from, to } = event
  const reason = LOSS_REASONS[event.reason]?.(to) ?? { en: '', fr: '' }
  return {
    event,
    says: {
      en: `${name.en} from @${from} to @${to} is lost${reason.en}.`,
      fr: `${name.fr} de @${from} à @${to} est perdu${reason.fr}.`,
    },
  }
}
