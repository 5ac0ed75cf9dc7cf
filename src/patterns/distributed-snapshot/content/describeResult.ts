import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'
import { nameResult } from '../../../pattern-parts/requestResults.ts'
import { formatAmount } from '../../../text/numbers.ts'
import type { SnapshotTrace } from '../protocol/trace.ts'

export function describeResult({ completed: { value } }: EndedRequest<SnapshotTrace>): RequestResult | undefined {
  return value ? nameResult('total', 'total', formatAmount(value.total)) : 'accepted'
}
