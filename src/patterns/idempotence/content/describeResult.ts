import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'
import { nameResult } from '../../../pattern-parts/requestResults.ts'
import { formatAmount } from '../../../text/numbers.ts'

export function describeResult({ operation, completed: { value } }: EndedRequest): RequestResult | undefined {
  return operation.type === 'add' ? nameResult('balance', 'solde', formatAmount(value)) : undefined
}
