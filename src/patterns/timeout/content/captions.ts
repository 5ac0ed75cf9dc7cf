// Captions that explain each timeout, and what the servers do with the abandoned call.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { MessageSent, OperationCompleted } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { heldCalls, LAST_SERVER, type Work, workFold } from '../claims/work.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { type TimeoutTrace, timers } from '../protocol/trace.ts'

export function captions({ callTimeout, serverTimeout, timeouts }: TimeoutSettings, variant: string): Captions {
  const clientLimit = formatDuration(callTimeout * US_PER_MS)
  const serverLimit = formatDuration(serverTimeout * US_PER_MS)
  const hasTimedOut = ({ open }: Work, { id, t }: OperationCompleted<TimeoutTrace>) =>
    timeouts && t - (open.get(id) ?? t) >= callTimeout * US_PER_MS
  return captionsFromFold(workFold, (event, before, after) => {
    switch (event.type) {
      case 'operation.completed':
        // A call also ends with an unknown outcome when the client crashes.
        if (event.outcome !== 'unknown' || !hasTimedOut(before, event)) return null
        return describeClientTimeout(after, event.id, clientLimit, variant)
      case 'timer.fired':
        return timers.about(event.timer, 'callTimeout') !== undefined && describeServerTimeout(event.node, serverLimit)
      case 'message.sent':
        if (carriesClientBudget(event)) return describeBudget(clientLimit)
        return isWasted(event, after) && describeWastedCall(event.message.call)
      default:
        return null
    }
  })
}

const carriesClientBudget = ({ from, message }: MessageSent<TimeoutTrace>) =>
  from === 'client' && message.type === 'request' && message.timeout !== undefined

/** True if the last server has executed a call that the client no longer waits for. */
const isWasted = ({ from, message }: MessageSent<TimeoutTrace>, { open }: Work) =>
  from === LAST_SERVER && message.type === 'response' && !open.has(message.call)

function describeBudget({ en, fr }: LocalizedText): Caption {
  const says = {
    en: `The call carries a time budget of ${en}, so every server knows when to cancel it.`,
    fr: `L’appel transmet un budget de temps de ${fr} : chaque serveur sait quand l’annuler.`,
  }
  return { node: 'client', once: 'budget', says }
}

function describeClientTimeout(work: Work, call: number, timeout: LocalizedText, variant: string): Caption {
  const endingWith = (en: string, fr: string): Caption => ({
    node: 'client',
    says: {
      en: `Call ${call} times out after ${timeout.en}${en}.`,
      fr: `L’appel ${call} expire après ${timeout.fr}${fr}.`,
    },
  })
  const held = heldCalls(work)
  if (!held.some((other) => other.call === call)) {
    const blocking = held.find(({ isAbandoned }) => isAbandoned)?.call
    if (blocking === undefined) return endingWith('', '')
    return endingWith(`, stuck behind abandoned call ${blocking}`, `, bloqué par l’appel ${blocking}, déjà abandonné`)
  }
  if (variant === 'deadline')
    return endingWith(
      '. Each server cancels it as soon as its own budget runs out',
      '. Chaque serveur l’annule dès que son propre budget est épuisé',
    )
  const caption = endingWith(', but the servers keep working on it', ', mais les serveurs continuent de le traiter')
  return { ...caption, explains: ['no-work-for-nobody'] }
}

function describeServerTimeout(node: string, { en, fr }: LocalizedText): Caption {
  const says = {
    en: `@${node} times out after waiting ${en} for the next server, which frees its worker.`,
    fr: `Le timeout de @${node} expire après ${fr} sans réponse, ce qui libère son worker.`,
  }
  return { node, says }
}

function describeWastedCall(call: number): Caption {
  const says = {
    en: `The bank finishes call ${call}, but the client has already abandoned it.`,
    fr: `La banque termine l’appel ${call}, mais le client l’a déjà abandonné.`,
  }
  return { node: LAST_SERVER, says }
}
