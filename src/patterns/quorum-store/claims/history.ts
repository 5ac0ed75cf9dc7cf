// Presents the store's operations to the history checkers, which treat each key as a register.
import type { AccessOf } from '../../../sim/history/calls.ts'
import { noStaleReads, type ReadsState } from '../../../sim/history/staleReads.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { keyOfOperation, type QuorumTrace } from '../protocol/trace.ts'

/** The values in the result of a get. */
export const valuesRead = (result: Json): readonly Json[] =>
  Array.isArray(result) ? result : result === null ? [] : [result]

export const accessOf: AccessOf<QuorumTrace> = (operation, result) => {
  const key = keyOfOperation(operation)
  if (operation.type === 'put') return { kind: 'write', key, value: operation.value ?? null }
  return { kind: 'read', key, values: valuesRead(result) }
}

export const staleReadMonitor = noStaleReads(accessOf)

export interface ReadCounts {
  readonly history: ReadsState
  /** The reads that could have been stale, because their key had an acknowledged write. */
  readonly checked: number
}

export const readCounts: TraceFold<ReadCounts, QuorumTrace> = {
  start: { history: staleReadMonitor.start, checked: 0 },
  next: (state, event, id) => {
    const history = staleReadMonitor.next(state.history, event, id)
    if (history === state.history) return state
    return { history, checked: state.checked + (history.latest?.requiredWrite ? 1 : 0) }
  },
}

/** The share of the checked reads that were stale, from 0 to 1. */
export const staleRate = ({ history, checked }: ReadCounts) => (checked === 0 ? null : history.missed / checked)
