// One sentence for any fault, including when it ends, for the steps of an explanation. Nodes are mentions (`@n1`).
import { formatClockSeconds, formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mention, mentionLabel } from '../../../text/mentions.ts'
import { withDecimalComma } from '../../../text/punctuation.ts'
import type { Intervention } from '../../intervention.ts'
import { renameNodes } from '../renameNodes.ts'
import { describeFaultStart, linkCaption } from './faultCaptions.ts'

export function describeFault(intervention: Intervention): LocalizedText {
  const fault = renameNodes(intervention, intervention.kind === 'partition' ? mentionLabel : mention)
  const start = describeUncaptioned(fault) ?? (describeFaultStart(fault, formatDuration(0)) as LocalizedText)
  if (!('from' in fault) || fault.to === undefined) return start
  const end = formatClockSeconds(fault.to)
  return { en: `${start.en.slice(0, -1)}, until ${end.en}.`, fr: `${start.fr.slice(0, -1)}, jusqu’à ${end.fr}.` }
}

/** The faults that `describeFaultStart` leaves out. */
function describeUncaptioned(fault: Intervention): LocalizedText | null {
  switch (fault.kind) {
    case 'crash':
      return { en: `${fault.node} crashes.`, fr: `${fault.node} plante.` }
    case 'pause':
      return { en: `${fault.node} is paused.`, fr: `${fault.node} est en pause.` }
    case 'duplicate':
      return linkCaption(
        fault.link,
        `now duplicates ${fault.percent}% of messages.`,
        `duplique maintenant ${withDecimalComma(fault.percent)}\u202f% des messages.`,
      )
    case 'reorder':
      return linkCaption(fault.link, 'now reorders messages.', 'livre maintenant les messages dans le désordre.')
    case 'dropMessage':
      return { en: `Message #${fault.message} is lost.`, fr: `Le message n°\u202f${fault.message} est perdu.` }
    case 'delayMessage': {
      const { en, fr } = formatDuration(fault.byUs)
      return {
        en: `Message #${fault.message} is delayed by ${en}.`,
        fr: `Le message n°\u202f${fault.message} est retardé de ${fr}.`,
      }
    }
    case 'skew': {
      const { en, fr } = formatDuration(Math.abs(fault.byUs))
      const isForward = fault.byUs > 0
      return {
        en: `The clock of ${fault.node} jumps ${isForward ? 'forward' : 'back'} by ${en}.`,
        fr: `L’horloge de ${fault.node} ${isForward ? 'avance' : 'recule'} d’un coup de ${fr}.`,
      }
    }
    case 'drift':
      return {
        en: `The clock of ${fault.node} now runs at ${fault.rate} times its normal speed.`,
        fr: `L’horloge de ${fault.node} tourne maintenant à ${withDecimalComma(fault.rate)} fois sa vitesse normale.`,
      }
    default:
      return null
  }
}
