// What the accounts of Raft's log share: a server's log at a cited event, and the steps that often explain it.

import { diskLossLimit, findRestarts } from '../../../../pattern-parts/accounts/dataLoss.ts'
import { required } from '../../../../pattern-parts/accounts/events.ts'
import { formatTyped } from '../../../../pattern-parts/accounts/typedValues.ts'
import { RAFT_NEEDS_DISKS } from '../../../../pattern-parts/raft/accounts.ts'
import type { NodeContext, NodeState } from '../../../../sim/trace.ts'
import type { AccountStep, Mark, Violation } from '../../../../sim/violation.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import type { ConsensusSettings } from '../../parameters.ts'
import { serverFields } from '../../protocol/fields.ts'
import type { ConsensusTrace } from '../../protocol/trace.ts'
import {
  commandOf,
  EMPTY_SERVER_LOG,
  entryAt,
  firstDifference,
  logLength,
  type ServerLog,
  termOf,
} from '../serverLogs.ts'

export type ConsensusViolation = Violation<ConsensusSettings, ConsensusTrace>

/** A server just after an event. */
export interface Sighting {
  readonly event: NodeContext | NodeState
  readonly node: string
  readonly log: ServerLog
  /** Its commit index before it last changed. */
  readonly committedBefore: number
  readonly members: readonly string[]
}

export function sightingAt(violation: ConsensusViolation, event: NodeContext | NodeState): Sighting {
  const snapshot = violation.nodes(event)[event.node]
  const { members = [], ...shown } = serverFields.of(snapshot)
  const log = { ...EMPTY_SERVER_LOG, ...shown, isLeader: snapshot?.state === 'leader' }
  return { event, node: event.node, log, committedBefore: serverFields.before(snapshot).committed ?? 0, members }
}

/** Each monitor of the log cites two events. */
export function citedSightings(violation: ConsensusViolation): readonly [Sighting, Sighting] {
  const [first, second] = violation.evidence.filter(
    (event) => event.type === 'node.context' || event.type === 'node.state',
  )
  return [sightingAt(violation, required(first)), sightingAt(violation, required(second))]
}

/** Returns the first position in this range that matches. The monitor has found one. */
export function findPosition(from: number, to: number, matches: (position: number) => boolean): number {
  const start = Math.max(0, from)
  return required(Array.from({ length: to - start }, (_, offset) => start + offset).find(matches))
}

/** The entry's command, as the picture shows it: "x=7". */
export const nameEntry = ({ log }: Sighting, position: number) =>
  formatTyped(commandOf(required(entryAt(log, position))))

export function pointOf({ node, event }: Sighting, label: Mark['label'], isWrong = false) {
  return { node, t: event.t, label, isWrong }
}

/** Says if a leader has committed by counting the copies of an entry from an earlier term (figure 8). */
export function commitStep(sighting: Sighting, position: number): AccountStep {
  const { event, node, log } = sighting
  const [entry, index, term] = [nameEntry(sighting, position), position + 1, termOf(entryAt(log, position))]
  if (log.isLeader && termOf(entryAt(log, log.committed - 1)) < log.term) {
    const says = {
      en: `@${node} commits ${entry} at index ${index}, although it leads term ${log.term} and that entry is from term ${term}.`,
      fr: `@${node} valide ${entry} à l’index ${index}, alors qu’il dirige le mandat ${log.term} et que cette entrée date du mandat ${term}.`,
    }
    return { event, says }
  }
  return {
    event,
    says: { en: `@${node} commits ${entry} at index ${index}.`, fr: `@${node} valide ${entry} à l’index ${index}.` },
  }
}

/** Finds the latest restart, by the time `until` (µs), that a server survived without an entry, or with a lower term. */
export function findLostEntries(
  violation: ConsensusViolation,
  until: number,
  isConcerned: (node: string) => boolean = () => true,
) {
  const losses = findRestarts(violation, serverFields).flatMap(({ event, ...fields }) => {
    const [before, after] = [
      { ...EMPTY_SERVER_LOG, ...fields.before },
      { ...EMPTY_SERVER_LOG, ...fields.after },
    ]
    if (event.t > until || !isConcerned(event.node)) return []
    const loss = describeLoss(before, after)
    return loss
      ? { event, says: { en: `@${event.node} comes back ${loss.en}.`, fr: `@${event.node} revient ${loss.fr}.` } }
      : []
  })
  return { steps: losses.slice(-1), limit: diskLossLimit(violation, losses.at(-1)?.event, RAFT_NEEDS_DISKS) }
}

function describeLoss(before: ServerLog, after: ServerLog): LocalizedText | null {
  const position = firstDifference(before, after)
  if (after.term < before.term && logLength(after) === 0)
    return {
      en: 'with an empty log, and no record of its term',
      fr: 'avec un journal vide, et sans aucune trace de son mandat',
    }
  if (position !== null)
    return {
      en: `without the entry that it had at index ${position + 1}`,
      fr: `sans l’entrée qu’il avait à l’index ${position + 1}`,
    }
  return after.term < before.term
    ? { en: `with no record of term ${before.term}`, fr: `sans aucune trace du mandat ${before.term}` }
    : null
}
