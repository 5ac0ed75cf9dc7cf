// A fold that tracks the use of the pools and the outcomes of each service's requests.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { OperationCompleted } from '../../../sim/trace.ts'
import { type AppFields, appFields, isService, type Service, serviceOf } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'

interface Outcomes {
  readonly completed: number
  readonly rejected: number
}

export interface PoolUsage extends Readonly<Record<Service, Outcomes>> {
  /** The fields that the application shows. */
  readonly fields: Partial<AppFields>
  /** The service that each open request needs, by request id. */
  readonly open: SortedMap<Service>
}

const NO_OUTCOMES: Outcomes = { completed: 0, rejected: 0 }

export const isRejection = ({ value }: OperationCompleted<BulkheadTrace>) => value === 'full'

export const poolUsageFold: TraceFold<PoolUsage, BulkheadTrace> = {
  start: { fields: {}, open: SortedMap.EMPTY, a: NO_OUTCOMES, b: NO_OUTCOMES },
  next: (usage, event) => {
    if (event.type === 'node.context' && event.node === 'app')
      return { ...usage, fields: { ...usage.fields, ...appFields.changedBy(event) } }
    if (event.type === 'node.crashed' && event.node === 'app') return { ...usage, fields: {} }
    if (event.type === 'operation.invoked') {
      const service = serviceOf(event.operation)
      return isService(service) ? { ...usage, open: usage.open.set(event.id, service) } : usage
    }
    const service = event.type === 'operation.completed' && usage.open.get(event.id)
    if (!service) return usage
    const { completed, rejected } = usage[service]
    const outcomes: Outcomes = {
      completed: completed + 1,
      rejected: rejected + (isRejection(event) ? 1 : 0),
    }
    return { ...usage, open: usage.open.delete(event.id), [service]: outcomes }
  },
}

/** The number of running and of waiting calls to the given services. */
export function countCalls({ fields }: PoolUsage, services: readonly Service[]) {
  const sum = (fieldOf: Readonly<Record<Service, keyof AppFields>>) =>
    services.reduce((total, service) => total + (fields[fieldOf[service]] ?? 0), 0)
  return { running: sum({ a: 'toA', b: 'toB' }), waiting: sum({ a: 'waitingForA', b: 'waitingForB' }) }
}
