// A fold that tracks which nodes have the latest update. The claim uses it directly, and spread.ts builds on it.
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { peerFields } from '../protocol/peer.ts'
import { isNewer, NO_UPDATE, type Update, updateIn } from '../protocol/update.ts'

interface Known extends Update {
  /** The node that sent it, or '' if none did. */
  readonly from: string
}

export interface Knowledge {
  readonly latest: Update
  /** When the latest update was published. */
  readonly since: EventRef
  /** The update of each running node. */
  readonly known: Readonly<Record<string, Known>>
  /** The number of running nodes that have the latest update. */
  readonly informed: number
}

export const NO_KNOWLEDGE: Knowledge = { latest: NO_UPDATE, since: { t: 0, id: 0 }, known: {}, informed: 0 }

export function nextKnowledge(before: Knowledge, event: TraceEvent<TraceTypes>, id: number): Knowledge {
  if (event.type === 'node.context') {
    const { node, t } = event
    const changes = peerFields.changedBy(event)
    // A learner's node also shows the rest of its memory, which says nothing about its update.
    if ((changes.news ?? changes.by ?? changes.from) === undefined) return before
    // `changes` omits unchanged fields, and a different update can have the same version and sender.
    const fields = { ...before.known[node], ...changes }
    const stored = { ...updateIn(fields), from: fields.from ?? '' }
    const isNew = isNewer(stored, before.latest)
    const known = { ...before.known, [node]: stored }
    return withInformedCount({ ...before, known, ...(isNew && { latest: stored, since: { t, id } }) })
  }
  if ((event.type !== 'node.crashed' && event.type !== 'node.away') || !before.known[event.node]) return before
  const { [event.node]: _, ...known } = before.known
  return withInformedCount({ ...before, known })
}

export const isInformed = (latest: Update, update: Update | undefined) =>
  update !== undefined && latest.news > 0 && !isNewer(latest, update)

function withInformedCount(knowledge: Knowledge): Knowledge {
  const { latest, known } = knowledge
  return { ...knowledge, informed: Object.values(known).filter((update) => isInformed(latest, update)).length }
}
