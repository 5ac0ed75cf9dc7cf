import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'
import { nameResult } from '../../../pattern-parts/requestResults.ts'
import type { ChordTrace } from '../protocol/trace.ts'

export function describeResult({ completed: { value } }: EndedRequest<ChordTrace>): RequestResult | undefined {
  return value ? nameResult('owner', 'responsable', value.owner) : undefined
}
