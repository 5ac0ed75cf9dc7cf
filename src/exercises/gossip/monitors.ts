// The monitors of the updates that the nodes hold, save and send. Those of the rounds are in traffic.ts.

import { finishesInTime } from '../../pattern-parts/claims/finishesInTime.ts'
import { ids, maxLatencyMs } from '../../pattern-parts/topologies.ts'
import type { GossipSettings } from '../../patterns/peer-to-peer/parameters.ts'
import { type GossipTrace, updateRecords } from '../../patterns/peer-to-peer/protocol/trace.ts'
import { isNewer, type Update, updateIn } from '../../patterns/peer-to-peer/protocol/update.ts'
import type { Monitor } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { targetOfAction } from '../common/operatorAction.ts'
import { backlogDeadlines, deadlineMonitor, ruleMonitor } from '../common/ruleMonitor.ts'
import { REACTION_US, sendsPromptly } from '../common/sendsPromptly.ts'
import {
  hasSeen,
  heldUpdate,
  type Ledger,
  ledgerFold,
  type NodeUpdate,
  savedUpdate,
  updateHeldAfter,
} from './ledger.ts'

/** A dozen nodes usually need four or five rounds. */
export const ROUNDS = 12

export function everyNodeSavesLatest(settings: GossipSettings): Monitor<unknown> {
  const nodes = ids('n', settings.nodes)
  const isMissing = (ledger: Ledger, node: string) =>
    !ledger.crashed.includes(node) && isNewer(ledger.latest, savedUpdate(ledger, node))
  return finishesInTime({
    ...ledgerFold,
    outstanding: (ledger) => (nodes.some((node) => isMissing(ledger, node)) ? [ledger.since] : []),
    // The author may have crashed before it could pass its update on.
    isSuspended: ({ crashed, latest }) => crashed.includes(latest.by),
    withinMs: ROUNDS * settings.interval + 2 * maxLatencyMs(settings),
    lateMs: 0,
    outageMs: 0,
    ignoredFaults: { harmless: ['do', 'skew', 'traffic'] },
  })
}

/** Returns the update that a node sends, writes or takes into memory in this event, if any. */
function updateUsedIn(event: TraceEvent<GossipTrace>, before: Ledger): NodeUpdate | null {
  if (event.type === 'message.sent') return { node: event.from, update: updateIn(event.message) }
  const saved = updateRecords.writtenBy(event)
  if (event.type === 'disk.written' && saved) return { node: event.node, update: saved }
  return updateHeldAfter(event, before)
}

/** The template already handles a node's own updates, so only those of other nodes put a rule to the test. */
const isForeign = ({ node, update }: NodeUpdate) => update.news > 0 && update.by !== node

const isAnyEvent = (_: TraceEvent<GossipTrace>): _ is TraceEvent<GossipTrace> => true

export const usesOnlySeenUpdates = ruleMonitor(ledgerFold, isAnyEvent, (event, ledger) => {
  const use = updateUsedIn(event, ledger)
  if (!use) return null
  if (!hasSeen(ledger, use.node, use.update)) return false
  return isForeign(use) ? true : null
})

/** Tested when a node receives an older update than its own. */
export const neverGoesBack = ruleMonitor(ledgerFold, isAnyEvent, (event, ledger) => {
  if (event.type === 'message.delivered')
    return isNewer(heldUpdate(ledger, event.to), updateIn(event.message)) ? true : null
  const use = updateUsedIn(event, ledger)
  if (!use) return null
  // A handler may reply before it adopts an update, but the trace shows the memory first. So only a change of the
  // memory is compared with the memory.
  const revertsMemory = event.type === 'node.context' && isNewer(heldUpdate(ledger, use.node), use.update)
  return revertsMemory || isNewer(savedUpdate(ledger, use.node), use.update) ? false : null
})

interface CatchingUp {
  readonly ledger: Ledger
  /** The updates that nodes have yet to reach, oldest first. */
  readonly open: readonly (NodeUpdate & EventRef)[]
  readonly isTested: boolean
}

interface CatchUpRule {
  /** Returns the update that a node must reach because of this event, if any. */
  targetOf(event: TraceEvent<GossipTrace>, before: Ledger): NodeUpdate | null
  /** Returns the update that the node has reached so far. */
  reachedBy(ledger: Ledger, node: string): Update
  isTestedBy?(target: NodeUpdate): boolean
}

/** A monitor that requires a node to reach an update, or a newer one, immediately, unless it crashes first. */
function catchesUp({ targetOf, reachedBy, isTestedBy = () => true }: CatchUpRule): Monitor<unknown> {
  const fold: TraceFold<CatchingUp, GossipTrace> = {
    start: { ledger: ledgerFold.start, open: [], isTested: false },
    next: (before, event, id) => {
      const ledger = ledgerFold.next(before.ledger, event, id)
      const target = targetOf(event, before.ledger)
      if (ledger === before.ledger && !target) return before
      const open = [...before.open, ...(target ? [{ ...target, id, t: event.t }] : [])].filter(
        ({ node, update }) => !ledger.crashed.includes(node) && isNewer(update, reachedBy(ledger, node)),
      )
      return { ledger, open, isTested: before.isTested || (target !== null && isTestedBy(target)) }
    },
  }
  return deadlineMonitor(
    fold,
    (_, { isTested }) => isTested,
    ({ open }) => backlogDeadlines(open[0], REACTION_US),
  )
}

export const publishesOnTell = catchesUp({
  targetOf: (event, ledger) => {
    const node = targetOfAction(event, 'tell')
    return node ? { node, update: { news: heldUpdate(ledger, node).news + 1, by: node } } : null
  },
  reachedBy: heldUpdate,
})

export const adoptsNewerUpdates = catchesUp({
  targetOf: (event, ledger) => {
    if (event.type !== 'message.delivered') return null
    const update = updateIn(event.message)
    return isNewer(update, heldUpdate(ledger, event.to)) ? { node: event.to, update } : null
  },
  reachedBy: heldUpdate,
})

export const savesItsUpdate = catchesUp({ targetOf: updateHeldAfter, reachedBy: savedUpdate, isTestedBy: isForeign })

export const answersOutdatedNeighbours = sendsPromptly(ledgerFold, (event, ledger) => {
  if (event.type !== 'message.delivered' || event.message.type !== 'exchange') return []
  const isOutdated = isNewer(heldUpdate(ledger, event.to), updateIn(event.message))
  return isOutdated ? [{ from: event.to, to: event.from, type: 'answer' }] : []
})
