import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'
import { nameResult } from '../../../pattern-parts/requestResults.ts'
import { formatAmount } from '../../../text/numbers.ts'
import type { CapTrace } from '../protocol/trace.ts'

export function describeResult({ completed: { value } }: EndedRequest<CapTrace>): RequestResult | undefined {
  if (!value) return undefined
  const balance = formatAmount(value.left)
  return value.done
    ? nameResult('balance', 'solde', balance)
    : nameResult('declined, balance', 'retrait refusé, solde', balance)
}

/** A withdrawal that is declined writes nothing. */
export function acknowledgesWrite({ operation, completed: { value } }: EndedRequest<CapTrace>): boolean {
  return operation.type !== 'balance' && value?.done === true
}
