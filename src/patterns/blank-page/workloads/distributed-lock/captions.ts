// Says who gets the lock, who gets it too soon, and who waits too long.
import type { Caption, Captions } from '../../../../pattern-api/caption.ts'
import type { ClaimViolated } from '../../../../sim/trace.ts'
import { formatDuration } from '../../../../text/durations.ts'
import { type History, historyFold, type Request } from './history.ts'

export const captions: Captions<History> = {
  start: historyFold.start,
  next: (before, event, emit, id) => {
    const history = historyFold.next(before, event, id)
    if (event.type === 'claim.violated' && event.claim === 'lock-answered') emit(describeWait(history, event))
    if (event.type === 'operation.completed' && event.outcome === 'ok')
      emit(describeGrant(before, history, event.client, event.t))
    return history
  },
}

function describeGrant(before: History, after: History, client: string, t: number): Caption {
  const [holder] = before.holds
  if (!holder)
    return {
      node: client,
      says: { en: `@${client} gets the lock.`, fr: `@${client} obtient le verrou.` },
    }
  const held = formatDuration(t - holder.t)
  const isLatecomer = after.respected !== before.respected && after.respected !== 'tested'
  return {
    node: client,
    explains: isLatecomer ? ['lock-exclusive', 'lock-respected'] : ['lock-exclusive'],
    says: {
      en: `@${client} gets the lock, but @${holder.client} got it ${held.en} ago and still holds it.`,
      fr: `@${client} obtient le verrou, alors que @${holder.client} le détient déjà depuis ${held.fr}.`,
    },
  }
}

function describeWait({ requests }: History, violation: ClaimViolated): Caption {
  const { client, message, t } = requests.find(({ id }) => id === violation.evidence[0]) as Request
  const wait = formatDuration(violation.t - t)
  return {
    node: client,
    explains: [violation.claim],
    says: {
      en: `@${client} first sent “${message.type}” ${wait.en} ago, and still has no reply.`,
      fr: `@${client} a envoyé « ${message.type} » il y a ${wait.fr}, et n’a toujours pas de réponse.`,
    },
  }
}
