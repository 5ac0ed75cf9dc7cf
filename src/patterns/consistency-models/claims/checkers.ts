// Checks each operation against the five consistency models, for the picture, the captions and the metrics. It uses the
// same checks as the claims, but continues after the first violation.

import {
  checkCausal,
  checkLinearizable,
  checkSerializable,
  checkSnapshotIsolation,
  type Finding,
  findingOf,
  isViolation,
  type Violation,
} from '../../../sim/history/consistencyModels.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { OperationCompleted, OperationInvoked } from '../../../sim/trace.ts'
import type { ConsistencySettings } from '../parameters.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'
import { type Convergence, convergenceMonitor } from './convergence.ts'

export const MODELS = ['linearizable', 'causal', 'eventual', 'snapshotIsolation', 'serializable'] as const
export type ConsistencyModel = (typeof MODELS)[number]

export interface CheckedOperation {
  readonly invoked: OperationInvoked<ConsistencyTrace>
  readonly completed?: OperationCompleted<ConsistencyTrace>
  /** Only for an operation that succeeded. */
  readonly findings?: Readonly<Record<ConsistencyModel, Finding>>
}

export interface CheckedHistory {
  readonly convergence: Convergence
  /** The latest operations, in order of invocation. */
  readonly operations: readonly CheckedOperation[]
  readonly violationCounts: Readonly<Partial<Record<ConsistencyModel, number>>>
}

const OPERATIONS_KEPT = 30

export function checkedHistoryFold(settings: ConsistencySettings): TraceFold<CheckedHistory, ConsistencyTrace> {
  const { start, next } = convergenceMonitor(settings)
  return {
    start: { convergence: start, operations: [], violationCounts: {} },
    next: (before, event, id) => {
      const convergence = next(before.convergence, event, id)
      if (event.type === 'operation.invoked')
        return {
          ...before,
          convergence,
          operations: [...before.operations, { invoked: event }].slice(-OPERATIONS_KEPT),
        }
      if (event.type !== 'operation.completed')
        return convergence === before.convergence ? before : { ...before, convergence }
      const findings = event.outcome === 'ok' && findingsOf(convergence)
      const violationCounts = { ...before.violationCounts }
      for (const model of MODELS)
        if (findings && isViolation(findings[model])) violationCounts[model] = (violationCounts[model] ?? 0) + 1
      const operations = before.operations.map((operation) =>
        operation.invoked.id === event.id
          ? { ...operation, completed: event, ...(findings && { findings }) }
          : operation,
      )
      return { convergence, operations, violationCounts }
    },
  }
}

function findingsOf({ history, finding }: Convergence): Record<ConsistencyModel, Finding> {
  return {
    linearizable: findingOf(checkLinearizable, history),
    causal: findingOf(checkCausal, history),
    eventual: finding,
    snapshotIsolation: findingOf(checkSnapshotIsolation, history),
    serializable: findingOf(checkSerializable, history),
  }
}

/** Of the models that an operation violates, the weakest gives the most specific name to the anomaly. */
export function violationOf({ findings }: CheckedOperation): Violation | undefined {
  return (
    findings && [findings.eventual, findings.causal, findings.serializable, findings.linearizable].find(isViolation)
  )
}
