// The changes to the ring that the accounts of both claims cite.

import { withTransit } from '../../../pattern-parts/accounts/inTransit.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { AccountStep, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { joinSentences } from '../../../text/sentences.ts'
import type { ChordSettings } from '../parameters.ts'
import { nodeFields } from '../protocol/calls.ts'
import type { ChordTrace } from '../protocol/trace.ts'

type Run = Violation<ChordSettings, ChordTrace>

/** When the node last became a member of the ring, unless it has been one from the start. */
export function findArrival({ all }: Run, node: string): AccountStep[] {
  const states = all('node.state').filter((event) => event.node === node)
  const event = states.findLast(({ previous, t }) => previous === 'joining' && t > 0)
  const says = { en: `@${node} joins the ring.`, fr: `@${node} rejoint l’anneau.` }
  return event && event === states.at(-1) ? [{ event, says }] : []
}

const REPLIES = ['FindSuccessorReply', 'Neighbors', 'Pong']

/** If the step is the effect of a timeout, adds what became of the call: it was lost, or is still in transit. */
export function withFateOfCall(violation: Run, step: AccountStep): AccountStep {
  const loss = describeLoss(violation, step)
  return loss ? { ...step, says: joinSentences([step.says, loss]) } : withTransit(violation, step, REPLIES)
}

/** Says so if the node that was called is alive, and the network lost the request or its reply. */
function describeLoss({ trace, all, nodes }: Run, { event }: AccountStep): LocalizedText | undefined {
  const timeout = trace[event.cause ?? -1]
  if (timeout?.type !== 'timer.fired') return undefined
  const calledAt = trace[timeout.cause ?? -1]?.t ?? 0
  const lost = all('message.dropped').find(
    ({ t, from, to, message, reason }) =>
      t >= calledAt &&
      t <= timeout.t &&
      reason !== 'crashed' &&
      (REPLIES.includes(message.type) ? to : from) === timeout.node &&
      'call' in message &&
      timeout.timer.endsWith(` ${message.call}`),
  )
  if (!lost) return undefined
  const isReply = lost.to === timeout.node
  const callee = isReply ? lost.from : lost.to
  if (nodes(event)[callee]?.status !== 'up') return undefined
  return {
    en: `@${callee} is alive, but one lost ${isReply ? 'reply' : 'request'} is enough to evict it.`,
    fr: `@${callee} est pourtant actif, mais une seule ${isReply ? 'réponse' : 'requête'} perdue suffit à l’évincer.`,
  }
}

/** The first of the successors that the node has dropped in a row, up to the event `until`. */
export function findSilentSuccessor(violation: Run, node: string, until: TraceEvent<ChordTrace>): AccountStep[] {
  const { all, trace } = violation
  const changes = all('node.context').filter(
    (event) => event.node === node && nodeFields.changedBy(event).successor !== undefined,
  )
  const lastAdopted = changes.findLastIndex(({ cause = -1 }) => trace[cause]?.type !== 'timer.fired')
  const [adopted, dropped] = changes.slice(lastAdopted)
  const silent = adopted && nodeFields.changedBy(adopted).successor
  if (!silent || !dropped || dropped.t === until.t) return []
  const says = {
    en: `@${silent} does not reply in time, so @${node} drops it from its successor list.`,
    fr: `@${silent} ne répond pas à temps, et @${node} le retire donc de sa liste de successeurs.`,
  }
  return [withFateOfCall(violation, { event: dropped, says })]
}

export const RINGS_NEVER_MERGE = {
  en: 'Stabilization only follows successors and predecessors, so Chord never merges separate rings.',
  fr: 'La stabilisation ne suit que les successeurs et les prédécesseurs : Chord ne fusionne donc jamais des anneaux distincts.',
}
