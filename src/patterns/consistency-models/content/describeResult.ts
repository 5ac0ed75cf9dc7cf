import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'
import { describeValue } from '../../../pattern-parts/requestResults.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'

export function describeResult({
  operation,
  completed: { value },
}: EndedRequest<ConsistencyTrace>): RequestResult | undefined {
  if (operation.type !== 'get' || typeof value !== 'object' || !value) return undefined
  return describeValue(value.reads[String(operation.key)]?.value ?? null)
}

/** A withdrawal that is declined writes nothing. */
export function acknowledgesWrite({ completed: { value } }: EndedRequest<ConsistencyTrace>): boolean {
  return typeof value === 'object' && Object.keys(value?.writes ?? {}).length > 0
}
