// Builds claims that operations succeed whatever happens to certain nodes. The `toleratedNodes` option of
// `operationsSucceed` is not enough for this: it exempts operations near the start and end of each fault, so it would
// miss a short outage. This module hides the faults on those nodes from the monitor, so that no operation is exempt
// because of them.
import type { Claim, Monitor } from '../../sim/claim.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { parseLine } from '../../sim/interventions/syntax/parse.ts'
import type { Settings } from '../../sim/run.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { operationsSucceed } from './operationsSucceed.ts'

type SuccessOptions<S extends Settings> = Omit<Parameters<typeof operationsSucceed<S>>[0], 'toleratedNodes'>

/**
 * Builds the claim that every operation succeeds in time, even during a fault that affects only the nodes returned by
 * `nodesOf`, or their links.
 */
export function succeedDespite<S extends Settings = Settings>(
  nodesOf: (settings: S) => readonly string[],
  options: SuccessOptions<S>,
): Claim<S> {
  const claim = operationsSucceed<S>({ ...options, toleratedNodes: nodesOf })
  return { ...claim, monitor: (settings, variant) => hideFaults(nodesOf(settings), claim.monitor(settings, variant)) }
}

const NODE_FAULTS = new Set<TraceEvent<TraceTypes>['type']>([
  'node.crashed',
  'node.restarted',
  'node.paused',
  'node.resumed',
  'node.joined',
  'node.away',
  'work.delayed',
])

function affectsOnly(nodes: readonly string[], fault: Intervention): boolean {
  if ('node' in fault) return nodes.includes(fault.node)
  if ('link' in fault) return nodes.includes(fault.link.a) || nodes.includes(fault.link.b)
  if (fault.kind !== 'partition') return false
  // A partition affects no other node if all the others remain in one group.
  return fault.groups.filter((group) => group.some((node) => !nodes.includes(node))).length <= 1
}

interface FilteredMonitorState {
  readonly state: unknown
  /** True if the wrapped monitor has seen a partition or a cut since the last `heal`, so it must see the next one. */
  readonly isSplit: boolean
}

function hideFaults(nodes: readonly string[], { start, next, judge }: Monitor<unknown>): Monitor<FilteredMonitorState> {
  return {
    start: { state: start, isSplit: false },
    next: (before, event, id) => {
      if (NODE_FAULTS.has(event.type) && 'node' in event && nodes.includes(String(event.node))) return before
      let { isSplit } = before
      const line = event.type === 'intervention' || event.type === 'intervention.ended' ? parseLine(event.text) : null
      if (line?.ok) {
        const { kind } = line.intervention
        // A new partition ends the previous one, just as a heal does, so the wrapped monitor must see it.
        const endsSplit = isSplit && (kind === 'heal' || kind === 'partition')
        if (!endsSplit && (kind === 'heal' || affectsOnly(nodes, line.intervention))) return before
        isSplit = kind === 'partition' || kind === 'cut' || (isSplit && kind !== 'heal')
      }
      const state = next(before.state, event, id)
      return state === before.state && isSplit === before.isSplit ? before : { state, isSplit }
    },
    judge: ({ state }) => judge(state),
  }
}
