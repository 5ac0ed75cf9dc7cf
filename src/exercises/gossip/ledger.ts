// A fold that works out which updates each node has seen, which one it holds in memory, and which one it has saved.

import { withKey } from '../../pattern-parts/node/records.ts'
import { peerFields } from '../../patterns/peer-to-peer/protocol/peer.ts'
import { type GossipTrace, UPDATE_KEY, updateRecords } from '../../patterns/peer-to-peer/protocol/trace.ts'
import { isNewer, NO_UPDATE, type Update, updateIn } from '../../patterns/peer-to-peer/protocol/update.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import { type Disks, disksFold, durableRecord } from '../../sim/replay/diskSnapshot.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { targetOfAction } from '../common/operatorAction.ts'

export interface Ledger {
  readonly disks: Disks
  /** The updates that each node has received or been asked to publish. A crash leaves only the one on its disk. */
  readonly seen: Readonly<Record<string, readonly Update[]>>
  /** The update in each node's `news` and `by` fields. */
  readonly held: Readonly<Record<string, Update>>
  readonly crashed: readonly string[]
  /** The newest update that any node has been asked to publish, and when. */
  readonly latest: Update
  readonly since: EventRef
}

export interface NodeUpdate {
  readonly node: string
  readonly update: Update
}

export function savedUpdate({ disks }: Ledger, node: string): Update {
  return updateRecords.read(UPDATE_KEY, durableRecord(disks, node, UPDATE_KEY)) ?? NO_UPDATE
}

export const heldUpdate = ({ held }: Ledger, node: string): Update => held[node] ?? NO_UPDATE

/** If the event changes the update in a node's memory, returns the new one. */
export function updateHeldAfter(event: TraceEvent<GossipTrace>, before: Ledger): NodeUpdate | null {
  const changes = peerFields.changedBy(event)
  if (event.type !== 'node.context' || (changes.news ?? changes.by) === undefined) return null
  return { node: event.node, update: updateIn({ ...heldUpdate(before, event.node), ...changes }) }
}

export function hasSeen({ seen }: Ledger, node: string, { news, by }: Update): boolean {
  return [NO_UPDATE, ...(seen[node] ?? [])].some((update) => update.news === news && update.by === by)
}

function withSeen(ledger: Ledger, node: string, update: Update): Ledger {
  if (hasSeen(ledger, node, update)) return ledger
  return { ...ledger, seen: withKey(ledger.seen, node, [...(ledger.seen[node] ?? []), update]) }
}

function withPublication(ledger: Ledger, by: string, since: EventRef): Ledger {
  const update = { news: Math.max(0, ...(ledger.seen[by] ?? []).map(({ news }) => news)) + 1, by }
  return { ...withSeen(ledger, by, update), ...(isNewer(update, ledger.latest) && { latest: update, since }) }
}

export const ledgerFold: TraceFold<Ledger, GossipTrace> = {
  start: { disks: disksFold.start, seen: {}, held: {}, crashed: [], latest: NO_UPDATE, since: { t: 0, id: 0 } },
  next: (before, event, id) => {
    const disks = disksFold.next(before.disks, event, id)
    const ledger = disks === before.disks ? before : { ...before, disks }
    switch (event.type) {
      case 'message.delivered':
        return withSeen(ledger, event.to, updateIn(event.message))
      case 'node.context': {
        const change = updateHeldAfter(event, ledger)
        return change ? { ...ledger, held: withKey(ledger.held, change.node, change.update) } : ledger
      }
      case 'node.crashed': {
        const saved = savedUpdate(ledger, event.node)
        return {
          ...ledger,
          seen: withKey(ledger.seen, event.node, [saved]),
          held: withKey(ledger.held, event.node, saved),
          crashed: [...ledger.crashed, event.node],
        }
      }
      case 'node.restarted':
        return { ...ledger, crashed: ledger.crashed.filter((node) => node !== event.node) }
      default: {
        const author = targetOfAction(event, 'tell')
        return author && !ledger.crashed.includes(author) ? withPublication(ledger, author, { t: event.t, id }) : ledger
      }
    }
  },
}
