import type { DropReason, MessageDropped, TraceTypes } from '../../sim/trace.ts'
import type { AccountStep } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

const LINK_FAULTS: Partial<Record<DropReason, LocalizedText>> = {
  partition: { en: ' in the partition', fr: ', à cause de la partition' },
  cut: { en: ', because the link is cut', fr: ', car le lien est coupé' },
}

/** `name` is the subject of the sentence. */
export function lostMessageStep(
  event: MessageDropped<TraceTypes>,
  name: LocalizedText = { en: 'A message', fr: 'Un message' },
): AccountStep {
  const { from, to, reason } = event
  const fault = LINK_FAULTS[reason] ?? { en: '', fr: '' }
  const says =
    reason === 'crashed'
      ? {
          en: `${name.en} from @${from} is lost, because @${to} is down.`,
          fr: `${name.fr} de @${from} se perd, car @${to} est en panne.`,
        }
      : {
          en: `${name.en} from @${from} to @${to} is lost${fault.en}.`,
          fr: `${name.fr} se perd entre @${from} et @${to}${fault.fr}.`,
        }
  return { event, says }
}
