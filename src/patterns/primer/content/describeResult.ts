import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'
import { nameResult } from '../../../pattern-parts/requestResults.ts'
import type { PrimerTrace } from '../protocol/trace.ts'

export function describeResult({ completed: { value } }: EndedRequest<PrimerTrace>): RequestResult | undefined {
  if (!value) return undefined
  return value.ticket === undefined
    ? nameResult('tickets left', 'billets restants', value.left)
    : nameResult('ticket', 'billet', value.ticket)
}
