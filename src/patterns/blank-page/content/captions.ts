// The captions of every workload: the first request, the first message of each type between nodes, and a late reply.
import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { combineCaptions } from '../../../pattern-parts/views/folds.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { ClaimViolated, MessageDelivered, MessageSent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { BlankSettings } from '../parameters.ts'
import { isNode } from '../protocol/cluster.ts'
import { workloadOf } from '../workloads/workloads.ts'

/** Its state has the clients' requests, by the id of the event that delivered them. */
const trafficCaptions: Captions<SortedMap<MessageDelivered>> = {
  start: SortedMap.EMPTY,
  next: (requests, event, emit, id) => {
    if (event.type === 'message.delivered' && !isNode(event.from)) return requests.set(id, event)
    if (event.type === 'message.sent' && isNode(event.to)) emit(describeFirst(event))
    if (event.type === 'claim.violated' && event.evidence.length === 1) {
      const request = requests.get(event.evidence[0] as number)
      if (request) emit(describeUnanswered(request, event))
    }
    return requests
  },
}

function describeFirst({ from, to, message: { type } }: MessageSent): Caption {
  return {
    node: from,
    once: isNode(from) ? `first ${type}` : 'request',
    says: { en: `@${from} sends “${type}” to @${to}.`, fr: `@${from} envoie « ${type} » à @${to}.` },
  }
}

function describeUnanswered({ from, to, message, t }: MessageDelivered, violation: ClaimViolated): Caption {
  const wait = formatDuration(violation.t - t)
  return {
    node: to,
    explains: [violation.claim],
    says: {
      en: `@${to} received @${from}’s “${message.type}” ${wait.en} ago, and still has not answered.`,
      fr: `@${to} a reçu « ${message.type} » de @${from} il y a ${wait.fr}, et n’a toujours pas répondu.`,
    },
  }
}

export function captions(settings: BlankSettings, workload: string): Captions {
  const own = workloadOf(workload).captions?.(settings)
  return own ? combineCaptions(own, trafficCaptions) : trafficCaptions
}
