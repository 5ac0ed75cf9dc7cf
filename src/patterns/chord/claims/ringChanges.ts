// The changes to the ring that the accounts of both claims cite.

import { withTransit } from '../../../pattern-parts/accounts/inTransit.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { AccountStep, Violation } from '../../../sim/violation.ts'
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

export const withChordTransit = (violation: Run, step: AccountStep) =>
  withTransit(violation, step, ['FindSuccessorReply', 'Neighbors', 'Pong'])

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
  return [withChordTransit(violation, { event: dropped, says })]
}

export const RINGS_NEVER_MERGE = {
  en: 'Stabilization only follows successors and predecessors, so Chord never merges separate rings.',
  fr: 'La stabilisation ne suit que les successeurs et les prédécesseurs : Chord ne fusionne donc jamais des anneaux distincts.',
}
